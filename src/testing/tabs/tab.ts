/** A page with its store. */
import type { JSHandle, Page } from '@playwright/test';
import type { NodeId, Store } from '../../api/api.ts';
import { internalsVersion, type WithInternals } from '../../store/internals.ts';
import { hasCrashed, isGone, untilCrash, watchForCrash } from './crash.ts';
import { unlisted } from './steps.ts';

/** A tab of a ring. It stays valid when its page is loaded again. After `reopen`, read `page` and `store` from the tab again. */
export interface RingTab {
  readonly page: Page;
  /** The store that the page exposes now. After a reload, its methods wait for the new store. */
  readonly store: JSHandle<Store<unknown>>;
  /** The node of the store that the page exposed when the ring last opened or reloaded it. */
  readonly id: NodeId;
}

export type NamedTab = Pick<RingTab, 'store'> & { readonly name: string };

export const isTab = (node: unknown): node is RingTab => 'page' in Object(node) && 'store' in Object(node);

/** Waits until a page exposes its store, and returns both. Playwright's time limits apply. */
export async function tabOf(page: Page): Promise<RingTab> {
  watchForCrash(page);
  const store = await lastingHandle(page);
  return { page, store, id: await store.evaluate((store) => store.view().self.id) };
}

/** The fixture reads the store's internals, so the page must have the test's version of them. */
export async function tabOfThisVersion(page: Page): Promise<RingTab> {
  const tab = await tabOf(page);
  const version = await tab.store.evaluate((store) => (store as Partial<WithInternals>)['~internals']?.version);
  if (version !== internalsVersion)
    throw new Error('The page has another version of Tabring than the test. Build the page again');
  return tab;
}

const callsIntoPage: readonly unknown[] = ['evaluate', 'evaluateHandle', 'getProperties', 'getProperty', 'jsonValue'];

/** Runs in a page. Undefined until it has exposed a store, or has failed to open one. */
function openingOutcome(): { readonly failure: string } | undefined {
  const failure: unknown = Reflect.get(globalThis, Symbol.for('tabring.failed-opening'));
  return failure || Reflect.get(globalThis, 'tabring') ? { failure: String(failure ?? '') } : undefined;
}

async function exposedStore(page: Page): Promise<RingTab['store']> {
  const exposed = (): Store<unknown> => Reflect.get(globalThis, 'tabring');
  const wasGone = isGone(page);
  // If the test times out, the page is closed before it can be asked.
  const outcome = page
    .waitForFunction(openingOutcome, undefined, { polling: 50 })
    .then((handle) => handle.jsonValue())
    .catch(() => undefined);
  const earlierErrors = page.pageErrors().catch(() => []);
  const laterErrors: Error[] = [];
  const noteError = (error: Error): void => void laterErrors.push(error);
  page.on('pageerror', noteError);
  try {
    return await page.waitForFunction(exposed, undefined, { polling: 50 });
  } catch (error) {
    if (wasGone || hasCrashed(page) || !(error instanceof Error)) throw error;
    const failure = (await outcome)?.failure;
    const advice = failure
      ? `openStore failed with ${failure}`
      : 'Set `globalThis.tabring = store` in the page. If it does so, check the URL, the login and the console';
    const uncaught = laterErrors.at(-1) ?? (await earlierErrors).at(-1);
    const clue = uncaught && !failure ? ` Its last uncaught error: ${uncaught.message}` : '';
    // The fragment may have a room's secret.
    const message = `The page ${page.url().split('#')[0]} exposes no store. ${advice}.${clue}\n${error.message}`;
    throw Object.assign(error, { stack: error.stack?.replace(error.message, () => message), message });
  } finally {
    page.off('pageerror', noteError);
  }
}

/** Playwright's own handles end with their document, and stay with a store that the page has replaced. */
async function lastingHandle(page: Page): Promise<RingTab['store']> {
  let handle = await exposedStore(page);
  const isLatest = (store: Store<unknown>): boolean => store === (Reflect.get(globalThis, 'tabring') ?? store);
  const renew = async (): Promise<void> => {
    if (!(await handle.evaluate(isLatest).catch(() => false))) handle = await exposedStore(page);
  };
  return new Proxy(handle, {
    get(_, name) {
      if (!callsIntoPage.includes(name)) return Reflect.get(handle, name);
      return async (...parameters: unknown[]) => {
        await untilCrash(page, unlisted(page, renew));
        return untilCrash(page, Promise.resolve(Reflect.apply(Reflect.get(handle, name), handle, parameters)));
      };
    },
  });
}
