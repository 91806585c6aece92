/** Bugs in files and shared text. */
import type { Mutant } from './mutant.ts';

export const files: readonly Mutant[] = [
  {
    name: 'files and text: each witness confirms its part of a file',
    file: 'unsynced/unsynced-files.ts',
    find: '[...keys.values()].every((nodes) => nodes.has(witness)) ? [...keys.keys()] : []',
    replace: '[key]',
    test: 'src/files/slow-lines.test.ts',
  },
  {
    name: 'files and text: a chunk does not count as unsynced',
    file: 'unsynced/unsynced.ts',
    find: "origin.way === 'client' || (",
    replace: "(origin.way === 'client' && key.startsWith(allRecords)) || (",
    test: 'src/files/everyday.test.ts',
  },
  {
    name: 'files and text: an upload does not go on',
    file: 'unsynced/confirmations.ts',
    find: 'if (!devices.isHere(from)) this.#sendFiles(from, asking);',
    replace: '',
    test: 'src/files/everyday.test.ts',
  },
  {
    name: 'files and text: a reader does not store its chunks',
    file: 'compose.ts',
    find: "options.join !== 'visit' && !env.leaves",
    replace: 'false',
    test: 'src/files/slow-lines.test.ts',
  },
  {
    name: 'files and text: compaction keeps only the last update',
    file: '../yjs/compaction.ts',
    find: 'excerpt && contains(extent, extentOf(excerpt)) ? excerpt : merged(slot.updates)',
    replace: 'merged(slot.updates.slice(-1))',
    test: 'src/yjs/compaction.property.test.ts',
  },
];
