/**
 * `npm run docs:animation`: records the demo's animation from the real page. A first visit adds an item, cuts the network, shops on,
 * and heals it.
 */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from '@playwright/test';
import sharp from 'sharp';
import buildPage from '../e2e/support/build-page.ts';
import { pageFolder } from '../e2e/support/fixtures.ts';
import { launchOptions } from '../e2e/support/launch.ts';
import { startServer } from '../signaling-server/server.ts';

const target = fileURLToPath(new URL('../docs/split-and-heal.gif', import.meta.url));
const viewport = { width: 1280, height: 768 };
const gifWidth = 960;
/** More frames make the file larger, and hardly smoother. */
const leastFrameMs = 90;
/** The time to read one sentence of the page. */
const readingMs = 2200;

interface Frame {
  readonly png: Buffer;
  readonly atMs: number;
}

/** The page has the system's font. This one makes the recording look the same on every machine. */
async function setFont(page: Page): Promise<void> {
  const file = createRequire(import.meta.url).resolve('@fontsource-variable/inter/files/inter-latin-wght-normal.woff2');
  await page.evaluate(
    async (bytes) => {
      document.fonts.add(await new FontFace('Inter', Uint8Array.from(bytes), { weight: '100 900' }).load());
      document.documentElement.style.fontFamily = 'Inter';
    },
    [...(await readFile(file))],
  );
}

async function play(page: Page): Promise<void> {
  const press = (name: string) => page.getByRole('button', { name }).click({ delay: 150 });
  const read = async (moment: string, ms = readingMs): Promise<void> => {
    await page.locator(`[data-moment="${moment}"]`).waitFor();
    await page.waitForTimeout(ms);
  };
  await read('together', readingMs / 2);
  await press('Add Honey');
  await read('together', readingMs / 2);
  await press('Cut the network');
  await read('changed there');
  await press('Add Lemons');
  await read('two versions');
  await press('Heal the network');
  await read('merged', 4 * readingMs);
}

/** The browser sends a frame whenever it has painted one. */
async function record(page: Page): Promise<{ frames: Frame[]; endMs: number }> {
  const frames: Frame[] = [];
  const session = await page.context().newCDPSession(page);
  session.on('Page.screencastFrame', ({ data, sessionId }) => {
    frames.push({ png: Buffer.from(data, 'base64'), atMs: performance.now() });
    session.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined);
  });
  await session.send('Page.startScreencast', { format: 'png' });
  await play(page);
  await session.send('Page.stopScreencast');
  return { frames, endMs: performance.now() };
}

/** Keeps the last frame of each short span, so that every movement ends with its true picture. */
function thinned(frames: readonly Frame[]): Frame[] {
  const spans = new Map(frames.map(({ png, atMs }) => [Math.floor(atMs / leastFrameMs), png]));
  return [...spans].map(([span, png]) => ({ png, atMs: span * leastFrameMs }));
}

async function writeGif(frames: readonly Frame[], endMs: number): Promise<number> {
  const delay = frames.map(({ atMs }, at) => Math.round((frames[at + 1]?.atMs ?? endMs) - atMs));
  const pictures = await Promise.all(frames.map(({ png }) => sharp(png).resize(gifWidth).toBuffer()));
  const { size } = await sharp(pictures, { join: { animated: true } })
    .gif({ delay, dither: 0, interFrameMaxError: 1 })
    .toFile(target);
  return size;
}

const removePage = await buildPage();
const server = await startServer({ dist: pageFolder() });
const browser = await chromium.launch(launchOptions);
try {
  const page = await browser.newPage({ viewport, locale: 'en-US', colorScheme: 'light' });
  await page.goto(server.url);
  await page.getByTestId('line-loaf').waitFor();
  await setFont(page);
  // The first line is highlighted for a moment.
  await page.waitForTimeout(readingMs);
  const { frames, endMs } = await record(page);
  const kept = thinned(frames);
  const bytes = await writeGif(kept, endMs);
  console.log(`${target}: ${kept.length} frames, ${Math.round(bytes / 1024)} KiB`);
} finally {
  await browser.close();
  await server.close();
  await removePage();
}
