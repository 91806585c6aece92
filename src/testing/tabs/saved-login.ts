/** Gives a new device the login of Playwright's `storageState`, without the identity of the device that saved it. */
import type { Browser, BrowserContext, BrowserContextOptions } from '@playwright/test';

type Named = { readonly name: string };
type Origin = Awaited<ReturnType<BrowserContext['storageState']>>['origins'][number] & { indexedDB?: Named[] };

/** The profile, and the notes about its databases. Invitations and the user's name belong to the login. */
const isOwnEntry = ({ name }: Named): boolean => /^tabring\/(zone$|secret$|[^/]+\/tabring(\+secret)?:)/.test(name);
const isOwnDatabase = ({ name }: Named): boolean => /^(copies of |lock of )?tabring(\/|:|\+secret:)/.test(name);

const hasIdentity = ({ localStorage, indexedDB = [] }: Origin): boolean =>
  localStorage.some(isOwnEntry) || indexedDB.some(isOwnDatabase);

const withoutIdentity = ({ localStorage, indexedDB = [], ...origin }: Origin): Origin => ({
  ...origin,
  localStorage: localStorage.filter((entry) => !isOwnEntry(entry)),
  indexedDB: indexedDB.filter((database) => !isOwnDatabase(database)),
});

/** Playwright adds the options of its configuration and of `test.use`, so only a finished profile shows which state it has. */
export async function newProfile(browser: Browser, options?: BrowserContextOptions): Promise<BrowserContext> {
  const context = await browser.newContext(options);
  if (!(await context.storageState({ indexedDB: true })).origins.some(hasIdentity)) return context;
  const state = await context.storageState({ indexedDB: true, credentials: true, opfs: true });
  await context.close();
  return browser.newContext({ ...options, storageState: { ...state, origins: state.origins.map(withoutIdentity) } });
}
