/** The build of each tab, and of each worker of a tab. Invariant: a tab keeps the build that it began with. */
import { worker } from './globals.ts';
import { ownBuild } from './own-build.ts';
import { type Build, buildOf, fileOf, keyIn, note, storedFiles } from './stored-builds.ts';

/** A page from the network may be of any build, so its files come from there too. */
export const ofNetwork: Build = [];

/** Lost when the browser stops this worker. */
const known = new Map<string, Build>();

export const knownBuildOf = (tab: string): Build | undefined => known.get(tab);

export async function buildOfTab(tab: string): Promise<Build> {
  const build = known.get(tab) ?? (await buildOf(`tab/${tab}`)) ?? [...ownBuild, ...(await storedFiles())];
  known.set(tab, build);
  return build;
}

/** A full device takes no note, and must still open the page. */
export async function assign(tab: string, build: Build): Promise<void> {
  if (!tab) return;
  known.set(tab, build);
  await note(`tab/${tab}`, build).catch(() => undefined);
}

/** Gives a build to each open tab that has none. A tab without a worker has come from the network, most likely with the newest build. */
export async function assignOpenTabs(previous: Build): Promise<void> {
  for (const includeUncontrolled of [false, true]) {
    const build = includeUncontrolled ? [...ownBuild, ...previous] : [...previous, ...ownBuild];
    for (const { id } of await worker.clients.matchAll({ type: 'all', includeUncontrolled }))
      if (!(await buildOf(`tab/${id}`))) await assign(id, build);
  }
}

/** Whether a reload would bring other files. */
export async function isOutdated(tab: string): Promise<boolean> {
  const build = await buildOfTab(tab);
  return build.length > 0 && ownBuild.some((key) => keyIn(build, fileOf(key).url) !== key);
}
