import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkLinks } from '../../docs/.vitepress/links.ts';

test('a link of the docs site to a missing page or heading is an error of its build', () => {
  const outDir = mkdtempSync(join(tmpdir(), 'tabring-site-'));
  const check = (link: string) => () => {
    writeFileSync(join(outDir, 'index.html'), `<h2 id="run-it">Run it</h2><a class="x" href="${link}">there</a>`);
    checkLinks({ outDir, site: { base: '/docs/' } });
  };
  writeFileSync(join(outDir, 'GUIDE.html'), '<h2 id="über-uns">Über uns</h2>');
  for (const link of ['#run-it', '/docs/#run-it', '/docs/GUIDE.html#%C3%BCber-uns', 'https://a.example/#b']) {
    expect(check(link)).not.toThrow();
  }
  expect(check('#none')).toThrow('/docs/index.html links to #none');
  expect(check('/docs/GUIDE.html#run-it')).toThrow('/docs/index.html links to /docs/GUIDE.html#run-it');
  expect(check('/docs/none.html')).toThrow('/docs/index.html links to /docs/none.html');
  rmSync(outDir, { recursive: true });
});
