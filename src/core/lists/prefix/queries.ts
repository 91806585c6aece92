/**
 * Answers the queries by which the watcher of a prefix catches up with this node (comparison.ts): the checksums of ranges, the keys in ranges, or
 * single keys with their values. The answering node keeps no state between two queries.
 */

import type { Replica } from '../../dynamo/replica/replica.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import { type Dot, dotName } from '../../ids.ts';
import type { Limits } from '../../limits.ts';
import type { MessageOf, Told } from '../../message.ts';
import type { BucketRange, KeyQuestion, PrefixQuery } from '../../messages/prefix-messages.ts';
import type { Feed } from './feed.ts';
import { type Naming, Page } from './page.ts';
import { BUCKETS } from './ranges.ts';

type QueryAnswer = Pick<MessageOf<'prefix-fetched'>, 'checksums' | 'states' | 'next' | 'reaped'>;

interface Source {
  readonly feed: Feed;
  readonly limits: Limits;
  readonly replica: Pick<Replica<ReapedSet>, 'reaped'>;
  readonly naming: Naming;
  /** The room's time, in seconds. */
  readonly second: number;
}

export function answerQuery(source: Source, query: PrefixQuery, then: (answer: QueryAnswer) => void): void {
  const { feed, limits, replica } = source;
  if (query.kind === 'checksums') {
    const checksums = query.ranges.map((range) => feed.buckets.checksum([range], query.exact));
    return then({ checksums, states: [], next: 0 });
  }
  const page = new Page(feed, limits, source.naming);
  const next = query.kind === 'list' ? list(feed, page, query.ranges, query.brief) : lookUp(source, page, query.keys);
  const reaped = query.kind === 'list' && { reaped: replica.reaped.digest };
  page.read((states) => then({ checksums: [], states, next, ...reaped }));
}

/** Adds whole buckets until the page is full. Returns the first bucket that is left out. */
function list(feed: Feed, page: Page, ranges: readonly BucketRange[], brief: boolean): number {
  for (const bucket of feed.buckets.usedIn(ranges)) {
    if (page.isFull) return bucket;
    for (const key of feed.buckets.keysIn(bucket)) {
      if (brief) page.add(key, feed.state(key), []);
      else page.addShort(key);
    }
  }
  return BUCKETS;
}

/** Adds keys until the page is full. Returns how many are answered. */
function lookUp({ feed, replica, second }: Source, page: Page, questions: readonly KeyQuestion[]): number {
  for (const [at, [key, dots, wanted]] of questions.entries()) {
    if (page.isFull) return at;
    // The watcher's versions may be so old that only the reaped set knows what has replaced them ([PREFIX-5]).
    const suspects = dots.map((dot) => ({ dot }));
    const state = replica.reaped.applyTo(key, feed.state(key), suspects, second);
    page.add(key, state, versionsToSend(state.live, dots, wanted));
  }
  return questions.length;
}

/**
 * The versions whose values the watcher has asked for or, if none of them is live, those that it lacks. Requested versions go alone: another one
 * may be a version that the watcher knows to be replaced, whose value would take up the page each time.
 */
function versionsToSend(live: readonly Told[], dots: readonly Dot[], wanted: readonly Dot[]): readonly Told[] {
  const wantedNames = new Set(wanted.map(dotName));
  const atWatcher = new Set(dots.map(dotName));
  const found = live.filter(({ dot }) => wantedNames.has(dotName(dot)));
  return found.length > 0 ? found : live.filter(({ dot }) => !atWatcher.has(dotName(dot)));
}
