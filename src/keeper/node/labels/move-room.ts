/**
 * Moves the files of rooms that no server has open to another keeper's folder. The invariant: each file is whole in one of the folders,
 * and a folder with any file of a room has its record. So a move that was cut short can be completed in either direction.
 */
import { copyFileSync, existsSync, rmSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { sha256Of } from '../disk/backup-note.ts';
import { flushFile, flushFolder, makeFolder, move, namesIn } from '../disk/durable.ts';
import type { KeeperFolder } from '../folder.ts';

/** By id, the paths of each room's files and subfolders, relative to the folder. */
export function pathsByRoom(folder: KeeperFolder): Map<string, string[]> {
  const paths = new Map<string, string[]>();
  for (const part of ['rooms', 'incoming', 'aside', 'drafts'])
    for (const name of namesIn(join(folder.path, part))) {
      const [id = ''] = name.split('.');
      paths.getOrInsert(id, []).push(join(part, name));
    }
  return paths;
}

const isRecord = (path: string): boolean => /\.(room|spare)$/.test(path);

/** Files that were not finished, and SQLite's index of its log. */
const isScratch = (path: string): boolean => /^drafts|\.new$|-shm$/.test(path);

const filesAt = (folder: KeeperFolder, path: string): string[] =>
  statSync(join(folder.path, path), { throwIfNoEntry: false })?.isDirectory()
    ? namesIn(join(folder.path, path)).flatMap((name) => filesAt(folder, join(path, name)))
    : [path];

const filesOf = (folder: KeeperFolder, paths: readonly string[]): string[] =>
  paths.flatMap((path) => filesAt(folder, path)).filter((path) => !isScratch(path));

/** Rejects if the move would replace a file by a different one, as after a restore into both folders. */
export async function checkRoom(from: KeeperFolder, to: KeeperFolder, paths: readonly string[]): Promise<void> {
  for (const file of filesOf(from, paths)) {
    const [source, target] = [join(from.path, file), join(to.path, file)];
    if (!existsSync(target) || (await sha256Of(source)) === (await sha256Of(target))) continue;
    const [id] = basename(file).split('.');
    throw new Error(
      `both folders have the room ${id}, with different files: delete the outdated one with "tabring forget ${id} --data DIR"`,
    );
  }
}

export async function moveRoom(from: KeeperFolder, to: KeeperFolder, paths: readonly string[]): Promise<void> {
  await checkRoom(from, to, paths);
  // The record comes first and goes last, since its spare does not show that a folder has the room.
  const [records, others] = [paths.filter(isRecord), paths.filter((path) => !isRecord(path))];
  for (const file of records) copyFile(join(from.path, file), join(to.path, file));
  for (const file of filesOf(from, others)) moveFile(join(from.path, file), join(to.path, file));
  for (const path of [...others, ...records.toReversed()])
    rmSync(join(from.path, path), { recursive: true, force: true });
  flushFolder(join(from.path, 'rooms'));
}

function copyFile(source: string, target: string): void {
  copyFileSync(source, `${target}.new`);
  flushFile(`${target}.new`);
  move(`${target}.new`, target);
}

/** If the target is on another disk, the source stays. */
function moveFile(source: string, target: string): void {
  makeFolder(dirname(target));
  try {
    move(source, target);
  } catch (error) {
    if (Object(error).code !== 'EXDEV') throw error;
    copyFile(source, target);
  }
}
