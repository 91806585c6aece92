/** Bugs that show in histories of the whole product. files.ts and pacing.ts have those for the other checks. */
import type { Mutant } from './mutant.ts';

export const histories: readonly Mutant[] = [
  {
    name: 'histories: a get leaves the keeper out',
    file: 'devices/kept/kept-answers.ts',
    find: 'keepersOf(ring).length === 0',
    replace: 'true',
    inHistories: { check: 'kept-unread', story: '[KEEP-14] phones that unlock together read the kept puts' },
  },
  {
    name: 'histories: retries wake the keeper twice a minute',
    file: 'basics/retry-policy.ts',
    find: 'retries < quickRetries',
    replace: 'true',
    inHistories: {
      check: 'stays-awake',
      story: '[RETRY-5] a room sleeps while a shown photo is missing, which shows when its phone returns',
    },
  },
  {
    name: 'histories: a keeper does not announce free space',
    file: 'dynamo/repair/free-space.ts',
    find: '!pacing.idle.isAsleep(peer)',
    replace: 'false',
    inHistories: {
      check: 'stays-unsynced',
      story: '[RETRY-2] [RETRY-5] a full room sleeps, and takes the refused keys when another device frees space',
    },
  },
  {
    name: 'histories: an heir drops the data of a closed tab',
    file: 'devices/absence/inheritance.ts',
    find: 'states.map(',
    replace: 'states.slice(0, 0).map(',
    inHistories: { check: 'lost' },
    seed: 6,
  },
  {
    name: 'histories: a document leaves out the first stored update',
    file: '../yjs/provider.ts',
    find: 'this.#incoming.take(news)',
    replace: 'this.#incoming.take({ ...news, added: news.added.slice(this.doc.isLoaded ? 0 : 1) })',
    inHistories: { check: 'shown-lost' },
  },
  {
    name: 'histories: a reader keeps no photo',
    file: 'capabilities/storing.ts',
    find: "options.join !== 'visit' && !leaves",
    replace: 'false',
    inHistories: {
      check: 'photo-stays-away',
      story: '[SYNC-17] the keeper gets from a reader what it has missed, though the author never returns',
    },
  },
  {
    name: 'histories: an edit reaches its own disk last',
    file: 'batching/commit-first.ts',
    find: 'if (env.holds.covers(key)) return true;',
    replace: 'if (env.holds.covers(key)) return false;',
    inHistories: {
      check: 'own-disk',
      story: '[PUT-18] [YJS-3] in a group, edits on a silent connection outlast a killed tab',
    },
  },
  {
    name: 'histories: an open document takes no further updates',
    file: '../yjs/provider.ts',
    find: 'if (this.#shared) this.#incoming.take(',
    replace: 'if (this.#shared && !this.doc.isLoaded) this.#incoming.take(',
    inHistories: { check: 'same-text' },
  },
];
