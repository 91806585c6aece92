/** The steps of a write in words. */
import { msg, str } from '@lit/localize';
import type { NodeId, TraceEvent } from '../../src/index.ts';
import type { Names } from '../words/animals.ts';
import { count, listed, shortened } from '../words/words.ts';
import { isAnswer, type SeenWrite } from './seen-writes.ts';

/** One event, or several copies that leave at once. */
export type Step = readonly [TraceEvent, ...TraceEvent[]];

export interface Surroundings {
  readonly names: Names;
  /** Whether this tab owns the key. */
  readonly isOwner: boolean;
}

/** The name of a mark: the write is on another node's disk. */
export const elsewhere = 'elsewhere';
/** The name of a mark: an owner that was absent has received its copy. */
export const delivered = 'delivered';

type Who = (node: NodeId) => string;

export function textOf(step: Step, write: SeenWrite, { names, isOwner }: Surroundings): string {
  const [event] = step;
  const who: Who = (node) => names(node).name;
  const { kind, name, from } = event;
  const key = shortened(write.key);
  if (kind === 'asked') return write.isDelete ? msg(str`This tab deletes ${key}`) : msg(str`This tab saves ${key}`);
  if (kind === 'answered') return outcomeOf(event, write, isOwner);
  if (kind === 'received') return receivedText(event, write, who);
  if (kind === 'sent') return sentText(step, who);
  if (name === delivered) return msg(str`${who(from)} is back and has it on disk`);
  const stored = name === elsewhere ? onDiskOf(who(from), write) : onOwnDisk(write);
  if (event.hintFor.length > 0) return msg(str`${stored}, as a hint for ${listed(event.hintFor.map(who))}`);
  return kind === 'committed' && isExtraCopy(event, write, isOwner) ? msg(str`${stored}, as an extra copy`) : stored;
}

const onOwnDisk = ({ isDelete }: SeenWrite): string =>
  isDelete ? msg('The delete is on the disk of this tab') : msg('It is on the disk of this tab');

const onDiskOf = (node: string, { isDelete }: SeenWrite): string =>
  isDelete ? msg(str`The delete is on the disk of ${node}`) : msg(str`It is on the disk of ${node}`);

/** Whether this tab's commit counts for no quorum. The owners may have changed since the write. */
const isExtraCopy = ({ from, hintFor }: TraceEvent, { events }: SeenWrite, isOwner: boolean): boolean =>
  !isOwner &&
  hintFor.length === 0 &&
  !events.some(({ kind, name, receipt }) => receipt?.acks.includes(from) || (kind === 'received' && name === 'store'));

function receivedText({ name, reason, from, via }: TraceEvent, { isDelete, writer }: SeenWrite, who: Who): string {
  const sender = through(who(from), via, who);
  if (name === 'stored') return msg(str`${sender} confirms it to this tab`);
  if (name === 'refused') return msg(str`${sender} refuses it`);
  if (reason === 'hint')
    return isDelete
      ? msg(str`${sender} hands over the delete that it held as a hint for this tab`)
      : msg(str`${sender} hands over the hint that it held for this tab`);
  if (from === writer) return isDelete ? msg(str`${sender} sends a delete`) : msg(str`${sender} sends a new version`);
  return isDelete ? msg(str`${sender} passes on a delete`) : msg(str`${sender} passes on a new version`);
}

function sentText(step: Step, who: Who): string {
  const [event] = step;
  const to = receiversOf(step, who);
  if (!isAnswer(event))
    return event.reason === 'hint' ? msg(str`This tab hands the hint over to ${to}`) : msg(str`Sent to ${to}`);
  return event.name === 'stored'
    ? msg(str`This tab confirms it to ${to}`)
    : msg(str`This tab refuses the copy from ${to}`);
}

const through = (name: string, via: NodeId | undefined, who: Who): string =>
  via === undefined ? name : msg(str`${name} (through ${who(via)})`);

/** "Otter 47 and Fox 12 (hint for Lynx 3)" */
const receiversOf = (step: Step, who: Who): string =>
  listed(
    step.map(({ to, via, hintFor }) =>
      through(hintFor.length > 0 ? msg(str`${who(to)} (hint for ${listed(hintFor.map(who))})`) : who(to), via, who),
    ),
    6,
  );

const failures: Readonly<Record<string, () => string>> = {
  quorum: () => msg('Failed: too few tabs have confirmed it. Those that have it keep it.'),
  unknown: () => msg('Failed: no tab has confirmed it, but a tab may have it'),
  siblings: () => msg('Failed: the key has too many versions'),
  storage: () => msg('Failed: no disk could store it'),
  closed: () => msg('Failed: this tab is closing or leaving the ring'),
};

function outcomeOf({ seq, receipt, error = '' }: TraceEvent, write: SeenWrite, isOwner: boolean): string {
  if (!receipt) return failures[error]?.() ?? msg('Failed');
  const isConfirmation = (event: TraceEvent): boolean =>
    event.kind === 'committed'
      ? !isExtraCopy(event, write, isOwner)
      : event.kind === 'received' && event.name === 'stored';
  // The receipt names the acks that have met the quorum. More can come while it waits for this tab's disk.
  const confirmed = write.events.filter((event) => event.seq < seq && isConfirmation(event)).map(({ from }) => from);
  const copies = count(new Set([...receipt.acks, ...confirmed]).size, 'copy');
  if (receipt.quorum === 'under')
    return write.isDelete
      ? msg(str`Done, but W was missed: only ${copies} deleted`)
      : msg(str`Done, but W was missed: only ${copies} saved`);
  return write.isDelete ? msg(str`Done: ${copies} deleted`) : msg(str`Done: ${copies} saved`);
}
