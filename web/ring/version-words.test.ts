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
  const writers = new Map([
    [own, 'self'],
    [before, 'self'],
    [heard, 'other'],
  ]);
  const model = {
    names: (id: string) => ({ name: `node ${id}` }),
    writerOf: (actor: string) => writers.get(actor),
  } as unknown as Parameters<typeof nameActors>[1];
  const held = heldVersions([replica]);
  const names = nameActors(held, model);
  expect(held.map((version) => versionName(version, names))).toEqual([
    'node self (1) #7',
    'node self (2) #8',
    'node other #9',
    'An earlier tab (1) #10',
    'An earlier tab (2) #11',
  ]);
});
