/** The rescues that bring data back or free it, and the wrong clocks that may mislead all rescues. */
import { findUnusedFiles, freeUnusedFiles } from '../../src/files/index.ts';
import { exportRoom, restoreRoom } from '../../src/index.ts';
import { oneOf, type Table, withOne } from './events.ts';
import { type Edit, isPhoto } from './ledger.ts';
import { dayMs } from './log.ts';
import { patience } from './onlooker.ts';
import { type Page, storedAfterMs } from './page.ts';
import { clock, sleep, until, within } from './platform/clock.ts';
import {
  anyDevice,
  bystanders,
  type Cast,
  caughtUp,
  endDay,
  openNewest,
  perhapsCutOff,
  type Rescue,
  waitMs,
  wipe,
} from './rescue-steps.ts';
import type { World } from './world.ts';

const prefixes = ['items/'];

/** In ms. */
const unusedMs = 30 * dayMs;

const deletedAt = ({ kind, madeAt, replacedBy }: Edit): number =>
  kind === 'delete' ? madeAt : Math.min(...replacedBy.map(deletedAt));

const isStored = ({ holders, syncedAt }: Edit): boolean => holders.size > 0 || syncedAt !== undefined;

/** A photo may go if its item was deleted or is lost: at once if the user chooses it, else after 30 true days. */
async function free({ ledger, log }: World, page: Page, isChosen: boolean): Promise<void> {
  const { tab, store } = page;
  const excuseUnused = (): void => {
    const named = [...page.items.values()].map(({ photo }) => photo?.name);
    for (const photo of ledger.edits.filter((edit) => isPhoto(edit) && !named.includes(edit.name))) {
      const unusedSince = photo.item && isStored(photo.item) ? deletedAt(photo.item) : photo.madeAt;
      if (clock.now - unusedSince < (isChosen ? 0 : unusedMs)) continue;
      photo.mayBeFreed = true;
      ledger.disown([photo]);
    }
  };
  excuseUnused();
  const freed = await tab.do(async () => {
    const now = isChosen ? await findUnusedFiles(store, prefixes) : [];
    return freeUnusedFiles(store, prefixes, { now: now ?? [] });
  });
  excuseUnused();
  for (const { name } of freed ?? []) {
    log.note(`${tab.name} has freed ${name}`);
    log.count('freed photo');
    if (!ledger.named(name).mayBeFreed) log.report('freed-early', `${tab.name} has freed ${name}`);
  }
}

async function freeInVisits(scene: Rescue): Promise<void> {
  const { world, random } = scene;
  for (const days of [oneOf(random, 1, 31), 1]) {
    const device = anyDevice(scene);
    const [page] = await Promise.all([openNewest(scene, device), bystanders(scene, [device])]);
    await caughtUp(page);
    const withPhoto = [...page.items].filter(([, { photo }]) => photo);
    await withOne(random, withPhoto, ([id]) => page.delete(id));
    await perhapsCutOff(scene, page.tab, () => free(world, page, random.chance(0.3)), 40);
    await sleep(1500);
    await world.pass(days);
    if (random.chance(0.4)) changeClock(scene);
  }
}

/** Only one clock of a room is ever wrong: that of its second device, if that remains. */
function changeClock({ world, random }: Rescue): void {
  const device = world.devices.find(({ name }) => name === 'device 1');
  if (device === undefined) return;
  device.skewMs = device.skewMs === 0 ? oneOf(random, -1, 1) * oneOf(random, dayMs / 24, 40 * dayMs, 400 * dayMs) : 0;
  world.log.note(`the clock of ${device.name} is ${device.skewMs / dayMs} days ahead`);
}

/** The file, and what its user has seen. */
async function saveBackup({ ledger }: World, page: Page) {
  await caughtUp(page);
  await sleep(patience.inherited);
  const photos: Edit[] = [];
  for (const { name } of [...page.items.values()].flatMap(({ photo }) => photo ?? []))
    if (await within(10_000, page.openPhoto(ledger.named(name)))) photos.push(ledger.named(name));
  const { items, passages, shown } = page;
  const lines: string[] = [];
  await page.tab.do(async () => {
    for await (const line of exportRoom(page.store)) lines.push(line);
  });
  // A tab may show a freed photo from its old chunks, while the restored ones are on an absent device. The export must say so.
  const isLeftOut = ({ name, mayBeFreed }: Edit): boolean =>
    mayBeFreed !== undefined && lines.some((line) => JSON.parse(line).error?.includes(`"${name}"`));
  return {
    lines,
    items,
    photos: photos.filter((photo) => !isLeftOut(photo)),
    shown: new Set([...shown, ...page.shown]),
    texts: passages.map(({ edit }) => edit),
  };
}

type Backup = Awaited<ReturnType<typeof saveBackup>>;

/** Returns one edit for each item and each passage that must come back. */
function noteRestores({ ledger, log }: World, page: Page, backup: Backup): Edit[] {
  const { shown, items, tab } = page;
  const gone = [...backup.items].filter(([id]) => !items.has(id)).map(([, { title }]) => ledger.named(title));
  const restores: Edit[] = [];
  for (const edit of [...backup.shown].filter((each) => !shown.has(each))) {
    const restore = Object.assign(ledger.add('restore', tab.device), { bringsBack: edit });
    log.note(`${tab.name} writes ${restore.name} for ${edit.name}`);
    // An absent device's later title stays, as if the item had never been deleted.
    restore.replacedBy = edit.replacedBy.filter(({ kind }) => kind === 'title');
    restore.harmedBy.push(...edit.harmedBy.filter(({ kind }) => kind === 'title'));
    edit.restoredBy.push(restore);
    if (gone.includes(edit) || backup.texts.includes(edit)) restores.push(restore);
  }
  return restores;
}

async function wipeAndRestore(scene: Rescue): Promise<void> {
  const { world, random } = scene;
  const { ledger, log } = world;
  const [owner, wiper] = [anyDevice(scene), anyDevice(scene)];
  const backup = await saveBackup(world, await openNewest(scene, owner));
  await world.pass(1);

  const [first, second] = await Promise.all([
    openNewest(scene, owner),
    owner === wiper ? undefined : openNewest(scene, wiper),
  ]);
  const wiping = second ?? first;
  await sleep(patience.equal);
  await wipe(wiping);
  if (random.chance(0.5)) await within(waitMs, free(world, wiping, true));
  const addition = await wiping.add();
  await until(() => first.shown.has(addition), waitMs);
  await sleep(2 * storedAfterMs);

  const restores = noteRestores(world, first, backup);
  const restoreIn = ({ tab, store }: Page) => {
    world.onlooker.excuse(waitMs);
    return tab.do(() => restoreRoom(store, backup.lines, { keepChanges: true }));
  };
  let page = first;
  let report = await perhapsCutOff(scene, first.tab, () => restoreIn(first), 60);
  if (!report) {
    await world.pass(1);
    page = await world.open(owner);
    report = await within(waitMs, restoreIn(page));
    if (!report) log.report('lost', `the restore in ${page.tab.name} does not end`);
  }
  // A text with a passage that the wipe has missed is not empty, so it stays as it is.
  const isTextKept = report?.entries.some(({ key, state }) => key === page.provider.prefix && state === 'changed');
  for (const restore of restores) if (!isTextKept || restore.bringsBack?.kind !== 'text') ledger.stored(restore, owner);
  for (const photo of backup.photos) {
    photo.mayBeFreed &&= false;
    ledger.stored(photo, owner);
  }
  // A restored edit can be deleted like any other.
  if (random.chance(0.5)) await sleep(storedAfterMs).then(() => wipe(page, () => random.chance(0.3)));
  await endDay(scene);
}

export const dataEvents: Table<Cast> = {
  'a member wipes the room, and a backup is restored': { weight: 3, play: wipeAndRestore },
  'unused photos are freed': { weight: 3, play: freeInVisits },
  'a clock is changed': { weight: 2, play: changeClock },
};
