/**
 * Moves labels with their rooms between the folders of two keepers, whose servers may run:
 *
 *   both folders note the move in move.json ──► both give up the labels ──► their servers close those rooms
 *                                           ──► the files move ──► the target takes the labels
 *
 * The invariant: while a label's rooms are not all in one folder, no folder has that label.
 */
import { existsSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseJson } from '../../../wire/validation/parse.ts';
import * as v from '../../../wire/validation/valibot.ts';
import { makeFolder, writeWhole } from '../disk/durable.ts';
import { handOver } from '../disk/hand-over.ts';
import { damagedRecord, type KeeperFolder } from '../folder.ts';
import { Labels } from './labels.ts';
import { checkRoom, moveRoom, pathsByRoom } from './move-room.ts';
import { labelOfRoom, replacedElsewhere, Share } from './share.ts';

/** How long a running server gets to follow a change of its labels, in ms. */
const patienceMs = 60_000;
const lookMs = 100;

/** `from` and `to` are real paths. */
const moveSchema = v.object({ labels: v.string(), from: v.string(), to: v.string() });
type Move = v.InferOutput<typeof moveSchema>;

const notePath = (folder: KeeperFolder): string => join(folder.path, 'move.json');

export const unfinishedMove = (folder: KeeperFolder): Move | undefined =>
  existsSync(notePath(folder)) ? parseJson(moveSchema, readFileSync(notePath(folder), 'utf8')) : undefined;

export const adviceOn = ({ labels, from, to }: Move): string =>
  `a move is unfinished, so no keeper serves its rooms. If it is no longer running, repeat "tabring move ${labels} --data ${from} --to ${to}"`;

/** In either direction. */
const isSame = (one: Move, other: Move): boolean =>
  one.labels === other.labels && [one.from, one.to].every((path) => path === other.from || path === other.to);

/** Resolves with the number of moved rooms. `show` gets the progress. */
export async function moveLabels(
  labels: Labels,
  from: KeeperFolder,
  to: KeeperFolder,
  show: (moved: number, all: number) => void,
): Promise<number> {
  const [source, target] = [new Share(from), new Share(to)];
  if (!to.exists && target.labels().isAll) {
    makeFolder(to.path);
    target.setLabels(Labels.none);
  }
  using _source = lock(from);
  using _target = lock(to);
  // A server that was started on a new folder has all labels only for lack of the file.
  const isUnused = target.labels().isAll && !source.labels().isEmpty && to.records().size === 0;
  const ofTarget = isUnused ? Labels.none : target.labels();
  const move = { labels: labels.text, from: realpathSync(from.path), to: realpathSync(to.path) };
  checkMove(move, [from, to], labels.without(source.labels()).without(ofTarget));
  for (const paths of roomsWith(labels, from)) await checkRoom(from, to, paths);

  for (const folder of [from, to]) writeWhole(notePath(folder), JSON.stringify(move));
  await Promise.all([relabel(to, ofTarget.without(labels)), relabel(from, source.labels().without(labels))]);

  const records = [...from.records().values()].filter((record) => record !== undefined);
  const replaced = [...source.replaced(), ...records.flatMap(replacedElsewhere)];
  for (const share of [source, target]) share.addReplaced(replaced);
  to.addTombstones(from.tombstones());
  const rooms = roomsWith(labels, from);
  for (const [at, paths] of rooms.entries()) {
    show(at, rooms.length);
    await moveRoom(from, to, paths);
  }
  to.removeStaleTombstones();

  rmSync(notePath(from));
  handOver(to);
  await relabel(to, ofTarget.with(labels));
  rmSync(notePath(to));
  return rooms.length;
}

function lock(folder: KeeperFolder): Disposable {
  const unlock = folder.lock(0, 'restore.lock');
  if (unlock === undefined)
    throw new Error(`another move or restore is writing to ${folder.path}: wait until it finishes`);
  return {
    [Symbol.dispose]() {
      unlock();
      handOver(folder);
    },
  };
}

/** `foreign`: the labels of the move that neither folder has. */
function checkMove(move: Move, folders: readonly KeeperFolder[], foreign: Labels): void {
  const unfinished = folders.flatMap((folder) => unfinishedMove(folder) ?? []);
  const other = unfinished.find((each) => !isSame(each, move));
  if (other !== undefined) throw new Error(adviceOn(other));
  if (unfinished.length === 0 && !foreign.isEmpty)
    throw new Error(
      `${move.from} does not have the labels ${foreign.text}: name the folder of their keeper with --data`,
    );
}

/** The paths of each room. Throws if a room's label is unknown, since it may be one of these. */
function roomsWith(labels: Labels, folder: KeeperFolder): string[][] {
  const [paths, forgotten] = [pathsByRoom(folder), new Set(folder.toForget())];
  return [...folder.records()].flatMap(([id, found]) => {
    if (forgotten.has(id)) return [];
    const record = found ?? folder.spareRecord(id);
    if (record === undefined) throw new Error(damagedRecord(folder.recordPath(id)));
    return labels.has(labelOfRoom(record)) ? [paths.get(id) ?? []] : [];
  });
}

/** Resolves when the folder's server, if it has one, has the rooms of these labels, and has closed all others. */
async function relabel(folder: KeeperFolder, labels: Labels): Promise<void> {
  new Share(folder).setLabels(labels);
  const since = Date.now();
  for (let waitedMs = 0; waitedMs < patienceMs; waitedMs += lookMs) {
    const unlock = folder.lock(0);
    if (unlock !== undefined) return unlock();
    const { report } = folder;
    if (report?.labels === labels.text && report.at > since) return;
    await wait(lookMs);
  }
  throw new Error(
    `the server of ${folder.path} has not picked up its new labels: see its log. Then repeat this command`,
  );
}
