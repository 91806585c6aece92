/** A page with its store. */
import type { JSHandle, Page } from '@playwright/test';
import type { NodeId, Store } from '../../api/api.ts';

/** A tab of a ring. It stays valid when its page is loaded again. After `reopen`, read `page` and `store` from the tab again. */
export interface RingTab {
  readonly page: Page;
  /** The store of the page. After a reload, its methods wait for the new store. */
  readonly store: JSHandle<Store<unknown>>;
  readonly id: NodeId;
}

export const isTab = (node: unknown): node is RingTab => 'page' in Object(node) && 'store' in Object(node);

/** Waits until a page exposes its store, and returns both. Playwright's time limits apply. */
export async function tabOf(page: Page): Promise<RingTab> {
  const store = await lastingHandle(page);
  return { page, store, id: await store.evaluate((store) => store.view().self.id) };
}

const callsIntoPage: readonly unknown[] = ['evaluate', 'evaluateHandle', 'getProperties', 'getProperty', 'jsonValue'];

/** Playwright's own handles end with their document. */
async function lastingHandle(page: Page): Promise<RingTab['store']> {
  const exposed = (): Store<unknown> => Reflect.get(globalThis, 'tabring');
  const find = () => page.waitForFunction(exposed, undefined, { polling: 50 });
  let handle = await find();
  let hasNavigated = false;
  // The event also comes for a new fragment, which leaves the handle valid.
  page.once('framenavigated', () => {
    hasNavigated = true;
  });
  return new Proxy(handle, {
    get(_, name) {
      if (!callsIntoPage.includes(name)) return Reflect.get(handle, name);
      return async (...parameters: unknown[]) => {
        const isValid = !hasNavigated || (await handle.evaluate(() => true).catch(() => false));
        if (!isValid) handle = await find();
        return Reflect.apply(Reflect.get(handle, name), handle, parameters);
      };
    },
  });
}
