/** Bugs in files and shared text. */
import type { Mutant } from './mutant.ts';

const interruptedUpload = '[BLOB-11] the next visit ends an upload to the keeper';

export const files: readonly Mutant[] = [
  {
    name: 'files and text: each witness confirms its part of a file',
    file: 'devices/unsynced/unsynced-files.ts',
    find: '[...keys.values()].every((nodes) => nodes.has(witness)) ? [...keys.keys()] : []',
    replace: '[key]',
    test: 'tests/stores/files/slow-connections.test.ts',
  },
  {
    name: 'files and text: a chunk does not count as unsynced',
    file: 'devices/unsynced/unsynced.ts',
    find: "origin.way === 'client' || (",
    replace: "(origin.way === 'client' && key.startsWith(allRecords)) || (",
    inHistories: { check: 'says-synced', story: interruptedUpload },
  },
  {
    name: 'files and text: an upload does not go on',
    file: 'devices/unsynced/confirmations.ts',
    find: 'if (!devices.isHere(from)) this.#sendFiles(from, asking);',
    replace: '',
    inHistories: { check: 'stays-unsynced', story: interruptedUpload },
  },
  {
    name: 'files and text: a reader does not store its chunks',
    file: 'capabilities/storing.ts',
    find: "options.join !== 'visit' && !leaves",
    replace: 'false',
    test: 'tests/stores/files/slow-connections.test.ts',
  },
  {
    name: 'files and text: compaction keeps only the last update',
    file: '../yjs/compaction.ts',
    find: 'excerpt && contains(extent, extentOf(excerpt)) ? excerpt : merged(slot.updates)',
    replace: 'merged(slot.updates.slice(-1))',
    test: 'src/yjs/compaction.property.test.ts',
  },
  {
    name: 'own disk: a held put waits for the owners',
    file: 'batching/commit-first.ts',
    find: 'if (env.holds.covers(key)) return true;',
    replace: 'if (env.holds.covers(key)) return false;',
    test: 'tests/stores/files/own-disk.test.ts',
  },
  {
    name: 'own disk: an edit waits for the last receipt',
    file: '../collection/editing/model.ts',
    find: 'const flights = unsavedOf(editing);',
    replace: 'const { flights } = editing;',
    test: 'tests/stores/files/own-disk.test.ts',
  },
  {
    name: 'own disk: each quick edit takes bandwidth',
    file: 'batching/commit-first.ts',
    find: 'hasRoom(open) || put.isRefused',
    replace: 'true',
    test: 'sim/scenarios/window.test.ts',
  },
  {
    name: 'second hand: a reload forgets what the keeper may lack',
    file: 'devices/unsynced/second-hand.ts',
    find: 'alive.secondHand ?? [allChunks]',
    replace: '[]',
    test: 'tests/stores/files/second-hand.test.ts',
  },
  {
    name: 'second hand: a visitor in a crowd relies on its resting holds',
    file: 'devices/unsynced/second-hand.ts',
    find: '!isChunk(prefix) && !crowd.isVisitor &&',
    replace: '!isChunk(prefix) &&',
    test: 'sim/scenarios/unsynced.test.ts',
  },
];
