/** Bugs of the sync state. */
import type { Mutant } from './mutant.ts';

export const unsynced: readonly Mutant[] = [
  {
    name: 'everyday: a node that opens takes all its entries for synced',
    file: 'devices/unsynced/unsynced.ts',
    find: 'if (this.isUnsyncedOnDisk(entry)) this.#addEntry(key, entry);',
    replace: '',
    inHistories: {
      check: 'says-synced',
      story: '[SYNC-4] [SYNC-5] everyday: the edits of two offline tabs are unsynced until another device comes',
    },
  },
  {
    name: 'everyday: another tab of the device makes a write synced',
    file: 'devices/unsynced/devices.ts',
    find: 'return this.zoneOf(node) !== undefined && !this.isHere(node);',
    replace: 'return node !== this.#env.self;',
    test: 'sim/scenarios/unsynced.test.ts',
  },
  {
    name: 'everyday: a new keeper counts as having what the old one had',
    file: 'devices/unsynced/unsynced.ts',
    find: "if (before !== 'keeper')",
    replace: "if (before === 'devices')",
    inHistories: {
      check: 'says-synced',
      story: '[SYNC-6] everyday: a keeper that has lost its folder gets all keys again',
    },
  },
  {
    name: 'everyday: only an ack makes a write synced',
    file: 'devices/unsynced/confirmations.ts',
    find: 'of counts ? states : []',
    replace: 'of states.slice(0, 0)',
    test: 'sim/scenarios/unsynced.test.ts',
  },
];
