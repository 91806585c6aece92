/**
 * All keys of a room ([KEY-3]), page by page: each node within reach lists its next keys, and the lists are
 * merged. The invariant: the keys come in order, so that each comes once, whatever moves, comes or goes meanwhile.
 * Encrypted names have another order, so a room that hides names lists all pages before it yields the first key.
 */

import type { KeyListing, KeysOptions } from '../../api/request-options.ts';
import { isHidden } from '../../api/room-keys.ts';
import type { ClientRequest, KeysOutcome } from '../../core/client-requests.ts';
import { type KeyState, merge, nothing } from '../../core/dynamo/version/state.ts';
import type { NodeId } from '../../core/ids.ts';
import { plainNames } from '../../room/sealed/names.ts';
import type { Given } from '../call-options.ts';
import { checkKey } from '../validation.ts';

export type KeysRequest = Extract<ClientRequest, { kind: 'keys' }>;

/** Throws KeyError for a prefix that no key can have. `ask` gets stored names, and the application's prefix. */
export function keysOf(
  ask: (request: KeysRequest, prefix: string) => Promise<KeysOutcome>,
  { prefix = '', deleted = false }: Partial<Given<KeysOptions>>,
  showsHidden = false,
  names = plainNames,
): KeyListing {
  // Typing may leave half a character at the end, which is no text. The keys are asked for by the rest.
  const whole = typeof prefix === 'string' ? prefix.replace(/[\uD800-\uDBFF]$/, '') : prefix;
  if (whole !== '') checkKey(whole);
  const isListed = (key: string): boolean => key.startsWith(prefix) && (showsHidden || !isHidden(key, prefix));
  let total = 0;
  let unreached = new Set<NodeId>();
  let coverage = 1;
  async function* keys(): AsyncGenerator<string, undefined> {
    total = 0;
    unreached = new Set();
    coverage = 1;
    let found = 0;
    const unsorted: string[][] = [];
    for (let after: string | undefined = ''; after !== undefined;) {
      const outcome = await ask({ kind: 'keys', prefix: names.storedPrefix(whole), after }, whole);
      const { states, last, left } = pageOf(outcome.listed, after);
      for (const node of outcome.unreached) unreached.add(node);
      coverage = Math.min(coverage, outcome.coverage);
      const wanted = states
        .flatMap(([stored, { live }]) => ((deleted || live.length > 0) && names.plain(stored)) || [])
        .filter(isListed);
      found += wanted.length;
      total = found + left;
      if (names.hides(whole)) unsorted.push(wanted);
      else yield* wanted;
      after = last;
    }
    yield* unsorted.flat().sort();
  }
  return {
    [Symbol.asyncIterator]: keys,
    get total() {
      return total;
    },
    get unreached() {
      return [...unreached];
    },
    get coverage() {
      return coverage;
    },
  };
}

/** Merges the lists, up to the first key after which a node has more. `left`: about how many keys follow. */
function pageOf(
  listed: KeysOutcome['listed'],
  after: string,
): { states: [string, KeyState][]; last: string | undefined; left: number } {
  const pages = [...listed.values()];
  const ends = pages.flatMap(({ entries, more }) => (more ? entries.slice(-1).map(({ key }) => key) : []));
  // A node that says that there is more, and gets no further, is ignored.
  const [last] = ends.filter((key) => key > after).sort();
  const states = new Map<string, KeyState>();
  let copies = 0;
  for (const entry of pages.flatMap(({ entries }) => entries)) {
    if (entry.key <= after || (last !== undefined && entry.key > last)) continue;
    states.set(entry.key, merge<KeyState['live'][number]>(states.get(entry.key) ?? nothing, entry));
    copies += 1;
  }
  const inOrder = [...states].sort(([one], [other]) => (one < other ? -1 : 1));
  // The keys that follow are taken to have as many copies as these.
  const copiesLeft = pages.reduce((sum, { entries, left = 0 }) => sum + entries.length + left, 0) - copies;
  const left = last === undefined ? 0 : Math.round((copiesLeft * states.size) / Math.max(1, copies));
  return { states: inOrder, last, left };
}
