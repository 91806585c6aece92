/** The build of this worker, which Workbox downloads. Invariant: only verified files are stored. */
import { PrecacheController, PrecacheRoute } from 'workbox-precaching';
import { type BuiltFile, isContentOf, isPage, mayBeEdited, mayBeRecoded, revisionOf } from '../../src/wire/revision.ts';
import { type FetchEvent, type LastingEvent, worker } from './globals.ts';
import { type Build, cacheName, fileOf, keyOf, stored, storedFiles } from './stored-builds.ts';

/** The page's build fills it in. */
declare const builtFiles: BuiltFile[];

const workbox: PrecacheController = new PrecacheController({
  cacheName,
  plugins: [
    {
      cachedResponseWillBeUsed: ({ request, cachedResponse }) => reusable(fileOf(request.url), cachedResponse),
      // Workbox would download each file that the page has just loaded a second time. The server only has to confirm the browser's copy.
      requestWillFetch: async ({ request }) => new Request(request, { cache: 'no-cache' }),
      fetchDidSucceed: ({ request, response }) =>
        downloaded(fileOf(workbox.getCacheKeyForURL(request.url) ?? ''), response),
    },
  ],
});
workbox.addToCacheList(builtFiles);

// No file depends on parameters, and programs that pass on a link add some.
const route = new PrecacheRoute(workbox, { ignoreURLParametersMatching: [/^/] });

export const ownBuild: Build = [...workbox.getURLsToCacheKeys().values()];

/** Undefined if the request is for no file of this build. */
export const ownKeyFor = (event: FetchEvent): string | undefined =>
  route.match({ event, request: event.request, url: new URL(event.request.url), sameOrigin: true })?.cacheKey;

/** Workbox stores files only during such an event. The real event waits for the result, and may clean up after a failure. */
const installation: LastingEvent = { type: 'install', waitUntil: (work) => void work.catch(() => undefined) };

/** Stores the missing files. If one fails, the others stay for the next try. */
export const storeOwnBuild = (): Promise<unknown> => workbox.install(installation);

export async function isOwnBuildWhole(): Promise<boolean> {
  const present = new Set(await storedFiles());
  return ownBuild.every((key) => present.has(key));
}

/** An edited file is loaded again for each build. So is a page, since its headers may have a new security policy. */
async function reusable(file: BuiltFile, copy: Response | undefined): Promise<Response | undefined> {
  if (copy === undefined || isPage(file.url)) return undefined;
  return (await isContentOf(file, await copy.clone().arrayBuffer())) ? copy : undefined;
}

/** After a wrong answer, it asks by an address that no cache on the way has. Only that answer may count as edited. */
async function downloaded(file: BuiltFile, first: Response): Promise<Response> {
  const askAgain = () => fetch(`${file.url}?tabring-fresh=${crypto.randomUUID()}`, { cache: 'no-store' });
  const editable = builtFiles.some(
    (each) => each.editable && new URL(each.url, worker.location.href).href === file.url,
  );
  const response = (await verified(file, first)) ?? (await verified({ ...file, editable }, await askAgain()));
  if (response !== undefined) return response;
  throw new Error(
    `[tabring] the server's ${file.url} differs from the built file, so the build is not installed. If no upload is in progress, run "tabring check".`,
  );
}

async function verified(file: BuiltFile, response: Response): Promise<Response | undefined> {
  if (response.status !== 200) return undefined;
  const content = await response.arrayBuffer();
  const isOfEarlierBuild = async () => stored(keyOf({ ...file, revision: await revisionOf(content) }));
  const mayDiffer = mayBeRecoded(file, response) || mayBeEdited(file, response);
  const isRight = (await isContentOf(file, content)) || (mayDiffer && !(await isOfEarlierBuild()));
  if (!isRight) return undefined;
  const headers = new Headers(response.headers);
  // A cache refuses `Vary: *`.
  headers.delete('Vary');
  return new Response(content, { headers });
}
