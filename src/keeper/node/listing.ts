/** The rooms of a keeper's folder, as the commands see them. The invariant: a listing has no secret. */
import { counted, formatted, printable } from '../../node/commands/output.ts';
import { damagedRecord, type KeeperFolder } from './folder.ts';
import { labelOfRoom, Share } from './labels/share.ts';
import { damagedFiles } from './repair/healing.ts';

/** In ms. A keeper reports each second. If it has not for this long, it was killed, hangs or cannot write. */
const lateMs = 10_000;

export interface ListedRoom {
  readonly id: string;
  /** Both are undefined if the room's record is damaged. */
  readonly app: string | undefined;
  readonly room: string | undefined;
  readonly label: string | undefined;
  /** As the hook of an application's server has named it. */
  readonly owner: string | undefined;
  readonly state: 'open' | 'asleep' | 'failed';
  readonly keys: number;
  readonly bytes: number;
  /** Wall time in ms at which a tab was last there. */
  readonly usedAt: number | undefined;
  readonly problem: string | undefined;
}

export interface Listing {
  /** The keeper's process; undefined if it has no recent report. */
  readonly pid: number | undefined;
  /** The last used first. */
  readonly rooms: readonly ListedRoom[];
}

export function listingOf(folder: KeeperFolder): Listing {
  const { report } = folder;
  const running = report !== undefined && !report.hasEnded && Date.now() - report.at < lateMs ? report : undefined;
  const damaged = damagedFiles(folder);
  const labels = new Share(folder).labels();
  const rooms = [...folder.records()].map(([id, record]): ListedRoom => {
    const reported = running?.rooms[id];
    const label = record && labelOfRoom(record);
    const stray = label === undefined || labels.has(label) ? undefined : strayNote(label);
    const problem = record === undefined ? damagedRecord(folder.recordPath(id)) : (stray ?? reported?.problem);
    const isOpen = reported?.keys !== undefined;
    const closedState = problem === undefined ? 'asleep' : 'failed';
    return {
      id,
      app: record?.app,
      room: record?.room,
      label,
      owner: record?.owner,
      state: isOpen ? 'open' : closedState,
      keys: reported?.keys ?? reported?.lastKeys ?? record?.keys ?? 0,
      bytes: folder.bytesOf(id),
      usedAt: isOpen ? running?.at : record?.usedAt,
      problem: problem ?? healedNote(damaged.get(id)),
    };
  });
  return { pid: running?.pid, rooms: rooms.sort((a, b) => (b.usedAt ?? 0) - (a.usedAt ?? 0)) };
}

const strayNote = (label: string): string =>
  `its label belongs to another keeper: move the room there with "tabring move ${label} --to DIR"`;

const healedNote = (aside: string | undefined): string | undefined =>
  aside &&
  `its file was damaged, and devices refill the room. If data stays missing, restore a backup. To clear this note, delete ${aside}`;

/** The error does not quote the name: it may be a link with a secret. */
export function roomNamed(name: string, rooms: readonly ListedRoom[]): ListedRoom {
  const byId = rooms.filter(({ id }) => id === name);
  const found = byId.length > 0 ? byId : rooms.filter(({ room }) => room?.normalize() === name.normalize());
  const [room, other] = found;
  if (room === undefined) throw new Error('no kept room has that id or name: "tabring status" lists the rooms');
  if (other === undefined) return room;
  throw new Error(`several rooms have that name: give the id of one\n${found.map(lineOf).map(printable).join('\n')}`);
}

/** One line. It may have control characters of the room's name. */
export function lineOf({ id, app, room, owner, state, keys, bytes, usedAt }: ListedRoom): string {
  if (room === undefined || usedAt === undefined) return `${id} ${state}`;
  const name = app ? `${room} (app ${app})` : room;
  const size = `${counted(keys, 'key')}, ${formatted(Math.ceil(bytes / 1000))} kB`;
  return `${id} ${name}: ${state}, ${size}, last used ${new Date(usedAt).toISOString()}${owner ? `, owner ${owner}` : ''}`;
}
