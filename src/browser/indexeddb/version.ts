/**
 * The version number of a node's database ([STO-4]). docs/design/code.md
 * says how to raise it. The invariant: databases with the same number hold the same shapes,
 * apart from optional fields and records that each build can do without.
 */

export const databaseVersion = 5;

/** By version, a hash of all stored shapes. `tests/repository/formats.test.ts` checks the last one against the code. */
export const databaseHashes: Readonly<Record<number, string>> = {
  2: 'f80082e618280f22',
  3: '83bcdc27e08167fd',
  4: '65823c01c535238b',
  5: 'b1b6c2fe0fa7324c',
};
