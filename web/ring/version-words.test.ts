import { expect, test } from 'vitest';
import type { ReplicaState } from '../../src/index.ts';
import { heldVersions } from './held-versions.ts';
import { nameActors, versionName } from './version-words.ts';

test('a writer has the name of its node if that is known, with a number if the node has several actors', () => {
  const own = 'aaaaaaaaaa';
  const before = 'aaaaaaaaab';
  const heard = 'bbbbbbbbbb';
  const unknown = 'cccccccccc';
  const another = 'dddddddddd';
  const versions = [own, before, heard, unknown, another].map((actor, at) => {
    return { dot: `${actor}:${at + 7}`, context: '', seen: {}, apart: [], deleted: false, bytes: 1 };
  });
  const replica: ReplicaState = { node: 'x', role: 'primary', reachable: true, versions, hintFor: [] };
  const session = {
    view: { self: { id: 'self', actor: own } },
    names: (id: string) => ({ name: `node ${id}` }),
    eventLog: {
      writers: new Map([
        [before, 'self'],
        [heard, 'other'],
      ]),
    },
  } as unknown as Parameters<typeof nameActors>[1];
  const held = heldVersions([replica]);
  const names = nameActors(held, session);
  expect(held.map((version) => versionName(version, names))).toEqual([
    'node self (1) #7',
    'node self (2) #8',
    'node other #9',
    'Unknown tab 1 #10',
    'Unknown tab 2 #11',
  ]);
});
