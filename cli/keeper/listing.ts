/** The rooms of a keeper's folder, as `tabring status` and `tabring forget` see them. The invariant: a listing has no secret. */
import { counted, formatted } from '../output.ts';
import { damagedRecord, type KeeperFolder } from './folder.ts';

/** In ms. A keeper reports each second. If it has not for this long, it was killed. */
const lateMs = 10_000;

export interface ListedRoom {
  readonly id: string;
  /** Both are undefined if the room's record is damaged. */
  readonly app: string | undefined;
  readonly room: string | undefined;
  readonly state: 'open' | 'asleep' | 'failed';
  readonly keys: number;
  readonly bytes: number;
  /** Wall time in ms at which a tab was last there. */
  readonly usedAt: number | undefined;
  readonly problem: string | undefined;
}

export interface Listing {
  /** The keeper's process; undefined if it does not run. */
  readonly pid: number | undefined;
  /** The last used first. */
  readonly rooms: readonly ListedRoom[];
}

export function listingOf(folder: KeeperFolder): Listing {
  const { report } = folder;
  const running = report !== undefined && !report.hasEnded && Date.now() - report.at < lateMs ? report : undefined;
  const rooms = [...folder.records()].map(([id, record]): ListedRoom => {
    const reported = running?.rooms[id];
    const problem = record === undefined ? damagedRecord(folder.recordPath(id)) : reported?.problem;
    const isOpen = reported?.keys !== undefined;
    const closedState = problem === undefined ? 'asleep' : 'failed';
    return {
      id,
      app: record?.app,
      room: record?.room,
      state: isOpen ? 'open' : closedState,
      keys: reported?.keys ?? record?.keys ?? 0,
      bytes: folder.bytesOf(id),
      usedAt: isOpen ? running?.at : record?.usedAt,
      problem,
    };
  });
  return { pid: running?.pid, rooms: rooms.sort((a, b) => (b.usedAt ?? 0) - (a.usedAt ?? 0)) };
}

/** One line. It may have control characters of the room's name. */
export function lineOf({ id, app, room, state, keys, bytes, usedAt }: ListedRoom): string {
  if (room === undefined || usedAt === undefined) return `${id} ${state}`;
  const name = app ? `${room} (app ${app})` : room;
  const size = `${counted(keys, 'key')}, ${formatted(Math.ceil(bytes / 1000))} kB`;
  return `${id} ${name}: ${state}, ${size}, last used ${new Date(usedAt).toISOString()}`;
}
