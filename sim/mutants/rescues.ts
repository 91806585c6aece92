/** Bugs in revoking and restoring. A story's own assertion fails as the check `error`. */
import type { Mutant } from './mutant.ts';

const restored = '[SEC-25] [SEC-26] a restored keeper is one room again, without the lost phone';

export const rescues: readonly Mutant[] = [
  {
    name: 'rescues: a keeper keeps what it has got under a revoked secret',
    file: '../sqlite/arrivals.ts',
    find: '(entry.changed ?? 0) < until',
    replace: 'true',
    inHistories: { check: 'lost', story: restored },
  },
  {
    name: 'rescues: no device repeats a revocation',
    file: '../room/revocation/secret-at-keeper.ts',
    find: '!isAnswered && hasSpace',
    replace: 'false',
    inHistories: { check: 'error', story: restored },
  },
  {
    name: 'rescues: a device trusts what the lost phone has given it',
    file: '../browser/identity/lineage.ts',
    find: '!isRevokedIn(lineage, record.lineage)',
    replace: 'true',
    inHistories: {
      check: 'lost',
      story: '[SEC-22] [SEC-29] after a contact with the lost phone, only own writes come unasked',
    },
  },
  {
    name: 'rescues: a database that is set aside is deleted unasked',
    file: '../store/device/set-aside.ts',
    find: 'keys.length === 0',
    replace: 'true',
    inHistories: { check: 'lost', story: '[SEC-22] data that is set aside comes along when the user agrees' },
  },
  {
    name: 'rescues: in a history, a device takes all versions for its own',
    file: '../store/device/sifting.ts',
    find: 'own.has(dot[0]) && !mayBuildOnForeign',
    replace: 'true',
    seed: 3036,
    inHistories: { check: 'let-in', rescues: true },
  },
  {
    name: 'rescues: in a history, tabs meet whatever their secret is',
    file: '../network/secret-transport.ts',
    find: 'keysOf(secret, app, room)',
    replace: "keysOf('', app, room)",
    seed: 3036,
    inHistories: { check: 'let-in', rescues: true },
  },
  {
    name: 'rescues: a revocation tells the new secret to linked tabs',
    file: '../room/revocation/revoking-transport.ts',
    find: 'this.current.announceRevocation((peer) => voucherOf(key, peer))',
    replace: 'this.current.announceSecret(secret)',
    inHistories: {
      check: 'not-outside',
      story: '[SEC-21] a lost phone that is linked during the revocation stays outside',
    },
  },
  {
    name: 'rescues: in a history, a revocation waits for a keeper that the server lacks',
    file: '../room/revocation/secret-at-keeper.ts',
    find: "keeper === undefined || keeper.state === 'none') return 'taken'",
    replace: "keeper === undefined || keeper.state === 'none') return undefined",
    seed: 3036,
    inHistories: { check: 'stays-unrevoked', rescues: true },
  },
  {
    name: 'rescues: in a history, an unused photo is freed at once',
    file: '../files/unused.ts',
    find: 'chosen.has(file.id)',
    replace: 'true',
    seed: 2034,
    inHistories: { check: 'freed-early', rescues: true },
  },
  {
    name: 'rescues: in a history, the keeper takes no snapshot before a restore',
    file: '../keeper/room-snapshots.ts',
    find: 'if (question.restores)',
    replace: 'if (false)',
    inHistories: { check: 'undo', story: '[DAY-1] a member undoes a restore that closely follows an edit' },
  },
  {
    name: 'rescues: in a history, a restored backup replaces the room on the keeper',
    file: '../keeper/node/sqlite/sqlite-merge.ts',
    find: 'const source of sources',
    replace: 'const source of sources.slice(-1)',
    seed: 71000,
    inHistories: { check: 'any-order', rescues: true },
  },
  {
    name: 'rescues: in a history, the operator overwrites a backup that has unseen writes',
    file: '../keeper/sqlite/replicas.ts',
    find: 'const [theirs, own] =',
    replace: 'if (copy) return false; const [theirs, own] =',
    seed: 7,
    inHistories: { check: 'only-adds', rescues: true },
  },
];
