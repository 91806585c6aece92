/**
 * Lets a device notice that the keeper was restored from a backup, and so may lack writes that it had confirmed ([SYNC-12]).
 * A mere restart must not look like that. A *run* lasts from the opening of the keeper's disk to its closing, and has a random name. The keeper
 * stores that name as the run's last write. A device stores the name of the run that has confirmed its keys, and checks at the next contact that
 * the keeper still has it.
 *
 * The invariant: if a disk names a run, it has all that the keeper has confirmed in that run. A backup from before or during the run does not.
 * Each wake needs its own name, since a backup may be of any sleep. The keeper remembers only its latest runs. So it also keeps the last runs of
 * each peer, or many wakes would push out the run of an absent device.
 * Tests: tests/stores/sync/restored-keeper.test.ts.
 */
import type { Needs } from '../../capabilities/needs.ts';
import { keeperZone } from '../../dynamo/ring/kept.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { KeeperNote } from '../../notes/keeper-note.ts';
import { RUNS_MAX } from '../../notes/sync-note.ts';

/** Stands for any run of a keeper that names none, and for the runs that a stored note lacks. */
const UNNAMED = [''];

/** For how many peers the keeper remembers runs, and how many for each. One run is too few: a tab may close before it has saved the latest name. */
const REMEMBERED = { peers: 256, runs: 2 };

/** The keeper's side. In any other node, it does nothing. */
export class OwnRuns {
  readonly #env: Needs<'random'>;
  /** The latest first. */
  #ended: readonly string[] = [];
  #present: string | undefined;
  #peerRuns: NonNullable<KeeperNote['peerRuns']> = [];
  /** The peers that have heard of the present run, the latest last. */
  readonly #met = new Set<NodeId>();
  /** The peers that have got the ended runs. */
  readonly #told = new Set<NodeId>();

  constructor(env: Needs<'random'>) {
    this.#env = env;
  }

  get isRunning(): boolean {
    return this.#present !== undefined;
  }

  get hasEnded(): boolean {
    return !this.isRunning && this.#ended.length > 0;
  }

  opened(alive: KeeperNote | undefined): void {
    const { zone, options, random } = this.#env;
    if (zone !== keeperZone || options.syncedBy === undefined) return;
    this.#ended = alive?.runs?.slice(0, RUNS_MAX - 1) ?? [];
    this.#peerRuns = (alive?.runs && alive.peerRuns) ?? [];
    this.#present = random.name();
    this.#met.clear();
    this.#told.clear();
  }

  /** The node takes no further step. Returns whether it has to write its note. */
  end(): boolean {
    const run = this.#present;
    if (run === undefined) return false;
    const met = [...this.#met].map((peer) => [peer, [run, ...this.#runsOf(peer)].slice(0, REMEMBERED.runs)] as const);
    const absent = this.#peerRuns.filter(([peer]) => !this.#met.has(peer));
    this.#peerRuns = [...met.reverse(), ...absent].slice(0, REMEMBERED.peers);
    this.#ended = [run, ...this.#ended];
    this.#present = undefined;
    return true;
  }

  toStore(): Pick<KeeperNote, 'runs' | 'peerRuns'> {
    return this.#ended.length > 0 ? { runs: this.#ended, peerRuns: this.#peerRuns } : {};
  }

  #runsOf(peer: NodeId): readonly string[] {
    return this.#peerRuns.find(([node]) => node === peer)?.[1] ?? [];
  }

  /**
   * The ended runs to name to the peer, first those on which it most likely relies. A tab that takes over a closed one also relies on that tab's
   * run.
   */
  #endedFor(peer: NodeId): string[] {
    const ofOthers = this.#peerRuns.flatMap(([, runs]) => runs).slice(0, RUNS_MAX / 2);
    return [...new Set([...this.#runsOf(peer), ...ofOthers, ...this.#ended])].slice(0, RUNS_MAX - 1);
  }

  /**
   * The runs to name in a `status` to the peer. Only the first one has the ended runs. If it is lost, the device assumes a restored backup, and
   * asks about all its keys.
   */
  saysTo(peer: NodeId): Pick<MessageOf<'status'>, 'runs'> {
    if (this.#present === undefined) return {};
    const ended = this.#told.has(peer) ? [] : this.#endedFor(peer);
    this.#told.add(peer);
    this.#met.add(peer);
    for (const first of this.#met) if (this.#met.size > REMEMBERED.peers) this.#met.delete(first);
    return { runs: [this.#present, ...ended] };
  }

  /** The peer has gone, or may have missed any `status`. */
  lost(peer: NodeId): void {
    this.#told.delete(peer);
  }
}

/** A device's side: the runs in which the keeper has confirmed its synced keys. Other tabs of the device may have met other runs. */
export class TrustedRuns {
  #names: readonly string[] = [];
  /** By linked keeper, the runs that it has named, the present one first. */
  readonly #said = new Map<NodeId, readonly string[]>();

  get names(): readonly string[] {
    return this.#names;
  }

  reset(names: readonly string[] = UNNAMED): void {
    this.#names = names;
  }

  said(keeper: NodeId, runs: readonly string[] = UNNAMED): void {
    if (runs.length > 1 || this.#said.get(keeper)?.[0] !== runs[0]) this.#said.set(keeper, runs);
  }

  lost(peer: NodeId): void {
    this.#said.delete(peer);
  }

  /** Moves on to the keeper's present run, if it is linked. Returns false if the keeper may lack a write that it has confirmed. */
  follow(keeper: NodeId): boolean {
    const said = this.#said.get(keeper);
    if (said === undefined) return true;
    const hasAll = this.#names.every((run) => said.includes(run));
    this.#names = said.slice(0, 1);
    return hasAll;
  }

  /**
   * Another tab of this device relies on these runs. Returns whether their confirmations count here too. While the keeper is away they do, and the
   * next contact checks the runs.
   */
  adopt(keeper: NodeId, runs: readonly string[] = UNNAMED): boolean {
    const said = this.#said.get(keeper);
    if (said !== undefined) return runs.every((run) => said.includes(run));
    const names = [...new Set([...this.#names, ...runs])];
    if (names.length > RUNS_MAX) return false;
    this.#names = names;
    return true;
  }
}
