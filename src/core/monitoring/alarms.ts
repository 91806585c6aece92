/**
 * Tells users of problems that a node cannot solve by itself, such as too many siblings, undeliverable hints, or no reachable peer. This file
 * lists the codes of all alarms, and turns the conditions that the core observes into messages, each with a cause and a next step.
 */
import type { NodeId } from '../ids.ts';

/** The subject of an alarm. */
export type AlarmCode =
  // Keys and the ring.
  | 'siblings'
  | 'clock-size'
  | 'history-long'
  | 'hints-old'
  | 'leave-waits'
  | 'isolated'
  | 'late-return'
  | 'unreadable'
  // Its disk.
  | 'storage-full'
  | 'storage-nearfull'
  | 'storage-evictable'
  | 'storage-cleared'
  | 'storage-failed'
  | 'storage-lost'
  | 'records-lost'
  | 'history-mended'
  // Other tabs, the signaling server and the network.
  | 'other-version'
  | 'history-unsound'
  | 'message-unsent'
  | 'signaling'
  | 'keeper'
  | 'no-links'
  | 'no-web-locks'
  | 'link-replaced'
  // Slow requests, and a node that stands still or has stopped.
  | 'slow'
  | 'paused'
  | 'taken'
  | 'erased'
  | 'crashed';

/** A problem that the store reports, with its cause and a next step. */
export interface Alarm {
  readonly code: AlarmCode;
  readonly message: string;
  /** Node time in ms at which it began. */
  readonly since: number;
}

/** The facts from which the core derives its alarms. */
export interface Condition {
  /** Keys with many siblings, or many writers at once, and how many. */
  readonly oversized: Readonly<Record<'siblings' | 'writers', ReadonlyMap<string, number>>>;
  /** Whether no other node has been reachable for `suspectAfter`, though the ring has other members. */
  readonly isAlone: boolean;
  /** Whether this node is leaving the ring, and still has data to hand over. */
  readonly isLeaving: boolean;
  /** The absent members without which it cannot leave ([XFER-3]). */
  readonly leaveWaitsFor: readonly NodeId[];
  /** Whether this node had no contact with other members for longer than entries remember deletions ([DEL-7]). */
  readonly isLate: boolean;
  /** A history that fills up because it cannot be folded, and the members whose history differs ([RING-7]). */
  readonly unfolded:
    | { readonly length: number; readonly most: number; readonly waitsFor: readonly NodeId[] }
    | undefined;
  /** Old hints that no node can take over, and their owners. */
  readonly stranded: { readonly count: number; readonly owners: ReadonlySet<NodeId> };
}

export class Alarms {
  #raised: readonly Alarm[] = [];

  get raised(): readonly Alarm[] {
    return this.#raised;
  }

  update(now: number, condition: Condition): void {
    this.#raised = messages(condition).map(({ code, message }) => {
      const since = this.#raised.find((alarm) => alarm.code === code)?.since ?? now;
      return { code, message, since };
    });
  }
}

type Message = Omit<Alarm, 'since'>;

const messages = (condition: Condition): Message[] => [...ofKeys(condition), ...ofRing(condition)];

function ofKeys({ oversized }: Condition): Message[] {
  const found: Message[] = [];
  const [siblings] = oversized.siblings;
  if (siblings) {
    const [key, count] = siblings;
    const message = `Key ${JSON.stringify(key)} has ${count} siblings: read it, merge them, and put with the context.`;
    found.push({ code: 'siblings', message });
  }
  const [writers] = oversized.writers;
  if (writers) {
    const [key, count] = writers;
    const message =
      `Key ${JSON.stringify(key)} is written by ${count} tabs, so each of its contexts lists them all: ` +
      'spread the writes over several keys.';
    found.push({ code: 'clock-size', message });
  }
  return found;
}

function ofRing({ isAlone, isLeaving, leaveWaitsFor, isLate, stranded, unfolded }: Condition): Message[] {
  const found: Message[] = [];
  if (unfolded) {
    const { length, most, waitsFor } = unfolded;
    const message =
      `This room has recorded ${length} membership changes, of at most ${most}. They cannot be compacted ` +
      `until these members agree (${waitsFor.join(', ')}): reload those nodes’ tabs, or remove the nodes. ` +
      'When the record is full, no new tab becomes a member.';
    found.push({ code: 'history-long', message });
  }
  if (stranded.count > 0) {
    const message =
      `This node holds ${stranded.count} writes for nodes that have been away for a long time (${[...stranded.owners].join(', ')}), ` +
      'and too few other owners are reachable: open those nodes’ tabs, or remove the nodes that are gone for good.';
    found.push({ code: 'hints-old', message });
  }
  if (isAlone) {
    const then = isLeaving
      ? 'this node will leave the ring once other nodes are reachable and have its data.'
      : 'writes are kept here and handed over when other nodes are reachable.';
    found.push({ code: 'isolated', message: `No other node can be reached: ${then}` });
  }
  if (leaveWaitsFor.length > 0) {
    const message =
      `This node will leave the ring once enough other nodes have its data, but some are away (${leaveWaitsFor.join(', ')}): ` +
      'open those nodes’ tabs, or remove the nodes that are gone for good.';
    found.push({ code: 'leave-waits', message });
  }
  if (isLate) {
    const message =
      'This tab had no contact with other members for a very long time. Its changes are kept, and old deletions still apply ' +
      'unless the room has lost its record of them. If a deleted value reappears, delete it again.';
    found.push({ code: 'late-return', message });
  }
  return found;
}
