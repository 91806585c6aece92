/** Bugs of prefix watches ([PREFIX-1] to [PREFIX-7]), and of the merging of items ([COLL-5] to [COLL-7]). */
import type { Change, Mutant, Needs } from './mutant.ts';

const needs: Needs = {
  nodes: 4,
  events: 3000,
  faults: ['halves', 'reload'],
  plan: { hasCollections: true, workloads: [], diskLatency: 40, faultEvery: 1500 },
};

/** The checkers of runs with collections find these. */
const ofWatches: readonly Change[] = [
  {
    name: 'prefix: a source tells what is not on its disk',
    file: 'lists/prefix/replica-feeds.ts',
    find: 'this.#replica.storedEntry(key) ?? nothing',
    replace: 'this.#replica.state(key)',
  },
  {
    name: 'prefix: the last source to speak is right',
    file: 'lists/prefix/shown-keys.ts',
    find: 'merge(this.#withoutOutnumbered(own, told.seen), told)',
    replace: 'told',
  },
  {
    name: 'prefix: a state is shown before its values have come',
    file: 'lists/prefix/shown-keys.ts',
    find: '!live.every(hasValue)',
    replace: 'false',
  },
  {
    name: 'prefix: a watch is live before it has compared',
    file: 'lists/prefix/prefix-watch.ts',
    find: 'hasCompared && isComplete(env, sources)',
    replace: 'true',
  },
  {
    name: 'prefix: a checksum ignores which versions a key has',
    file: 'lists/prefix/buckets.ts',
    find: 'hashesOf(key, state)',
    replace: 'hashesOf(key, { seen: [], live: state.live.map(() => ({ dot: [key, 1] })) })',
  },
];

/** Few runs of the simulator reach these. */
const ofSources: readonly Change[] = [
  {
    name: 'prefix: hints from before the watch are not listed',
    file: 'lists/prefix/source.ts',
    find: 'outside(this.covered)',
    replace: '[]',
  },
  {
    name: 'prefix: an unconfirmed page is not repeated',
    file: 'lists/prefix/subscriptions.ts',
    find: 'else this.#repeat(subscriber);',
    replace: '',
  },
  {
    name: 'prefix: a forgotten delete does not reach an old copy',
    file: 'lists/prefix/prefix-watch.ts',
    find: '!covers(theirs.seen, dot)',
    replace: 'false',
  },
  {
    name: 'prefix: a source whose answer was overtaken is not asked again',
    file: 'lists/prefix/key-questions.ts',
    find: 'wanted.length === 0 || hasProgress',
    replace: 'wanted.length === 0',
  },
  {
    name: 'prefix: a delete that no disk has hides a value for ever',
    file: 'lists/prefix/prefix-watch.ts',
    find: 'source.examined?.isLasting',
    replace: 'false',
  },
];

const ofHolds: readonly Change[] = [
  {
    name: 'prefix: a holder takes reaped records before it has caught up',
    file: 'forgetting/reaped-anti-entropy.ts',
    find: 'records.length > 0 && (isCatchingUp() || watches.isCheckingHolder(from))',
    replace: 'false',
  },
  {
    name: 'prefix: a holder takes reaped records from a holder without asking for its checksum',
    file: 'forgetting/reaped-anti-entropy.ts',
    find: 'isFirstRequest && differ.length > 0',
    replace: 'false',
  },
  {
    name: 'prefix: a holder asks about each key that a new member lacks',
    file: 'lists/hold/hold.ts',
    find: "digest === '' || digest === this.#parts.replica.reaped.digest",
    replace: 'false',
  },
  {
    name: 'prefix: a holder refills a new owner key by key',
    file: 'lists/prefix/prefix-watch.ts',
    find: 'this.#env.placement.owns(partition) && source.isFilling(partition)',
    replace: 'false',
  },
  {
    name: 'hold: a held key counts for R',
    file: 'dynamo/replica/replica-answers.ts',
    find: 'isIncomplete || isNoOwner',
    replace: 'isIncomplete',
  },
  {
    name: 'hold: a delivered hint leaves its holder',
    file: 'dynamo/repair/hints.ts',
    find: 'drop(key, this.#env.copies.staysHere(key))',
    replace: 'drop(key)',
  },
  {
    name: 'hold: owners are not refilled',
    file: 'lists/prefix/prefix-watch.ts',
    find: 'if (isLacking)',
    replace: 'if (false)',
  },
  {
    name: 'hold: holders pass no deletion on',
    file: 'lists/prefix/prefix-watch.ts',
    find: "this.#sink.kind === 'replica' && hasExact",
    replace: 'false',
  },
  {
    name: 'hold: a restart ends it',
    file: 'lists/hold/lasting-prefixes.ts',
    find: 'note?.holds ?? []',
    replace: '[]',
  },
  {
    name: 'hold: a refused state is not shown',
    file: 'lists/hold/hold.ts',
    find: 'write === undefined || !this.isViewed',
    replace: 'true',
  },
  {
    name: 'hold: each holder pushes each write',
    file: 'lists/prefix/subscriptions.ts',
    find: 'isOwn || !this.#env.holds.covers(topic.prefix)',
    replace: 'true',
  },
];

/** The simulator imports the model itself, so these are planted in a test that runs it. */
const ofItems: readonly Change[] = [
  {
    name: 'collection: a put merges only the first sibling',
    file: '../collection/item/item-format.ts',
    find: 'items.length > 1 ? mergeItems(items) : items[0]',
    replace: 'items[0]',
  },
  {
    name: 'collection: a write that a sibling has not seen counts as replaced',
    file: '../collection/item/item.ts',
    find: 'hasReplaced(side.item, entry.stamp, side.writtenAt)',
    replace: 'true',
  },
  {
    name: 'collection: each state of a share is counted',
    file: '../collection/item/share.ts',
    find: 'const name = stampText(each.first);',
    replace: 'const name = stampText(each.first) + each.time;',
  },
];

const ofLaws: readonly Mutant[] = [
  {
    name: 'collection: a seed wins against a tombstone',
    file: '../collection/item/item-format.ts',
    find: 'item.isEdited ? item : undefined',
    replace: 'item',
    test: 'src/collection/requests/seeds.test.ts',
  },
  {
    name: 'collection: a removal takes an addition that it has not seen',
    file: '../collection/item/field.ts',
    find: "kind === 'append' || !present.has(checksum)",
    replace:
      "!field.entries.some((each) => each.kind === 'removal' && each.checksum === checksum) && !present.has(checksum)",
    test: 'src/collection/item/item.sets.test.ts',
  },
  {
    name: 'collection: an undo wins against a concurrent edit',
    file: '../collection/editing/apply-edit.ts',
    find: "? 'default' : 'yielding', value, author)",
    replace: "? 'default' : 'edit', value, author)",
    test: 'src/collection/editing/undo.test.ts',
  },
  {
    name: 'collection: a write drops the conflicts that nobody has read',
    file: '../collection/editing/apply-edit.ts',
    find: 'losers.filter(isUnread)',
    replace: '[]',
    test: 'src/collection/collection.reference.test.ts',
  },
  {
    name: 'collection: the defaults of a later start stay',
    file: '../collection/item/item.ts',
    find: '!isSameStart(item.start, start)',
    replace: 'false',
    test: 'src/collection/requests/seeds.test.ts',
  },
];

export const collections: readonly Mutant[] = [
  ...ofWatches.map((change) => ({ ...change, needs })),
  ...ofSources.map((change) => ({ ...change, test: 'sim/scenarios/prefix-watch.test.ts' })),
  ...ofHolds.map((change) => ({ ...change, test: 'sim/scenarios/holds.test.ts' })),
  ...ofLaws,
  ...ofItems.map((change) => ({ ...change, test: 'sim/run/collections.test.ts' })),
];
