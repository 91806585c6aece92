/**
 * Looks after the databases that a revocation has set aside ([SEC-22]). It gives the node the trusted part of each key (sifting.ts), and counts
 * the keys of which more is left. The user decides about those.
 *
 * The invariant: a database is deleted only when the node has committed its trusted part, and nothing else is left or the user has decided.
 */

import { wakingRetryDelay } from '../../core/basics/retry-policy.ts';
import { keepersOf } from '../../core/dynamo/ring/kept.ts';
import { type KeyState, lacks, merge, nothing } from '../../core/dynamo/version/state.ts';
import type { RingNode } from '../../core/node.ts';
import { mayLackOwnWrite } from '../../core/notes/sync-note.ts';
import type { StoredEntries } from '../../core/storage.ts';
import type { Driver } from '../../runtime/driver.ts';
import type { NodeData, SetAsideNodes } from '../../runtime/host.ts';
import { copyParts } from '../../runtime/inherit.ts';
import type { Decision } from '../internals.ts';
import { expectReply } from '../requests/answers.ts';
import { sifterOf } from './sifting.ts';

/** In ms. A node that has not caught up with the room by then sifts by what it knows. */
const catchUpMs = 5000;

interface Host {
  readonly driver: Driver;
  readonly node: RingNode;
  readonly nodes: SetAsideNodes;
  /** Takes over the profile's closed tabs, which include those of trusted secrets. */
  inheritAll(): Promise<void>;
  /** Gives the room the data keys of the databases ([SEAL-8]). */
  recordDataKeys(): Promise<void>;
  changed(): void;
}

export class SetAside {
  readonly #host: Host;
  /** The keys with a doubtful version. A database that could not be sifted counts as one. */
  count = 0;
  /** When to sift again after a failure, by the node's clock. */
  #againAt = Number.POSITIVE_INFINITY;
  #retries = 0;
  /** The databases and the reach at the last sifting. Another one can find more only if these change. */
  #siftedAt = '';
  #work: Promise<unknown> = Promise.resolve();
  #isLooking = false;
  /** It holds for the databases of frozen tabs too, which are deleted later. */
  readonly #decided = new Map<string, Decision>();

  constructor(host: Host) {
    this.#host = host;
  }

  get hasBranch(): boolean {
    return this.#host.nodes.hasBranch();
  }

  /** Runs when links change, and once a second. */
  look(): void {
    if (this.#isLooking) return;
    this.#isLooking = true;
    // A disk that refuses has its alarm, and the databases stay.
    void this.#inTurn(() => this.#look())
      .catch(() => undefined)
      .finally(() => {
        this.#isLooking = false;
      });
  }

  decide(decision: Decision): Promise<void> {
    return this.#inTurn(async () => {
      const databases = await this.#host.nodes.list();
      for (const { name } of databases) this.#decided.set(name, decision);
      await this.#siftAll(databases);
    });
  }

  async joinBranches(): Promise<void> {
    await this.#host.nodes.joinBranches();
    await this.#inTurn(() => this.#look());
    this.#host.changed();
  }

  #inTurn(task: () => Promise<void>): Promise<void> {
    const done = this.#work.then(task);
    this.#work = done.catch(() => undefined);
    return done;
  }

  async #look(): Promise<void> {
    const { driver, node, nodes, inheritAll } = this.#host;
    await nodes.afterLostWitnesses(async () => {
      await inheritAll();
      await driver.request({ kind: 'witnesses-lost' });
    });
    const databases = await nodes.list();
    if (databases.length === 0 && this.count === 0) return;
    // A database with nothing left waits only for its frozen tab to end.
    const awaited = this.count === 0 ? databases : databases.map(({ name }) => name);
    const situation = (): string => JSON.stringify([awaited, node.env.reach.reached()]);
    if (situation() === this.#siftedAt && driver.deadlines.now() < this.#againAt) return;
    await driver.until(() => node.syncView().freshness === 'current', catchUpMs);
    this.#siftedAt = situation();
    await this.#siftAll(databases);
  }

  async #siftAll(databases: readonly { readonly name: string }[]): Promise<void> {
    this.#againAt = this.#host.driver.deadlines.now() + wakingRetryDelay(this.#retries++);
    await this.#host.recordDataKeys();
    const room = databases.length === 0 ? { states: new Map(), lacksKeeper: false } : await this.#statesInRoom();
    const left = new Set<string>();
    const errors: unknown[] = [];
    for (const { name } of databases)
      await this.#host.nodes
        .drain(name, async (data) => {
          const keys = await this.#sift(data, room.states, this.#decided.get(name));
          for (const key of keys) left.add(key);
          // An own delete counts as trusted only when the room is known to have the deleted version.
          if (room.lacksKeeper && !this.#decided.has(name)) return false;
          return keys.length === 0;
        })
        .catch((error: unknown) => errors.push(error));
    this.count = left.size + errors.length;
    this.#host.changed();
    if (errors.length > 0) throw errors[0];
    this.#againAt = Number.POSITIVE_INFINITY;
    this.#retries = 0;
  }

  /** Resolves with the keys of which more is left. */
  async #sift(data: NodeData, room: ReadonlyMap<string, KeyState>, decision: Decision | undefined): Promise<string[]> {
    const { driver, node, nodes } = this.#host;
    const writers = nodes.writers();
    const isOfEarlierBuild = nodes.isOfEarlierBuild();
    const left: string[] = [];
    const choose = (entries: StoredEntries): StoredEntries => {
      const sift = sifterOf(entries, room, writers);
      return entries.flatMap(([key, entry]): StoredEntries => {
        // An earlier build has noted no writers, only the keys that this device has written last.
        const isOwn = isOfEarlierBuild && mayLackOwnWrite(entry, data.stored.alive?.synced);
        const { trusted, doubtful } = isOwn ? { trusted: entry, doubtful: nothing } : sift(key, entry);
        if (decision === undefined && doubtful.live.length > 0) left.push(key);
        const part = decision === 'bring' ? merge(trusted, doubtful) : trusted;
        return lacks(node.state(key), part) ? [[key, { ...entry, ...part }]] : [];
      });
    };
    await copyParts(data, choose, (request) => driver.request(request));
    return left;
  }

  /** The states of all keys at the nodes within reach. `lacksKeeper`: the room has a keeper, which has not answered in time. */
  async #statesInRoom(): Promise<{ states: Map<string, KeyState>; lacksKeeper: boolean }> {
    const keepers = keepersOf(this.#host.node.env.ring);
    let lacksKeeper = false;
    const states = new Map<string, KeyState>();
    for (let after: string | undefined = ''; after !== undefined;) {
      const reply = await this.#host.driver.request({ kind: 'keys', prefix: '', after });
      const { listed } = expectReply(reply, 'keys');
      lacksKeeper ||= keepers.length > 0 && !keepers.some((keeper) => listed.has(keeper));
      const pages = [...listed.values()];
      for (const entry of pages.flatMap(({ entries }) => entries))
        states.set(entry.key, merge<KeyState['live'][number]>(states.get(entry.key) ?? nothing, entry));
      [after] = pages.flatMap(({ entries, more }) => (more ? (entries.at(-1)?.key ?? []) : [])).sort();
    }
    return { states, lacksKeeper };
  }
}
