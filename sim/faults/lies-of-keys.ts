/** Lies about keys: versions, answers and votes. */

import { joinSeen, type Seen, seenOf } from '../../src/core/dynamo/version/seen.ts';
import { type KeyState, metadataOf, type Version } from '../../src/core/dynamo/version/state.ts';
import { compareDots, type Dot } from '../../src/core/ids.ts';
import { limits } from '../../src/core/limits.ts';
import type { Message, Told } from '../../src/core/message.ts';
import { has } from '../world/oracle.ts';
import { type Forger, isPrefixPage, type Lie } from './forger.ts';
import { withChangedState, withEverything, withNothing } from './lies-of-prefixes.ts';

/** A state that peers accept: each live version is there once, in order, and in `seen`. */
const sound = <T extends Told>(seen: Seen, versions: readonly T[]): KeyState<T> => {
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
  forger: Forger,
  message: Message,
  change: <T extends Told>(state: KeyState<T>) => KeyState<T | Version>,
): readonly Message[] {
  if (isPrefixPage(message)) return [withChangedState(forger, message, change)];
  if (message.type === 'store') return [{ ...message, ...change(message) }];
  const [key, state] = forger.state();
  return [message, storeOf(forger, key, change(state))];
}

export const storeOf = (
  forger: Forger,
  key: string,
  state: KeyState<Version>,
): Message & { readonly type: 'store' } => ({
  type: 'store',
  id: forger.question(),
  key,
  ...state,
  hintFor: [],
  reason: 'sync',
  strict: true,
});

/** A write in the name of another node: one that exists, the next one, or one that will never exist. */
const dots: Lie = (forger, message) => {
  const [writer, last] = forger.writer();
  const seq = forger.random.pick([last, last + 1, last + 1000, Number.MAX_SAFE_INTEGER]) ?? last;
  return told(forger, message, ({ seen, live }) => sound(seen, [forger.forge([writer, seq]), ...live]));
};

/** Claims to have seen more than there is. */
const contexts: Lie = (forger, message) =>
  told(forger, message, ({ seen, live }) => {
    const [writer, last] = forger.writer();
    const some: Seen = forger.random.chance(0.5) ? forger.all() : [[writer, 0, [1, last + forger.random.int(0, 3)]]];
    return sound(joinSeen(seen, some), live);
  });

/** Another value under an existing dot. */
const twins: Lie = (forger, message) =>
  told(forger, message, ({ seen, live }) => {
    const [first, ...others] = live;
    return first === undefined ? { seen, live } : sound(seen, [forger.forge(first.dot), ...others]);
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
    case 'page':
      return [{ ...message, states: [] }];
    case 'prefix-changed':
    case 'prefix-fetched':
      return [withNothing(message)];
    case 'store':
    case 'changed':
      return [];
    default:
      return [message];
  }
};

/** Claims to hold everything, and that all data of the others are obsolete. */
const everything: Lie = (forger, message) => {
  const partitions = Array.from({ length: 4096 }, (_, partition) => partition);
  switch (message.type) {
    case 'fetched':
    case 'changed':
      return [{ ...message, seen: joinSeen(message.seen, forger.all()) }];
    case 'compared':
      return [{ ...message, foreign: partitions }];
    case 'leaves':
      return [{ ...message, leaves: partitions.slice(0, 256).map((leaf) => [leaf, 'ff'] as const) }];
    case 'listed':
      return [{ ...message, more: true }];
    case 'prefix-changed':
    case 'prefix-fetched':
      return [withEverything(forger, message)];
    case 'want':
      return [message, ...message.keys.map(([key]) => storeOf(forger, key, { seen: forger.all(), live: [] }))];
    case 'status':
      return [{ ...message, extras: partitions, hints: partitions, uptime: limits.timeMax }];
    case 'compare':
      return [{ ...message, uptime: limits.timeMax }];
    default:
      return [message, { type: 'synced', partitions }];
  }
};

/** Answers falsely when other nodes ask about a third one. */
const votes: Lie = (forger, message) => {
  switch (message.type) {
    case 'probed':
      return [{ ...message, alive: !message.alive }];
    case 'absence-vote':
      return [{ ...message, agrees: !message.agrees }];
    default:
      return [message, { type: 'absence-vote', node: forger.honest(), agrees: true }];
  }
};

/** Names long values, and never sends one: see `LyingMember.hears`. */
const endless: Lie = (forger, message) => {
  const withNamed = ({ seen, live }: KeyState<Told>): KeyState<Told> => {
    const dot: Dot = ['yyyyyyyyyy', forger.random.int(1, 100)];
    return sound(seen, [{ ...metadataOf(forger.forge(dot)), size: limits.valueBytes }, ...live]);
  };
  if (isPrefixPage(message)) return [withChangedState(forger, message, withNamed)];
  if (message.type !== 'fetched' && message.type !== 'changed') return [message];
  return [{ ...message, ...withNamed(message) }];
};

export const liesOfKeys = { dots, contexts, twins, acks, nothing, everything, votes, endless };
