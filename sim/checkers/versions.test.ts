import { expect, test } from 'vitest';
import type { Version } from '../../src/core/dynamo/version/state.ts';
import type { Dot } from '../../src/core/ids.ts';
import { batch, found, ready, strangers, versionOf, written } from './fixture.ts';
import { VersionsChecker } from './versions.ts';

type State = readonly [live: readonly Version[], gone?: readonly Dot[]];

/** Returns the violations that the checker finds if one node writes these states of a key in this order. */
function states(make: (world: ReturnType<typeof strangers>['world']) => readonly State[]): string[] {
  const { world, hosts } = strangers(1);
  const checker = new VersionsChecker(world);
  for (const [at, [live, gone]] of make(world).entries()) {
    checker.stepped(hosts[0], { type: 'wake' }, ready({ writes: batch(at + 1, live, [], gone) }));
  }
  return found(world);
}

test('[S3] a version that is discarded, and that nothing replaces, is found', () => {
  const changes = (isReplaced: boolean) =>
    states((world) => {
      const first = written(world, 'ok');
      const second = written(world, 'ok', { seen: isReplaced ? [first] : [] });
      return [[[versionOf(world, first, ['a', 1])]], [[versionOf(world, second, ['a', 2])], [['a', 1]]]];
    });
  expect(changes(true)).toEqual([]);
  expect(changes(false)).toEqual(['S3']);
});

test('[S3] a node that writes a key twice in the step of a refusal discards nothing', () => {
  const { world, hosts } = strangers(1);
  const [host] = hosts;
  const one = versionOf(world, written(world, 'ok'), ['a', 1]);
  const two = versionOf(world, written(world, 'ok'), ['a', 2]);
  const checker = new VersionsChecker(world);
  const opened = { storeId: 's', epoch: 1, history: [], entries: [] };
  checker.stepped(host, { type: 'opened', opened }, ready({ writes: batch(1, [one]) }));
  const first = batch(2, [one]);
  const both = batch(2, [one, two]);
  // Observers see a step when it is over: the core has the result of both writes.
  const message = { type: 'store', id: 1, key: 'k', hintFor: [], reason: 'sync', strict: true } as const;
  const state = { seen: [['a', 0, [1, 2]]], live: [one, two] } as const;
  host.core?.step(host.localNow, { type: 'message', from: 'b', message: { ...message, ...state } });
  const writes = { ...both, writes: [...first.writes, ...both.writes] };
  checker.stepped(host, { type: 'write-failed', id: 1 }, ready({ writes }));
  expect(found(world)).toEqual([]);
});

test('[S3] a put that claims more than its writer has seen is found', () => {
  const claims = (isSeen: boolean) => {
    const { world, hosts } = strangers(1);
    const first = written(world, 'ok');
    const second = written(world, 'ok', { seen: isSeen ? [first] : [] });
    const [, version] = [versionOf(world, first, ['a', 1]), versionOf(world, second, ['a', 2])];
    const state = { seen: [['a', 0, [1, 2]]], live: [version] } as const;
    const put = { type: 'store', id: 1, key: 'k', ...state, hintFor: [], reason: 'put', strict: true } as const;
    new VersionsChecker(world).stepped(hosts[0], { type: 'wake' }, ready({ sends: [{ to: 'b', message: put }] }));
    return found(world);
  };
  expect(claims(true)).toEqual([]);
  expect(claims(false)).toEqual(['S3']);
});

test('[S5] a sibling beside a version that replaced it is found while nodes remember that', () => {
  const beside = (days: number) =>
    states((world) => {
      const first = written(world, 'ok');
      const second = written(world, 'ok', { seen: [first] });
      first.replacedAt = world.now - days * world.plan.node.times.day;
      const versions = [versionOf(world, first, ['a', 1]), versionOf(world, second, ['a', 2])];
      return [[versions]];
    });
  expect(beside(0)).toEqual(['S5']);
  expect(beside(7)).toEqual([]);
});

test('[REAP-9] a last value that was only overwritten, and is dropped, is found', () => {
  const emptied = (kind: 'put' | 'delete') =>
    states((world) => {
      const first = written(world, 'ok');
      const version = versionOf(world, first, ['a', 1]);
      versionOf(world, written(world, 'ok', { kind, seen: [first] }), ['a', 2]);
      return [[[version]], [[], [['a', 1]]]];
    });
  expect(emptied('delete')).toEqual([]);
  expect(emptied('put')).toEqual(['REAP-9']);
});
