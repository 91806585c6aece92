/** The status that a kept node writes to its log, and to a file beside its data, which `tabring status` reads. */
import { readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { NodeView } from '../src/index.ts';
import { storageProblem } from '../src/keeper/storage-problem.ts';
import { isUp } from '../src/node/is-up.ts';

export interface KeptStatus {
  readonly room: string;
  readonly pid: number;
  /** Wall time in ms at which this was written. */
  readonly at: number;
  readonly state: 'opening' | 'open' | 'without-server' | 'ended';
  /** How much the node holds, in one line. */
  readonly holds: string;
  readonly alarms: readonly string[];
}

/** How often a node writes its status, in ms. */
export const everyMs = 5000;
const lateMs = 4 * everyMs;

/** The value of `--data`, or its default. */
export const dataOption = (given?: string): string =>
  given || process.env.TABRING_DATA || join(process.env.XDG_DATA_HOME || join(homedir(), '.local/share'), 'tabring');

export const isUrl = (text: string): boolean => /^\s*(http|ws)s?:\/\//i.test(text);

export function dataFolder(given?: string): string {
  const folder = dataOption(given);
  if (isUrl(folder))
    throw new Error(
      'this command needs a folder as --data. To move the rooms of a Worker, use "tabring backup" and "tabring restore"',
    );
  return folder;
}

export function statusOf({
  keys,
  members,
  signaling,
  hints,
  alarms,
}: NodeView): Pick<KeptStatus, 'state' | 'holds' | 'alarms'> {
  const inRing = members.filter(({ status }) => status !== 'left');
  const up = inRing.filter(isUp).length;
  const hasServer = signaling === 'open';
  const holds = [
    `${keys} ${keys === 1 ? 'key' : 'keys'}`,
    `${up} of ${inRing.length} members up`,
    ...(hints.held > 0 ? [`${hints.held} writes kept for members that are away`] : []),
    ...(hasServer ? [] : ['no signaling server']),
  ].join(', ');
  return {
    state: hasServer ? 'open' : 'without-server',
    holds,
    alarms: alarms.map((alarm) => storageProblem(alarm) ?? alarm.message),
  };
}

/** The file is filled up with spaces to a multiple of this length, so that a full disk still has room for a longer status. */
const reservedBytes = 4096;

const diskFull = 'The disk of this node is full: free some space.';
const statusUnwritten =
  'This node cannot write its status, so the numbers are old. Most likely its disk is full: free some space.';

function bytesOf(status: KeptStatus): Buffer {
  const text = JSON.stringify(status, undefined, 1);
  const bytes = Buffer.alloc(Math.ceil(Buffer.byteLength(text) / reservedBytes) * reservedBytes, ' ');
  bytes.write(text);
  return bytes;
}

/** Writes the status beside the data. Each way needs less of the disk than the one before. */
export function writeStatus(file: string, status: KeptStatus): void {
  const path = `${file}.json`;
  let isFull = false;
  try {
    writeFileSync(`${file}.new`, bytesOf(status));
    renameSync(`${file}.new`, path);
    return;
  } catch (error) {
    isFull = ['ENOSPC', 'EDQUOT'].includes(Object(error).code);
  }
  try {
    const bytes = bytesOf({ ...status, alarms: isFull ? [diskFull, ...status.alarms] : status.alarms });
    const rest = Buffer.alloc(Math.max(0, statSync(path).size - bytes.length), ' ');
    writeFileSync(path, Buffer.concat([bytes, rest]), { flag: 'r+' });
    return;
  } catch {
    // A file system that copies on write needs free space for this, too.
  }
  try {
    // A time in the future says until when the node counts as running. No write or copy of the file sets such a time.
    const until = new Date(status.state === 'ended' ? status.at : status.at + lateMs);
    utimesSync(path, until, until);
  } catch {
    // The log has the alarm of the storage.
  }
}

export function removeStatus(file: string): void {
  for (const end of ['.json', '.new']) rmSync(file + end, { force: true });
}

export interface FoundStatus extends KeptStatus {
  readonly runs: boolean;
}

/** The status of each node in the folder. If a power cut has left a status empty, its node writes it again. */
export function readStatus(folder: string): FoundStatus[] {
  return readdirSync(folder).flatMap((name) => {
    if (!name.endsWith('.sqlite.json')) return [];
    try {
      return [statusAt(join(folder, name))];
    } catch {
      return [];
    }
  });
}

function statusAt(path: string): FoundStatus {
  const status: KeptStatus = JSON.parse(readFileSync(path, 'utf8'));
  if (status.state === 'ended') return { ...status, runs: false };
  if (Date.now() - status.at < lateMs) return { ...status, runs: true };
  const aheadMs = statSync(path).mtimeMs - Date.now();
  const isTouched = aheadMs > everyMs && aheadMs <= lateMs;
  return { ...status, runs: isTouched, alarms: isTouched ? [statusUnwritten, ...status.alarms] : status.alarms };
}
