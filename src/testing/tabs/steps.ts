/** Shows each call of the fixture as one step in Playwright's report and trace. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { fileURLToPath } from 'node:url';
import { type Browser, type Page, type TestInfo, test } from '@playwright/test';

const withinStep = new AsyncLocalStorage<true>();

/** Undefined in a script that runs without Playwright's test runner. */
export function runningTest(): TestInfo | undefined {
  try {
    return test.info();
  } catch {
    return undefined;
  }
}

/** If one call of the fixture makes another, only the first is a step. */
export function step<R>(title: string, body: () => Promise<R>): Promise<R> {
  if (withinStep.getStore() || runningTest() === undefined) return body();
  const location = callerLocation();
  return test.step(title, () => withinStep.run(true, body), location && { location });
}

function callerLocation() {
  const frames = new Error().stack?.split('\n').slice(1) ?? [];
  const caller = frames.find((frame) => !/src[/\\]testing[/\\](playwright\.|tabs[/\\])/.test(frame)) ?? '';
  const [, file, line, column] = /at (?:async )?(?:.*? \()?(.+):(\d+):(\d+)\)?$/.exec(caller) ?? [];
  if (file === undefined) return undefined;
  return { file: file.startsWith('file:') ? fileURLToPath(file) : file, line: Number(line), column: Number(column) };
}

/**
 * Keeps the body's calls of Playwright out of the report. Playwright has no public way to do so, and its own fixtures use this method.
 * If a version lacks it, the calls are listed below their step.
 */
export async function unlisted<R>(owner: Browser | Page, body: () => Promise<R>): Promise<R> {
  const wrap: unknown = Reflect.get(Object(owner), '_wrapApiCall');
  if (typeof wrap !== 'function') return body();
  // Playwright would rewrite the message of a rejection.
  const [result]: [PromiseSettledResult<R>] = await wrap.call(owner, () => Promise.allSettled([body()]), {
    internal: true,
  });
  if (result.status === 'rejected') throw result.reason;
  return result.value;
}
