/**
 * `keep()`: asks the signaling server for a kept node, and waits until that node has the room ([KEEP-4]).
 *
 *   the server accepts ─► its node is a member within reach ─► page by page, all nodes list their keys, until the keeper lacks none
 *
 * The invariant: the call resolves only on what the keeper itself has listed as being on its disk.
 */
import type { KeepOptions, NodeView } from '../../api/api.ts';
import { checkNames, describeValue, optionOf } from '../../api/options.ts';
import type { KeeperAnswer, TransportPort } from '../../api/ports.ts';
import { abortable } from '../../async/abortable.ts';
import { backoff } from '../../core/basics/backoff.ts';
import type { KeysOutcome } from '../../core/client-requests.ts';
import { keeperZone } from '../../core/dynamo/ring/kept.ts';
import { type KeyState, lacks, merge, nothing } from '../../core/dynamo/version/state.ts';
import { withLastWriters } from '../../core/dynamo/version/writer-limit.ts';
import type { NodeId } from '../../core/ids.ts';
import { limits } from '../../core/limits.ts';
import type { MessageOf } from '../../core/message.ts';
import type { Driver } from '../../runtime/driver.ts';
import { expectReply } from '../requests/answers.ts';
import { checkSignal } from '../validation.ts';
import { keepError, noLink, noProgress, notRotated, refusalError } from './keeper-errors.ts';

/** In ms. */
const wait = {
  /** For the signaling server, and before a rotation for the keeper. */
  server: 10_000,
  /** For a link to the keeper, or for the next key to arrive there. */
  progress: 30_000,
  /** Between two looks. */
  look: { least: 25, most: 1000 },
  /** While keys are missing, the server is asked again at this interval, since it may know why. */
  ask: 2000,
  /** For the held prefixes to become equal, after which their keys cost nothing in a list ([KEY-9]). */
  holds: 2000,
};

const tokenLength = 256;

export const isToken = (given: unknown): given is string => typeof given === 'string' && given.length <= tokenLength;

export interface KeepHost {
  readonly driver: Driver;
  readonly transport: TransportPort;
  view(): NodeView;
  isCatchingUp(): boolean;
  /** Takes over the data of this profile's closed tabs, which no other node may have ([ID-8]). */
  inheritAll(): Promise<void>;
}

export async function keepRoom(host: KeepHost, options: KeepOptions): Promise<void> {
  checkNames('keep: options', options, ['token', 'signal']);
  const token = optionOf(options, 'token');
  const signal = optionOf(options, 'signal');
  checkSignal(signal);
  if (token !== undefined && !isToken(token))
    throw new TypeError(`keep: token must be a string from your backend, not ${describeValue(token)}`);
  // A token often comes as the body of a response, with a line break.
  await new Keeping(host, token?.trim(), signal).run();
}

/**
 * Only linked nodes learn a new secret, and a keeper that missed it would stay behind with the room's data ([KEEP-9]). Rejects
 * with a KeepError if the room has a keeper that does not come within reach.
 */
export async function meetKeeper(host: KeepHost): Promise<void> {
  const { deadlines } = host.driver;
  const until = deadlines.now() + wait.server;
  for (;;) {
    const state = host.transport.keeper?.()?.state ?? 'none';
    const keepers = keepersIn(host.view());
    const isKept = state === 'kept' || (state === 'unknown' && keepers.length > 0);
    if (!isKept || keepers.some(({ status }) => status === 'up')) return;
    if (deadlines.now() >= until) throw notRotated();
    await pause(host.driver, wait.look.least, undefined);
  }
}

/** The ring knows no zone of a node that is out. */
export const keepersIn = ({ members }: NodeView): NodeView['members'] =>
  members.filter(({ zone }) => zone === keeperZone);

let pauses = 0;

function pause({ deadlines, closed }: Driver, ms: number, signal: AbortSignal | undefined): Promise<void> {
  const name = `keep ${pauses++}`;
  const over = new Promise<void>((resolve) => deadlines.set(name, deadlines.now() + ms, resolve));
  return abortable(over, signal, closed).finally(() => deadlines.clear(name));
}

/** One call of `keep()`. */
class Keeping {
  readonly #host: KeepHost;
  readonly #token: string | undefined;
  readonly #signal: AbortSignal | undefined;
  #askedAt = 0;
  #progressAt = 0;
  /** The keeper's refusals before this call say nothing: the room may have shrunk since. */
  #overflowsBefore = 0;

  constructor(host: KeepHost, token: string | undefined, signal: AbortSignal | undefined) {
    this.#host = host;
    this.#token = token;
    this.#signal = signal;
  }

  get #now(): number {
    return this.#host.driver.deadlines.now();
  }

  async run(): Promise<void> {
    this.#overflowsBefore = (await this.#ask()).overflows ?? 0;
    await abortable(this.#host.inheritAll(), this.#signal, this.#host.driver.closed);
    for (let after: string | undefined = ''; after !== undefined;) after = await this.#awaitPage(after);
  }

  /** Rejects if the server refuses, or does not answer. */
  async #ask(): Promise<KeeperAnswer> {
    const { driver, transport } = this.#host;
    const until = this.#now + wait.server;
    for (;;) {
      driver.closed.throwIfAborted();
      this.#signal?.throwIfAborted();
      const keeper = transport.keeper?.();
      if (keeper === undefined || keeper.state === 'none') throw keepError('no-keeper');
      const answer = await abortable(keeper.ask(this.#token), this.#signal, driver.closed);
      this.#askedAt = this.#now;
      if (answer?.refusal !== undefined) throw refusalError(answer.refusal);
      if (answer !== undefined) return answer;
      if (this.#now >= until) throw keepError('unreachable');
      await pause(driver, wait.look.least, this.#signal);
    }
  }

  async #checkLimit(isStuck: boolean): Promise<void> {
    const { overflows = 0 } = await this.#ask();
    // A keeper that wakes counts from 0. One that stays full gets no retries, so its count stands still ([RETRY-1]).
    if (overflows > 0 && (overflows !== this.#overflowsBefore || isStuck)) throw keepError('too-large');
  }

  /** Waits until the keeper has the next keys. Returns the last of them; undefined if no more follow. */
  async #awaitPage(after: string): Promise<string | undefined> {
    const page = new AwaitedPage();
    this.#progressAt = this.#now;
    for (let looks = 0; ;) {
      const keeper = keepersIn(this.#host.view()).find(({ status }) => status === 'up');
      if (keeper !== undefined) {
        const before = page.missing;
        page.update(keeper.id, await this.#list(after));
        if (page.missing === 0) return page.last;
        if (page.missing < before) this.#progressAt = this.#now;
        looks++;
      }
      const isStuck = this.#now - this.#progressAt >= wait.progress;
      if (isStuck || this.#now - this.#askedAt >= wait.ask) await this.#checkLimit(isStuck && keeper !== undefined);
      if (isStuck) throw keeper === undefined ? noLink() : noProgress();
      await pause(this.#host.driver, backoff(wait.look, looks), this.#signal);
    }
  }

  async #list(after: string): Promise<KeysOutcome['listed']> {
    const until = this.#now + wait.holds;
    while (after === '' && this.#host.isCatchingUp() && this.#now < until)
      await pause(this.#host.driver, wait.look.least, this.#signal);
    const reply = await this.#host.driver.request({ kind: 'keys', prefix: '', after }, this.#signal);
    return expectReply(reply, 'keys').listed;
  }
}

/** The keys of one page that the keeper still lacks. Writes after the first listing are not waited for, so that a busy room gets done. */
class AwaitedPage {
  /** How many keys and partitions the keeper lacks. */
  missing = Number.POSITIVE_INFINITY;
  /** The last key of the page; undefined if no node has listed more. */
  last: string | undefined;
  #wanted: Map<string, KeyState> | undefined;

  update(keeper: NodeId, listed: KeysOutcome['listed']): void {
    const kept = listed.get(keeper);
    if (kept === undefined) return;
    const pages = [...listed.values()];
    for (const { entries, more } of pages) {
      const end = more ? entries.at(-1)?.key : undefined;
      if (end !== undefined && (this.last === undefined || end < this.last)) this.last = end;
    }
    const inRoom = mergedStates(pages);
    const onDisk = new Map(kept.entries.filter(({ stored }) => stored).map((entry) => [entry.key, entry]));
    this.#wanted ??= new Map(inRoom);
    for (const [key, wanted] of this.#wanted) {
      const own: KeyState = onDisk.get(key) ?? nothing;
      // The room may have forgotten an old deletion since the first listing ([DEL-2], [VER-5]).
      const isMissing =
        lacks(own, wanted) && lacks(own, withLastWriters(inRoom.get(key) ?? nothing, limits.writersMax));
      if (!isMissing || (this.last !== undefined && key > this.last)) this.#wanted.delete(key);
    }
    // Until the keeper has compared a partition, it does not vouch for it ([KEEP-3]).
    const isElsewhere = (partition: number): boolean => pages.some(({ partial = [] }) => !partial.includes(partition));
    this.missing = this.#wanted.size + (kept.partial ?? []).filter(isElsewhere).length;
  }
}

function mergedStates(pages: readonly MessageOf<'listed'>[]): Map<string, KeyState> {
  const states = new Map<string, KeyState>();
  for (const entry of pages.flatMap(({ entries }) => entries))
    states.set(entry.key, merge<KeyState['live'][number]>(states.get(entry.key) ?? nothing, entry));
  return states;
}
