/** Follows what each writer had seen, and how each node changes its entries. The checks of the core's rules judge these changes. */

import type { PutRequest } from '../../src/core/client-requests.ts';
import { joinSeen, type Seen, without } from '../../src/core/dynamo/version/seen.ts';
import { type KeyState, nothing } from '../../src/core/dynamo/version/state.ts';
import { type Dot, dotName } from '../../src/core/ids.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Write } from '../../src/core/storage.ts';
import { covers } from '../world/oracle.ts';
import type { Log } from './log.ts';
import type { TappedNode, Wiretap } from './wiretap.ts';

export type KeyChange = Extract<Write, { kind: 'key' }> & { readonly node: TappedNode; readonly before: KeyState };

/** One run of a node. */
class Run {
  readonly puts = new Map<number, PutRequest>();
  /** The key of each read under way. */
  readonly reads = new Map<number, string>();
  readonly states = new Map<string, KeyState>();

  hear(input: Input): void {
    if (input.type === 'opened') this.states.clear();
    if (input.type === 'opened' || input.type === 'entries')
      for (const [key, entry] of input.type === 'opened' ? input.opened.entries : input.entries) this.#load(key, entry);
    if (input.type === 'read' && input.found.entry) this.#load(this.reads.get(input.id) ?? '', input.found.entry);
    if (input.type !== 'request') return;
    if (input.request.kind === 'put') this.puts.set(input.id, input.request);
  }

  #load(key: string, entry: KeyState): void {
    if (!this.states.has(key)) this.states.set(key, entry);
  }
}

export class KeyChanges {
  readonly listeners: ((change: KeyChange) => void)[] = [];
  readonly #runs = new WeakMap<TappedNode, Run>();
  /** By key and dot, the writes that a write has replaced, directly or through others. */
  readonly #pasts = new Map<string, Seen>();
  /** By key, the pasts of all writes, and of the deletes alone. */
  readonly #replaced = new Map<string, Seen>();
  readonly #deleted = new Map<string, Seen>();

  constructor({ listeners }: Wiretap) {
    listeners.push((node, input, ready) => this.#stepped(node, input, ready));
  }

  pastOf(key: string, dot: Dot): Seen {
    return this.#pasts.get(`${dotName(dot)} ${key}`) ?? [];
  }

  isReplaced(key: string, dot: Dot): boolean {
    return covers(this.#replaced.get(key) ?? [], dot);
  }

  isDeleted(key: string, dot: Dot): boolean {
    return covers(this.#deleted.get(key) ?? [], dot);
  }

  #stepped(node: TappedNode, input: Input, ready: Ready): void {
    const run = this.#runs.get(node) ?? new Run();
    this.#runs.set(node, run);
    run.hear(input);
    // The core has undone the refused write.
    if (input.type === 'write-failed') for (const key of run.states.keys()) run.states.set(key, node.core.state(key));
    for (const { id, key, withEntry } of ready.reads) if (withEntry) run.reads.set(id, key);
    for (const notice of ready.notices)
      if (notice.kind === 'named') this.#named(notice.dot, run.puts.get(notice.request));
    for (const { id } of ready.replies) run.puts.delete(id);
    for (const write of ready.writes?.writes ?? []) {
      if (write.kind !== 'key') continue;
      const before = run.states.get(write.key) ?? nothing;
      run.states.set(write.key, write.entry ?? nothing);
      for (const listener of this.listeners) listener({ ...write, node, before });
    }
  }

  #named(dot: Dot, put: PutRequest | undefined): void {
    if (put === undefined) return;
    const { key, context, deleted, siblings = [] } = put;
    const seen = context.live.reduce((all, read) => joinSeen(all, this.pastOf(key, read.dot)), context.seen);
    // The siblings of a copy do not replace each other.
    const copied = [...siblings.map((sibling) => sibling.dot), put.dot ?? dot];
    const past = without(
      seen,
      copied.filter((other) => dotName(other) !== dotName(dot)),
    );
    this.#pasts.set(`${dotName(dot)} ${key}`, past);
    for (const byKey of deleted ? [this.#replaced, this.#deleted] : [this.#replaced])
      byKey.set(key, joinSeen(byKey.get(key) ?? [], past));
  }
}

/** `last-value`: a node drops a key's last value only if a delete has seen it ([REAP-9]). */
export function checkLastValues(changes: KeyChanges, log: Log): void {
  changes.listeners.push(({ node, key, before, entry }) => {
    if (before.live.length === 0 || entry?.live.length !== 0) return;
    log.count('dropped last value checked');
    if (!before.live.some(({ dot }) => changes.isDeleted(key, dot)))
      log.report('last-value', `${node.name} drops the last value of ${key}, which no delete has seen`);
  });
}
