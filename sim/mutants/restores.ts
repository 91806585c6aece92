/** Bugs in a member's restore of a backup. */
import type { Mutant } from './mutant.ts';

const bug = (check: string, seed: number, name: string, file: string, find: string, replace: string): Mutant => ({
  name: `restores: ${name}`,
  file,
  find,
  replace,
  seed,
  inHistories: { check, rescues: true },
});

export const restores: readonly Mutant[] = [
  bug('invented', 2, 'later text stays beside the old', '../yjs/revert.ts', '!wanted.has(each)', 'false'),
  bug(
    'invented',
    6,
    'two restores both keep their text',
    '../yjs/restores/rivals.ts',
    '!hasSeen(winner, client)',
    'false',
  ),
  bug(
    'invented',
    2,
    'a correction joins the old word without a notice',
    '../yjs/restores/conflicts.ts',
    'missed.length === 0',
    'true',
  ),
  bug(
    'invented',
    3,
    'later fields stay',
    '../backup/restore/items.ts',
    '[name, fieldOf(fields, name)]',
    '[name, fieldOf(fields, name) ?? fieldOf(before, name)]',
  ),
  {
    name: 'restores: each restore keeps its own chunks',
    file: '../files/surplus-chunks.ts',
    find: 'others.length === 0',
    replace: 'true',
    test: 'src/backup/restore/restore-room.test.ts',
  },
  bug('unchosen', 2, 'the choice is ignored', '../backup/restore/run.ts', 'chosen && !chosen.has(key)', 'false'),
  bug('unchosen', 2, 'changes are never kept', '../backup/restore/run.ts', '&& !keepChanges', ''),
  bug('unchosen', 1, 'a card brings no photo', '../backup/restore/references.ts', 'this.#files.get(end)', 'undefined'),
];
