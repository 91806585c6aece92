/** Lies of a source to the watchers of a prefix. Each is the counterpart of the lie with the same name in lies-of-keys.ts. */

import { joinSeen } from '../../src/core/dynamo/version/seen.ts';
import { BUCKETS } from '../../src/core/lists/prefix/ranges.ts';
import type { KeyedState, SourceSummary } from '../../src/core/messages/prefix-messages.ts';
import type { Forger, PrefixPage } from './forger.ts';

/** Changes one state of the page. An empty page gets the state of a key that the liar has told before. */
export function withChangedState(
  forger: Forger,
  page: PrefixPage,
  change: (state: KeyedState) => Omit<KeyedState, 'key'>,
): PrefixPage {
  const state = forger.random.pick(page.states) ?? forger.watchedState();
  if (state === undefined) return page;
  const others = page.states.filter((other) => other !== state);
  return { ...page, states: [...others, { ...change(state), key: state.key }] };
}

/** Claims to have no key of the prefix, and to lack nothing. */
export function withNothing(page: PrefixPage): PrefixPage {
  if (page.type === 'prefix-fetched')
    return { ...page, checksums: page.checksums.map(() => 0), states: [], next: BUCKETS };
  return { ...page, states: [], ...(page.summary && { summary: asComplete(page.summary, 0) }) };
}

/** Claims that all versions of the others are obsolete, that each range differs, and that more is to come. */
export function withEverything(forger: Forger, page: PrefixPage): PrefixPage {
  const states = page.states.map((state) => ({ ...state, seen: joinSeen(state.seen, forger.all()) }));
  const checksum = (): number => forger.random.int(1, 1_000_000);
  if (page.type === 'prefix-fetched') return { ...page, checksums: page.checksums.map(checksum), states, next: 0 };
  return { ...page, states, ...(page.summary && { summary: asComplete(page.summary, checksum()) }) };
}

const asComplete = ({ completeness }: SourceSummary, checksum: number): SourceSummary => ({
  checksum,
  completeness:
    completeness.kind === 'replica' ? { ...completeness, partial: [] } : { kind: 'gateway', status: 'live' },
});
