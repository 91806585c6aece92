/** The guide's search for merge bugs, on a page with and without one. */
import { readFile } from 'node:fs/promises';
import { type Browser, type BrowserContext, expect } from '@playwright/test';
import * as fc from 'fast-check';
import { type OpenOptions, type RingTab, TabRing, tabOf } from '../../src/testing/playwright.ts';
import { figure, test } from '../support/fixtures.ts';

const itemsOf = ({ page }: RingTab) => page.getByRole('listitem');

async function add({ page }: RingTab, title: string): Promise<void> {
  await page.getByLabel('New item').fill(title);
  await page.keyboard.press('Enter');
}

/** Runs the body of the guide's test. Returns its error, its output, and the attachments that the fixture would add. */
async function search(browser: Browser, url: string) {
  class Ring extends TabRing {
    override openIn(context: BrowserContext, options?: OpenOptions): Promise<RingTab> {
      return super.openIn(context, { url, ...options });
    }
  }
  const example = await readFile(new URL('../../tests/package/app/search.txt', import.meta.url), 'utf8');
  const output: string[] = [];
  const scope = { test, expect, fc, add, itemsOf, console: { log: (line: string) => output.push(line) } };
  const body = new Function(...Object.keys(scope), `return (${example.slice(example.indexOf('async ({ ring })'))}`);
  const ring = new Ring(browser, tabOf);
  fc.configureGlobal({ seed: 1 });
  const failure = await body(...Object.values(scope))({ ring }).catch((error: unknown) => error);
  const report = new Map<string, string>();
  await ring.attachReport({ attach: async (name, options) => void report.set(name, String(options?.body)) });
  await ring.close();
  return { failure, output, report };
}

test.describe.configure({ mode: 'parallel' });

test("the guide's search finds a planted merge bug", { tag: '@all' }, async ({ browser, server }) => {
  const { failure, report } = await search(browser, `${server.url}/merging.html?bug`);
  expect(failure?.message).toMatch(/seed: 1,.*Counterexample: .*"(cut|offline)"/s);
  // The bug hides an item either at once, or after the heal.
  expect(failure.cause.message).toMatch(/to(Have|Contain)Text.*"item \d"/s);
  expect(report.get('tabring-faults')).toMatch(/(cut|offline) tab [12]/);
  figure(failure.message);
});

test("the guide's search passes with a correct merge, and says how much it tried", { tag: '@all' }, async ({
  browser,
  server,
}) => {
  const { failure, output } = await search(browser, `${server.url}/merging.html`);
  expect(failure).toBeUndefined();
  expect(output.at(-1)).toContain(`${output.length} of 20 sequences passed`);
});
