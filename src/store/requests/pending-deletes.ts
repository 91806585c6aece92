/**
 * A delete may take effect long after its call: it reads the key first, or waits for earlier calls. Later writes of the key do not wait for
 * it, so it may find them. This file takes the later writes out of the delete's context.
 *
 * The invariant: neither a delete nor a call before it replaces a write that this store was asked for after the delete.
 */

import { covers, type Seen, without } from '../../core/dynamo/version/seen.ts';
import { type KeyContext, versionAt } from '../../core/dynamo/version/state.ts';
import type { Dot } from '../../core/ids.ts';
import type { Call } from './call.ts';

export interface NamedWrite {
  readonly call: number;
  readonly dot: Dot;
  readonly deleted: boolean;
  /** The writes that it replaces. */
  readonly replaces: Seen;
}

interface PendingDelete {
  readonly call: Call;
  /** The versions of the key that the store had seen when the delete was called. */
  readonly known: KeyContext;
}

interface OpenKey {
  /** In call order. */
  deletes: PendingDelete[];
  /** The writes that were called after the first of these deletes. */
  writes: NamedWrite[];
}

export class PendingDeletes {
  readonly #keys = new Map<string, OpenKey>();
  readonly #seen: (key: string) => KeyContext;

  constructor(seen: (key: string) => KeyContext) {
    this.#seen = seen;
  }

  has(key: string): boolean {
    return this.#keys.has(key);
  }

  begin(call: Call): void {
    const open = this.#keys.get(call.key) ?? { deletes: [], writes: [] };
    const at = open.deletes.findLastIndex((other) => other.call.number <= call.number) + 1;
    open.deletes.splice(at, 0, { call, known: this.#seen(call.key) });
    this.#keys.set(call.key, open);
  }

  end(call: Call): void {
    const open = this.#keys.get(call.key);
    if (open === undefined) return;
    open.deletes = open.deletes.filter((pending) => pending.call !== call);
    const [first] = open.deletes;
    if (first === undefined) this.#keys.delete(call.key);
    else open.writes = open.writes.filter((write) => write.call > first.call.number);
  }

  /** The node has given a write its dot. No read can find the write before that. */
  named(key: string, write: NamedWrite): void {
    const open = this.#keys.get(key);
    if (open?.deletes.some(({ call }) => call.number < write.call)) open.writes.push(write);
  }

  /** The part of a context that a call may replace. */
  replaceable(key: string, call: number, context: KeyContext): KeyContext {
    const open = this.#keys.get(key);
    const pending = open?.deletes.find((each) => each.call.number >= call);
    const later = pending ? (open?.writes.filter((write) => write.call > pending.call.number) ?? []) : [];
    if (pending === undefined || later.length === 0) return context;
    // Another tab has replaced a later write, so any version that is new to the delete may have that write's data.
    const isBuiltOn = later.some(
      ({ dot, deleted }) =>
        !deleted && isObsoleteIn(context, dot) && !later.some(({ replaces }) => covers(replaces, dot)),
    );
    if (isBuiltOn) return pending.known;
    const dots = later.map(({ dot }) => dot);
    const seen = without(context.seen, dots);
    return { seen, live: context.live.filter(({ dot }) => covers(seen, dot)) };
  }
}

const isObsoleteIn = ({ seen, live }: KeyContext, dot: Dot): boolean =>
  covers(seen, dot) && versionAt(live, dot) === undefined;
