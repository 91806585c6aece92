import { expect, test } from 'vitest';
import { checkNames } from './options.ts';

const known = ['r', 'context', 'signal', 'dryRun', 'replication'];
const check = (name: string) => () => checkNames('options', { [name]: 1 }, known);

test.each([
  ['R', 'r'],
  ['contxt', 'context'],
  ['contexts', 'context'],
  ['singal', 'signal'],
  ['dry_run', 'dryRun'],
  ['replicashon', 'replication'],
])('%s is a typo of %s', (name, meant) => {
  expect(check(name)).toThrow(`did you mean ${meant}?`);
});

test.each(['w', 'ttl', 'timeout', 'signaling', 'consistency', ''])('%j is no typo, and gets the list', (name) => {
  expect(check(name)).toThrow(`options must not have "${name}": leave it out, and pass only ${known.join(', ')}`);
});
