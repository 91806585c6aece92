import { expect, test } from 'vitest';
import { CutCheck } from './cut-check.ts';
import { Sides } from './sides.ts';

const sides = (...groups: string[]) => new Sides([...groups.map((group) => [...group]), ['keeper']]);

function checkOf(first: Sides, ...later: Sides[]) {
  const check = new CutCheck(first);
  check.begin();
  const cut = (next: Sides): void => {
    check.add(next);
    check.begin(next);
  };
  for (const next of later) cut(next);
  return {
    cut,
    heal: (ended: Sides) => check.end(ended),
    write: (node: string, key: string) => check.take({ kind: 'wrote', node, key, dot: key }),
    store: (node: string, key: string) => check.take({ kind: 'stored', node, key, dot: key }),
    send: (peer: string, node: string, key: string) => check.take({ kind: 'received', node, peer, key, dot: key }),
    leaks: () => check.verdict(String).leaks,
  };
}

test('a version may cross a bridge, but not skip it, and not go beyond its ends', () => {
  const { write, store, send, leaks } = checkOf(sides('ab', 'bc', 'd'));
  for (const key of ['over', 'past', 'beyond']) write('a', key);
  send('b', 'c', 'over');
  store('c', 'over');
  send('a', 'c', 'past');
  store('d', 'beyond');
  expect(leaks()).toEqual(['"past": written in a, found in c', '"beyond": written in a, found in d']);
});

test('a one-way cut allows the other direction', () => {
  const { write, store, leaks } = checkOf(new Sides([['a'], ['b', 'keeper']], true));
  write('a', 'there');
  write('b', 'back');
  store('b', 'there');
  store('a', 'back');
  expect(leaks()).toEqual(['"there": written in a, found in b']);
});

test('a second cut can close the bridge of the first', () => {
  const { write, store, leaks } = checkOf(sides('ab', 'bc'), sides('ab', 'ac'));
  write('a', 'tea');
  store('c', 'tea');
  expect(leaks()).toEqual(['"tea": written in a, found in c']);
});

test('a tab that changes sides takes along only what it could have had', () => {
  const first = sides('ab', 'c');
  const { cut, heal, write, store, leaks } = checkOf(first);
  write('a', 'before');
  cut(sides('a', 'bc'));
  write('a', 'between');
  heal(first);
  write('a', 'after');
  for (const key of ['before', 'between', 'after']) store('c', key);
  expect(leaks()).toEqual(['"between": written in a, found in c', '"after": written in a, found in c']);
});
