/**
 * The sync state is true ([SYNC-1], [SYNC-3], [SYNC-4]). The checker hears what nodes tell their clients, and looks at the disks.
 * - `says-synced`: a node calls a key synced only if a witness has committed each acknowledged write of its device that it has of the key.
 * - `stays-unsynced`: if a witness has had a key for a few quiet seconds, no node beside it calls the key unsynced.
 */

import type { ClientRequest } from '../../src/core/client-requests.ts';
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { covers, includes } from '../../src/core/dynamo/version/seen.ts';
import type { Dot } from '../../src/core/ids.ts';
import { SHORT_BYTES } from '../../src/core/message-contents.ts';
import type { SyncedBy } from '../../src/core/notes/sync-note.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { WriteBatch } from '../../src/core/storage.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Loss, Observer } from '../world/observer.ts';
import type { World } from '../world/world.ts';

/** In ms, from the last write, or the last arrival of a node, of inherited keys or of a long value. */
const quietMs = 6000;

interface Write {
  readonly dot: Dot;
  /** The node whose client has made the write, or its heir. */
  writer: Host;
  /** The nodes whose disks have had it. A disk that loses it later makes no earlier answer false. */
  readonly committedAt: Set<Host>;
  isAcknowledged: boolean;
}

/** What a running node has said. */
interface Said {
  readonly unsynced: Set<string>;
  readonly puts: Map<number, readonly [key: string, writes: readonly Write[]]>;
  by: SyncedBy;
  hasRead?: boolean;
}

export class UnsyncedChecker implements Observer {
  readonly #world: World;
  readonly #writes = new Map<string, Write[]>();
  readonly #said = new Map<Host, Said>();
  #changedAt = 0;

  constructor(world: World) {
    this.#world = world;
  }

  started(): void {
    this.#changedAt = this.#world.now;
  }

  stopped(host: Host): void {
    this.#said.delete(host);
  }

  /** A node that is put back to a backup gets its later writes from other nodes, as any writes of theirs. */
  losing(host: Host, before: boolean, loss: Loss): void {
    if (!before || loss === 'handed-over') return;
    for (const write of [...this.#writes.values()].flat())
      if (write.writer.zone === host.zone) write.isAcknowledged = false;
  }

  committed(host: Host, { writes }: WriteBatch): void {
    for (const stored of writes) {
      if (stored.kind !== 'key') continue;
      if (stored.entry?.live.some(({ size }) => size > SHORT_BYTES)) this.#changedAt = this.#world.now;
      for (const write of this.#writes.get(stored.key) ?? [])
        if (covers(stored.entry?.seen ?? [], write.dot)) write.committedAt.add(host);
    }
  }

  stepped(host: Host, input: Input, ready: Ready): void {
    if (host.zone === keeperZone) return;
    const said: Said = this.#said.get(host) ?? { unsynced: new Set(), puts: new Map(), by: 'devices' };
    this.#said.set(host, said);
    if (input.type === 'opened') said.by = input.opened.alive?.synced?.by ?? 'devices';
    if (input.type === 'request') this.#asked(host, input.request);
    const touched = this.#hear(host, said, ready);
    const note = ready.writes?.writes.findLast((write) => write.kind === 'alive')?.alive.synced;
    if (note !== undefined) said.by = note.by;
    // A node writes its note only when it has read all its entries.
    said.hasRead ||= note !== undefined;
    if (!said.hasRead) return;
    for (const key of note ? this.#writes.keys() : touched) this.#checkSynced(host, said, key);
    if (note !== undefined && this.#world.now - this.#changedAt >= quietMs) this.#checkUnsynced(host, said);
  }

  /** Returns the keys of which the step has said that they are synced, or written. */
  #hear(host: Host, said: Said, { notices, replies }: Ready): string[] {
    const touched: string[] = [];
    for (const notice of notices) {
      if (notice.kind === 'named') {
        const write = { dot: notice.dot, writer: host, committedAt: new Set<Host>(), isAcknowledged: false };
        this.#writes.set(notice.key, [...(this.#writes.get(notice.key) ?? []), write]);
        said.puts.set(notice.request, [notice.key, [...(said.puts.get(notice.request)?.[1] ?? []), write]]);
        this.#changedAt = this.#world.now;
      } else if (notice.kind === 'unsynced') {
        if (notice.isUnsynced) said.unsynced.add(notice.key);
        else if (said.unsynced.delete(notice.key)) touched.push(notice.key);
      }
    }
    for (const { id, reply } of replies) {
      const [key, writes = []] = said.puts.get(id) ?? [];
      if (key === undefined || reply.kind !== 'put') continue;
      for (const write of writes) write.isAcknowledged = reply.outcome.ok;
      touched.push(key);
    }
    return touched;
  }

  /** An heir cannot have asked a witness about a key in the step in which it gets that key. */
  #asked(heir: Host, request: ClientRequest): void {
    if (request.kind === 'inherit' || request.kind === 'inherited') this.#changedAt = this.#world.now;
    if (request.kind !== 'inherited') return;
    for (const write of [...this.#writes.values()].flat()) if (write.writer.id === request.node) write.writer = heir;
  }

  #checkSynced(host: Host, { unsynced, by }: Said, key: string): void {
    if (unsynced.has(key)) return;
    const { seen = [] } = host.core?.state(key) ?? {};
    for (const { dot, writer, committedAt, isAcknowledged } of this.#writes.get(key) ?? []) {
      // With a keeper, a write of another tab may come by way of another device, before that tab has told of it.
      const isOwn = by === 'devices' ? writer.zone === host.zone : writer === host;
      if (!isOwn || !isAcknowledged || !covers(seen, dot)) continue;
      const isWitness = (other: Host): boolean => (by === 'devices' ? other.zone !== host.zone : other.id === by);
      const hasReaped = (other: Host): boolean => isWitness(other) && other.disk.hasReaped(key, dot);
      if ([...committedAt].some(isWitness) || this.#world.hosts.some(hasReaped)) {
        this.#world.mark('synced write checked');
        continue;
      }
      const witness = by === 'devices' ? 'no other device has' : 'the keeper has not';
      this.#world.report(
        'says-synced',
        `${shortName(host.id)} calls ${key} synced, but ${witness} had ${dot.join(':')}`,
      );
    }
  }

  #checkUnsynced(host: Host, { unsynced, by }: Said): void {
    const isWitness = ({ zone }: Host): boolean => (by === 'devices' ? zone !== host.zone : zone === keeperZone);
    const witnesses = this.#world.live().filter(isWitness);
    if (witnesses.length > 0) this.#world.mark('unsynced keys compared with a witness');
    for (const key of unsynced) {
      const dots = (this.#writes.get(key) ?? []).map(({ dot }) => dot);
      const hasAll = ({ disk }: Host): boolean =>
        dots.every((dot) => disk.knows(key, dot)) &&
        includes(disk.entry(key)?.seen ?? [], host.core?.state(key).seen ?? []);
      const witness = witnesses.find(hasAll);
      if (witness === undefined) continue;
      this.#world.report(
        'stays-unsynced',
        `${shortName(host.id)} calls ${key} unsynced, but ${shortName(witness.id)} has it`,
      );
    }
  }
}
