/** Files with scripts, in a page that has no policy against them. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { expect, type Page, test } from '@playwright/test';
import { bundleOf } from '../support/bundle.ts';

const script = `<script>localStorage.setItem('ran', 'yes')</script>`;
const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="7" height="5">${script}</svg>`;
const xhtml = `<html xmlns="http://www.w3.org/1999/xhtml">${script}</html>`;
const html = `<!doctype html>${script}`;

/** Each of these runs its script under an ordinary object URL. */
const active = [
  ['text/html', html],
  ['text/html;charset=utf-8', html],
  ['image/svg+xml', svg],
  ['application/xhtml+xml', xhtml],
  ['text/xml', xhtml],
] as const;
const disguised = [
  ['', html],
  ['text/plain', html],
  ['image/png', html],
  ['image/svg', svg],
  ['image/png,text/html', html],
] as const;

/** Opens the URL in a frame, waits until it has loaded or has become a download, and tells whether it has written to the origin. */
async function runs(page: Page, url: string): Promise<boolean> {
  const downloaded = page.waitForEvent('download', (download) => download.url() === url).catch(() => undefined);
  const loaded = page.evaluate((src) => {
    localStorage.clear();
    const frame = Object.assign(document.createElement('iframe'), { src });
    return new Promise((resolve) => document.body.appendChild(frame).addEventListener('load', () => resolve(true)));
  }, url);
  await Promise.race([downloaded, loaded.catch(() => undefined)]);
  return page.evaluate(() => localStorage.getItem('ran') !== null);
}

test('an HTML or SVG file does not run in the origin of the page, and an SVG image shows', async ({ page }) => {
  const bundle = await bundleOf(fileURLToPath(new URL('../support/files-page.ts', import.meta.url)));
  await using server = createServer(({ url = '' }, response) => {
    response.writeHead(200, { 'content-type': bundle.has(url) ? 'text/javascript' : 'text/html', connection: 'close' });
    response.end(bundle.get(url) ?? '<!doctype html><script type="module" src="/main.js"></script>');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);

  const urlsOf = (type: string, text: string) =>
    page.evaluate(
      async ([type, text]) => {
        const files = await openedFiles;
        const original = new File([text], 'page.html', { type });
        const file = await files.put(original);
        return {
          ordinary: URL.createObjectURL(original),
          ours: await files.url(file, { signal: new AbortController().signal }),
          ofGet: URL.createObjectURL(await files.get(file)),
        };
      },
      [type, text] as const,
    );

  for (const [type, text] of active) expect(await runs(page, (await urlsOf(type, text)).ordinary), type).toBe(true);
  for (const [type, text] of [...active, ...disguised]) {
    const { ours, ofGet } = await urlsOf(type, text);
    expect([await runs(page, ours), await runs(page, ofGet)], type).toEqual([false, false]);
  }

  const width = await page.evaluate(
    async (src) => {
      const image = Object.assign(new Image(), { src });
      await image.decode();
      return image.naturalWidth;
    },
    (await urlsOf('image/svg+xml', svg)).ours,
  );
  expect(width).toBe(7);
  await page.close();
});
