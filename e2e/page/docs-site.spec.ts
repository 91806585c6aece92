/** The docs site as it is built: a dead link ends the build, llms.txt leads to its pages, and the ring of the first page is alive. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { serveFolder } from '../../tests/package/serve.ts';
import { problemsOf } from '../support/accessibility.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

test('the docs site builds, and readers cut, write to, heal and merge the ring of its first page', async ({ page }) => {
  // The build takes half a minute, and far longer on a busy machine.
  test.setTimeout(480_000);
  execFileSync('npm', ['run', '--silent', 'docs'], { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] });
  const index = readFileSync(`${root}/site/html/llms.txt`, 'utf8');
  const listed = [...index.matchAll(/\]\((.+?)\)/g)].map(([, path]) => path);
  expect(listed).toEqual(
    expect.arrayContaining(['/GUIDE.md', '/guide/lists.md', '/PROMISES.md', '/COMPARISON.md', '/design/ring.md']),
  );
  expect(listed.filter((path) => !existsSync(`${root}/site/html${path}`))).toEqual([]);

  await using site = await serveFolder(`${root}/site/html`);
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
  });
  page.on('request', (request) => {
    if (!request.url().startsWith(site.url)) complaints.push(request.url());
  });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(site.url);

  const ring = page.locator('tb-live-ring');
  const press = (name: string) => ring.getByRole('button', { name }).click();
  const cart = (node: string) => ring.getByTestId(`disk-${node}`);
  await press('Cut the network');
  await ring.getByLabel('What to write').fill('<b>tea</b>');
  await press('Write on Ant');
  await expect(cart('Ant')).toContainText('<b>tea</b>');
  await ring.getByLabel('What to write').fill('rum');
  await press('Write on Bee');
  await expect(cart('Cat')).toContainText('rum');
  await expect(cart('Ant')).not.toContainText('rum');
  await press('Heal the network');
  for (const node of ['Ant', 'Bee', 'Cat']) await expect(cart(node)).toContainText(/tea.*rum/s);
  // The search button is VitePress's, and the README's tables have headers for GitHub alone.
  const others = /^(label-content-name-mismatch|empty-table-header):/;
  expect((await problemsOf(page)).filter((problem) => !others.test(problem))).toEqual([]);
  await press('Merge the versions');
  await expect(cart('Bee')).toContainText('<b>tea</b>, rum');
  expect(complaints).toEqual([]);
});
