import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Dot, dotName } from '../../ids.ts';
import { covers } from './seen.ts';
import {
  contextOf,
  foundPartOf,
  type KeyState,
  lacks,
  merge,
  nothing,
  partOf,
  textOf,
  type VersionMetadata,
  versionAt,
  writeOf,
} from './state.ts';

fc.configureGlobal({ seed: 20_071_014 });

const version = (dot: Dot, size = 1, time = 0): VersionMetadata => ({ dot, size, time });
const names = ({ live }: KeyState) => live.map(({ dot }) => dotName(dot));

/** Three replicas and three clients; beside each replica the writes that it was told of, and those that are obsolete by that. */
type Action = readonly [
  kind: 'get' | 'put' | 'delete' | 'anti-entropy' | 'part',
  one: number,
  other: number,
  pick: number,
];
const small = fc.nat({ max: 2 });
const anyActions = fc.array(
  fc.tuple(fc.constantFrom('get', 'put', 'delete', 'anti-entropy', 'part'), small, small, fc.nat({ max: 7 })),
  { maxLength: 40 },
) as fc.Arbitrary<Action[]>;

interface Site {
  state: KeyState;
  readonly told: Set<string>;
  readonly obsolete: Set<string>;
}
const site = (): Site => ({ state: nothing, told: new Set(), obsolete: new Set() });

class World {
  readonly replicas = [site(), site(), site()] as const;
  readonly #clients = [site(), site(), site()] as const;
  /** All states that were sent. Each may arrive again, late. */
  readonly #sent: KeyState[] = [];
  #seq = 0;

  constructor(actions: readonly Action[]) {
    for (const action of actions) this.#do(action);
  }

  #do([kind, one, other, pick]: Action): void {
    const [client, replica] = [this.#clients[one] ?? site(), this.replicas[other] ?? site()];
    if (kind === 'get') this.#comes(client, replica.state, replica.told, replica.obsolete);
    else if (kind === 'anti-entropy')
      this.#comes(this.replicas[one] ?? site(), replica.state, replica.told, replica.obsolete);
    else if (kind === 'part') {
      const some = replica.state.live.filter((_, at) => (pick >> (at % 3)) & 1);
      const left = replica.state.live.filter((each) => !some.includes(each)).map(({ dot }) => dotName(dot));
      const told = [...replica.told].filter((name) => !left.includes(name));
      this.#comes(this.replicas[one] ?? site(), partOf(replica.state, some), told, replica.obsolete);
    } else {
      const dot: Dot = [`client${one}`, ++this.#seq];
      const write = writeOf(contextOf(client.state), dot, kind === 'put' ? version(dot) : undefined, 0);
      const name = dotName(dot);
      this.#comes(replica, write, [...client.told, name], kind === 'put' ? client.told : [...client.told, name]);
    }
  }

  #comes(to: Site, state: KeyState, told: Iterable<string>, obsolete: Iterable<string>): void {
    this.#sent.push(state);
    to.state = merge(to.state, state);
    for (const name of told) to.told.add(name);
    for (const name of obsolete) to.obsolete.add(name);
  }

  /** The state after all states that were ever sent have arrived once more. */
  lateAgain(state: KeyState): KeyState {
    return this.#sent.reduce((before, late) => merge(before, late), state);
  }
}

describe('states of a key', () => {
  test('[VER-2] have exactly the writes that no other has replaced, in whatever order they come', async () => {
    await fc.assert(
      fc.property(anyActions, (actions) => {
        for (const { state, told, obsolete } of new World(actions).replicas)
          expect(names(state).toSorted()).toEqual([...told].filter((name) => !obsolete.has(name)).toSorted());
      }),
      { numRuns: 500 },
    );
  });

  test('[VER-2] [AE-1] become equal when they are merged, in any order, and stay so', async () => {
    await fc.assert(
      fc.property(anyActions, (actions) => {
        const world = new World(actions);
        const [a, b, c] = world.replicas.map(({ state }) => state) as [KeyState, KeyState, KeyState];
        const joined = merge(merge(a, b), c);
        expect(textOf(merge(c, merge(b, a)))).toBe(textOf(joined));
        expect(merge(joined, b)).toBe(joined);
        expect([lacks(joined, a), lacks(a, joined)]).toEqual([false, textOf(a) !== textOf(joined)]);
        expect(textOf(world.lateAgain(joined))).toBe(textOf(joined));
      }),
    );
  });

  test('[PUT-2] a write replaces exactly what its writer was shown', () => {
    const first = writeOf(nothing, ['a', 1], version(['a', 1]), 0);
    const both = merge(first, writeOf(nothing, ['b', 1], version(['b', 1]), 0));
    const next: KeyState = writeOf(contextOf(first), ['c', 1], version(['c', 1]), 7);
    expect(names(merge(both, next))).toEqual(['b:1', 'c:1']);
    // The write is old, but was replaced only now, and is remembered from now on.
    expect(next.seen).toEqual([
      ['a', 7, [1, 1]],
      ['c', 7, [1, 1]],
    ]);
  });

  test('[DEL-1] a delete is a write without a version, and deleted versions do not come back', () => {
    const first = writeOf(nothing, ['a', 1], version(['a', 1]), 0);
    const deleted = merge(first, writeOf<VersionMetadata>(contextOf(first), ['b', 1], undefined, 1));
    expect([names(deleted), covers(deleted.seen, ['b', 1])]).toEqual([[], true]);
    expect(merge(deleted, first)).toBe(deleted);
  });

  test('[VER-8] if a dot names two writes, all nodes keep the same one', () => {
    const [one, other] = [version(['a', 1], 5, 10), version(['a', 1], 3, 20)];
    const states = [one, other].map((each) => writeOf(nothing, each.dot, each, 0));
    const [a = nothing, b = nothing] = states;
    expect([merge(a, b), merge(b, a)].map(({ live }) => versionAt(live, ['a', 1]))).toEqual([other, other]);
  });
});

describe('[VER-4] a copy that lacks one of its values', () => {
  const write = (context: KeyState, writer: string) => writeOf(context, [writer, 1], version([writer, 1]), 0);
  const old = write(nothing, 'a');
  const [edit, sibling] = [write(old, 'b'), write(nothing, 'c')];
  const both = merge(edit, sibling);

  test('replaces what its other version replaces, if the disk has lost the value', () => {
    expect(names(merge(old, foundPartOf(both, both.live, edit.live, edit)))).toEqual(['b:1']);
  });

  test('takes no version from its receiver, if a write has replaced the value', () => {
    const now = merge(both, write(edit, 'd'));
    expect(merge(old, foundPartOf(both, both.live, sibling.live, now))).toBe(old);
  });
});
