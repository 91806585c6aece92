/** The commands that only a teacher's room has, and all commands of a teacher in words. */
import { msg, str } from '@lit/localize';
import { commandKeys } from '../../src/api/command-keys.ts';
import type { RingConfig } from '../../src/index.ts';
import type { CutCommand } from '../state/network-partition.ts';
import type { OutageCommand } from '../state/outages.ts';
import { type Command, giverOf } from '../state/room-commands.ts';
import type { Names } from '../words/animals.ts';
import { listed } from '../words/words.ts';

export type Quorums = Pick<RingConfig, 'n' | 'r' | 'w'>;

export interface QuorumsCommand extends Command, Quorums {
  readonly type: 'quorums';
}

/** The address that the teacher looks at, without a secret. */
export interface ViewCommand extends Command {
  readonly hash: string;
}

export type Deed = CutCommand | OutageCommand | QuorumsCommand;

export const quorumsKey = `${commandKeys}quorums`;
export const viewKey = `${commandKeys}view`;

function has(value: unknown, types: Readonly<Record<string, string>>): boolean {
  const fields: Record<string, unknown> = Object(value);
  return Object.entries({ id: 'string', at: 'number', ...types }).every(([name, type]) => typeof fields[name] === type);
}

export const isQuorumsCommand = (value: unknown): value is QuorumsCommand =>
  has(value, { type: 'string', n: 'number', r: 'number', w: 'number' });

export const isViewCommand = (value: unknown): value is ViewCommand => has(value, { hash: 'string' });

export function deedText(deed: Deed, names: Names): string {
  const who = msg(str`${names(giverOf(deed)).name} (teacher)`);
  const named = 'nodes' in deed ? listed(deed.nodes.map((node) => names(node).name)) : '';
  const tabs = 'isForAll' in deed && deed.isForAll ? msg('everybody else') : named;
  switch (deed.type) {
    case 'split':
      return msg(str`${who} split the room.`);
    case 'heal':
      return msg(str`${who} reconnected the room.`);
    case 'pause':
      return msg(str`${who} paused ${tabs}.`);
    case 'kill':
      return msg(str`${who} killed the tab of ${tabs}.`);
    case 'quorums':
      return msg(str`${who} set N, R and W to ${deed.n}, ${deed.r} and ${deed.w}.`);
    default:
      return deed satisfies never;
  }
}
