/** Lies about keys: versions, answers and votes. */
import { compareDots, type Dot } from '../../src/core/ids.ts';
import { limits } from '../../src/core/limits.ts';
import type { Message } from '../../src/core/message.ts';
import { joinSeen, type Seen, seenOf } from '../../src/core/version/seen.ts';
import type { KeyState, Version } from '../../src/core/version/state.ts';
import { has } from '../world/oracle.ts';
import type { Lie, Teller } from './teller.ts';

/** A state that peers accept: each live version is there once, in order, and in `seen`. */
const sound = (seen: Seen, versions: readonly Version[]): KeyState<Version> => {
  const live = versions
    .filter(({ dot }, at) => !has(versions.slice(0, at), dot))
    .toSorted((a, b) => compareDots(a.dot, b.dot));
  return {
    seen: joinSeen(
      seen,
      seenOf(
        live.map(({ dot }) => dot),
        0,
      ),
    ),
    live,
  };
};

/** Changes the state in the message, or adds a message with a changed state. */
function told(
  teller: Teller,
  message: Message,
  change: (state: KeyState<Version>) => KeyState<Version>,
): readonly Message[] {
  if (message.type === 'store') return [{ ...message, ...change(message) }];
  const [key, state] = teller.state();
  return [message, storeOf(teller, key, change(state))];
}

export const storeOf = (
  teller: Teller,
  key: string,
  state: KeyState<Version>,
): Message & { readonly type: 'store' } => ({
  type: 'store', id: teller.question(), key, ...state, hintFor: [], reason: 'sync', strict: true,
});

/** A write in the name of another node: one that exists, the next one, or one that will never exist. */
const dots: Lie = (teller, message) => {
  const [writer, last] = teller.writer();
  const seq = teller.random.pick([last, last + 1, last + 1000, Number.MAX_SAFE_INTEGER]) ?? last;
  return told(teller, message, ({ seen, live }) => sound(seen, [teller.forge([writer, seq]), ...live]));
};

/** Claims to have seen more than there is. */
const contexts: Lie = (teller, message) =>
  told(teller, message, ({ seen, live }) => {
    const [writer, last] = teller.writer();
    const some: Seen = teller.random.chance(0.5) ? teller.all() : [[writer, 0, [1, last + teller.random.int(0, 3)]]];
    return sound(joinSeen(seen, some), live);
  });

/** Another value under an existing dot. */
const twins: Lie = (teller, message) =>
  told(teller, message, ({ seen, live }) => {
    const [first, ...others] = live;
    return first === undefined ? { seen, live } : sound(seen, [teller.forge(first.dot), ...others]);
  });

/** Claims to have stored what it refused. `LyingMember.hears` does most of this. */
const acks: Lie = (_, message) =>
  message.type === 'refused' ? [{ type: 'stored', id: message.id, strict: true }] : [message];

/** Claims to hold nothing, and that there is no difference. */
const nothing: Lie = (_, message) => {
  switch (message.type) {
    case 'fetched':
      return [{ type: 'fetched', id: message.id, seen: [], live: [], settled: true }];
    case 'loaded':
      return [{ ...message, seen: [], live: [] }];
    case 'compared':
      return [{ ...message, differ: [], foreign: [] }];
    case 'leaves':
      return [{ ...message, leaves: [] }];
    case 'listed':
      return [{ ...message, entries: [], more: false }];
    case 'store':
    case 'changed':
      return [];
    default:
      return [message];
  }
};

/** Claims to hold everything, and that all data of the others are obsolete. */
const everything: Lie = (teller, message) => {
  const partitions = Array.from({ length: 4096 }, (_, partition) => partition);
  switch (message.type) {
    case 'fetched':
    case 'changed':
      return [{ ...message, seen: joinSeen(message.seen, teller.all()) }];
    case 'compared':
      return [{ ...message, foreign: partitions }];
    case 'leaves':
      return [{ ...message, leaves: partitions.slice(0, 256).map((leaf) => [leaf, 'ff'] as const) }];
    case 'listed':
      return [{ ...message, more: true }];
    case 'want':
      return [message, ...message.keys.map(([key]) => storeOf(teller, key, { seen: teller.all(), live: [] }))];
    case 'status':
      return [{ ...message, extras: partitions, hints: partitions, uptime: limits.timeMax }];
    case 'compare':
      return [{ ...message, uptime: limits.timeMax }];
    default:
      return [message, { type: 'synced', partitions }];
  }
};

/** Answers falsely when other nodes ask about a third one. */
const votes: Lie = (teller, message) => {
  switch (message.type) {
    case 'probed':
      return [{ ...message, alive: !message.alive }];
    case 'absence-vote':
      return [{ ...message, agrees: !message.agrees }];
    default:
      return [message, { type: 'absence-vote', node: teller.honest(), agrees: true }];
  }
};

/** Names long values, and never sends one: see `LyingMember.hears`. */
const endless: Lie = (teller, message) => {
  if (message.type !== 'fetched' && message.type !== 'changed') return [message];
  const dot: Dot = ['yyyyyyyyyy', teller.random.int(1, 100)];
  const { seen, live } = sound(message.seen, [teller.forge(dot)]);
  const others = message.live.filter((version) => !has(live, version.dot));
  const [forged] = live;
  if (forged === undefined) return [message];
  const { value: _, ...named } = forged;
  const all = [...others, { ...named, size: limits.valueBytes }].toSorted((a, b) => compareDots(a.dot, b.dot));
  return [{ ...message, seen, live: all }];
};

export const liesOfKeys = { dots, contexts, twins, acks, nothing, everything, votes, endless };
