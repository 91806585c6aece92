/**
 * Stores the page in the browser, which then opens it without the server. A worker takes over as soon as its build is whole, so
 * the next load has that build, even if no code of the page runs. Open tabs keep theirs.
 */
import { answerRequest } from './files.ts';
import { worker } from './globals.ts';
import { ownBuild, storeOwnBuild } from './own-build.ts';
import { answerNavigation } from './pages.ts';
import { buildOf, forget, note, storedFiles, sweep } from './stored-builds.ts';
import { assignOpenTabs, isOutdated } from './tabs.ts';

async function install(): Promise<void> {
  // A full device may have refused the note of the active build, whose files must stay.
  if (!(await buildOf('active'))) await note('active', await storedFiles());
  await note('installing', ownBuild);
  await sweep();
  await storeOwnBuild();
  // The next installation may begin before this worker is active.
  await note('installed', ownBuild);
  void worker.skipWaiting();
}

/** Half a build must not take the space that the user's edits need. */
async function giveUp(error: unknown): Promise<never> {
  if (error instanceof DOMException && error.name === 'QuotaExceededError' && (await buildOf('active'))) {
    await forget('installing');
    await sweep();
  }
  throw error;
}

async function activate(): Promise<void> {
  await assignOpenTabs((await buildOf('active')) ?? []);
  await note('active', ownBuild).catch(() => forget('active'));
  // The tab of a first visit may import more code when the network, or its build on the server, is gone.
  await worker.clients.claim();
}

worker.addEventListener('install', (event) => event.waitUntil(install().catch(giveUp)));
worker.addEventListener('activate', (event) => event.waitUntil(activate()));
worker.addEventListener('fetch', (event) =>
  event.request.mode === 'navigate' ? answerNavigation(event) : answerRequest(event),
);
// The other side is room-parts/page-update.ts.
worker.addEventListener('message', (event) => {
  const { data, source } = event;
  if (data === 'tabring-is-outdated')
    event.waitUntil(isOutdated(source.id).then((isSo) => isSo && source.postMessage('tabring-outdated')));
});
