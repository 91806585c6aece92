/**
 * A prefix watch as an iterator. The invariants: a slow reader gets the latest state of each key that has changed since it last
 * read. The iterator ends with the first of its signals, and then no watcher is left at the node.
 */

import { KeyError, OverloadedError } from '../../api/errors.ts';
import { describeValue, isObject } from '../../api/options.ts';
import type { PrefixChanges, WatchPrefixOptions } from '../../api/prefix-changes.ts';
import type { Context } from '../../api/request-options.ts';
import type { ClientReply, KnownKey, PrefixRefusal } from '../../core/client-requests.ts';
import { limits } from '../../core/limits.ts';
import type { Driver } from '../../runtime/driver.ts';
import type { Given } from '../call-options.ts';
import { Latest, type Signals } from '../latest.ts';
import { expectReply, seenIn } from '../requests/answers.ts';
import { checkKey } from '../validation.ts';
import { PrefixResults, type ResultParts } from './prefix-results.ts';

type KnownEntry = readonly [key: string, context: Context];

export interface PrefixSource<T> extends ResultParts<T> {
  readonly driver: Pick<Driver, 'watchPrefix' | 'deadlines'>;
}

/** The contexts of `known` that are decoded in one task ([OVR-5]). */
const contextsAtOnce = 200;

/** Counts the watches, each of which has its own deadline. */
let watches = 0;

const refusals: Readonly<Record<PrefixRefusal, string>> = {
  watches: `${limits.prefixWatches} prefixes are being watched: end some of these watches, or watch a shorter prefix that covers several`,
  inner: `${limits.innerWatches} documents, or watches with \`within\`, are open: close some of them`,
  size: `the prefixes that this store watches have more than ${limits.prefixKeys} keys or ${limits.prefixBytes} bytes together: watch longer prefixes, or read with keys() and getMany()`,
  peer: 'another tab of the room serves too many prefixes, keys or bytes to its watchers: watch fewer prefixes in this room, or prefixes with less data',
};

interface CheckedWatch {
  readonly prefix: string;
  readonly entries: readonly KnownEntry[];
  readonly hold: boolean;
  readonly within: string | undefined;
}

export function checkedWatch(prefix: string, { known, hold = false, within }: Given<WatchPrefixOptions>): CheckedWatch {
  if (prefix !== '') checkKey(prefix);
  if (typeof hold !== 'boolean') throw new TypeError(`hold must be true or false, not ${describeValue(hold)}`);
  if (hold && known !== undefined)
    throw new TypeError('known cannot be combined with hold, since the node has the keys itself: leave known out');
  if (within !== undefined && !(hold && typeof within === 'string' && within !== prefix && prefix.startsWith(within)))
    throw new TypeError(
      `within needs hold, and must be a shorter prefix of the watched one, not ${describeValue(within)}`,
    );
  if (within) checkKey(within);
  return { prefix, entries: knownOf(prefix, known), hold, within };
}

/** Copies `known`: the caller may change it while the watch begins. */
function knownOf(prefix: string, known: WatchPrefixOptions['known'] = []): KnownEntry[] {
  if (!isObject(known) || !(Symbol.iterator in known))
    throw new TypeError(`known must be a list or a Map of keys and contexts, not ${describeValue(known)}`);
  const entries: KnownEntry[] = [];
  for (const entry of known) {
    if (!Array.isArray(entry) || typeof entry[1] !== 'string')
      throw new TypeError(`an entry of known must be a key and its context, not ${describeValue(entry)}`);
    const [key, context] = entry;
    checkKey(key);
    if (!key.startsWith(prefix))
      throw new KeyError(
        `known contains ${JSON.stringify(key)}, which does not begin with ${JSON.stringify(prefix)}: leave it out`,
      );
    if (entries.push([key, context]) > limits.prefixKeys) throw new OverloadedError(refusals.size);
  }
  return entries;
}

export function watchPrefix<T>(
  source: PrefixSource<T>,
  { prefix, entries, hold, within }: CheckedWatch,
  signals: Signals,
): AsyncIterator<PrefixChanges<T>> {
  const { driver } = source;
  const deadline = `known keys ${watches++}`;
  let unwatch = (): void => driver.deadlines.clear(deadline);
  const latest = new Latest<PrefixChanges<T>>(() => {
    unwatch();
    results.endPreview();
  });
  const results: PrefixResults<T> = new PrefixResults(prefix, source, latest);

  const show = (reply: ClientReply): void => {
    if (reply.kind === 'prefix-refused') throw new OverloadedError(refusals[reply.why]);
    results.replied(expectReply(reply, 'prefix'));
  };
  const orEnd = (work: () => void): void => {
    try {
      work();
    } catch (error) {
      latest.end({ error });
    }
  };
  const known: KnownKey[] = [];
  const begin = (): void => {
    const next = entries.slice(known.length, known.length + contextsAtOnce);
    for (const [key, context] of next) known.push([key, seenIn(context, key)]);
    if (known.length < entries.length) driver.deadlines.set(deadline, driver.deadlines.now(), () => orEnd(begin));
    else
      unwatch = driver.watchPrefix(
        { prefix, known: known.splice(0), hold, within },
        (reply) => orEnd(() => show(reply)),
        results,
      );
  };
  orEnd(begin);
  latest.endWith(signals);
  return latest;
}
