/** The badge and the menu in a page that a server renders. */
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { build } from 'esbuild';
import { run } from './empty.ts';
import { project } from './pack.ts';
import { asPhone, badgeOf, misfitsOf, press } from './phone.ts';
import { serve } from './serve.ts';

const application = `
import { useUserName } from 'tabring/react';
import { Controls } from './elements-in-react.tsx';
const options = { room: 'kitchen' };
const Page = () => (
  <>
    <Controls options={options} />
    <h1>{useUserName()[0]}</h1>
    <tabring-badge><output>Loading</output></tabring-badge>
  </>
);`;

const onServer = `import { renderToString } from 'react-dom/server'; console.log(renderToString(<Page />));`;

const inBrowser = `
import { hydrateRoot } from 'react-dom/client';
localStorage.setItem('tabring/user-name', 'Ann');
await Promise.all([...document.querySelectorAll('tabring-badge')].map((badge) => badge.updateComplete));
hydrateRoot(document.querySelector('main'), <Page />);`;

const policy = "default-src 'self'; require-trusted-types-for 'script'; trusted-types lit-html default";
/** For the store's clock worker. */
const ownScripts = "trustedTypes.createPolicy('default', { createScriptURL: (url) => url });";

const entryOf = (code: string) =>
  ({
    stdin: { contents: application + code, loader: 'tsx', resolveDir: project() },
    bundle: true,
    format: 'esm',
    jsx: 'automatic',
  }) as const;

test('React hydrates the elements under a strict policy, and a notice moves nothing', async ({ page }) => {
  const renderer = join(project(), 'render.mjs');
  await build({ ...entryOf(onServer), packages: 'external', outfile: renderer });
  const rendered = (await run(project(), process.execPath, renderer)).trim();
  const { outputFiles } = await build({ ...entryOf(ownScripts + inBrowser), write: false });
  await using server = await serve(({ url }, response) => {
    const type = url === '/' ? 'text/html' : 'text/javascript';
    response.writeHead(200, { 'Content-Type': `${type}; charset=utf-8`, 'Content-Security-Policy': policy });
    if (url === '/')
      response.end(`<!doctype html><main>${rendered}</main><script type="module" src="/page.js"></script>`);
    else response.end(url === '/page.js' ? outputFiles[0]?.text : '');
  });
  const complaints: string[] = [];
  page.on('pageerror', ({ message }) => complaints.push(message));
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  await asPhone(page);
  await page.goto(`${server.url}/#/r/kitchen`);

  const [badge, below] = [badgeOf(page).first(), page.locator('h1')];
  await expect(below).toHaveText('Ann');
  await expect(badge.locator('output')).toHaveText('Saved on this device');
  const place = await below.boundingBox();
  await press(page, 'Invite');
  await expect(page.getByRole('img', { name: 'QR code' })).toBeVisible();
  await press(page, 'Back');
  // This entry needs `options`, which React has not set.
  await expect(page.getByRole('button', { name: 'Remove from this device' })).toBeVisible();
  await press(page, 'Close');

  await page.evaluate(() => dispatchEvent(new ErrorEvent('error', { error: new Error('A long story. '.repeat(9)) })));
  await expect(badge.getByText('A long story.')).toBeInViewport({ ratio: 1 });
  expect(await below.boundingBox()).toEqual(place);
  expect(await misfitsOf(page)).toEqual([]);
  await press(page, 'Close');
  await expect(badge.getByRole('alert')).toBeEmpty();
  expect(complaints).toEqual([]);
});
