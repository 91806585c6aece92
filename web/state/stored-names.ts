/** Pages without presence keep the names of their tabs in one key. This page shows those names, and adds none. */

import { commandKeys } from '../../src/api/command-keys.ts';
import type { NodeId, Store } from '../../src/index.ts';
import { asUpkeep } from '../../src/store/extensions/upkeep.ts';
import { asName } from './own-name.ts';

export const peopleKey = `${commandKeys}people`;

/** An empty name takes an earlier one back. `at` is wall time. */
type Naming = readonly [node: NodeId, name: string, at: number];

/** As many as those pages keep. */
const mostNames = 500;

/** Calls `heard` with the names of each state of the key, until the signal aborts. */
export async function watchStoredNames(
  store: Store<unknown>,
  signal: AbortSignal,
  heard: (names: ReadonlyMap<NodeId, string>) => void,
): Promise<void> {
  const { id } = store.view().self;
  let hasTakenBack = false;
  for await (const { values } of store.watch(peopleKey, { signal })) {
    const names = new Map(latestOf(values).map(([node, name]) => [node, name]));
    heard(names);
    if (hasTakenBack || !names.get(id)) continue;
    // The name may be that of another person, whose tab was this node before. If this fails, the next page tries again.
    hasTakenBack = true;
    const takeBack = () => store.update(peopleKey, (siblings) => withoutNameOf(id, siblings), { signal });
    asUpkeep(store, takeBack).catch(() => undefined);
  }
}

function withoutNameOf(id: NodeId, siblings: readonly unknown[]): Naming[] {
  const known = latestOf(siblings);
  const before = known.find(([node]) => node === id)?.[2] ?? 0;
  return latestOf([known, [[id, '', Math.max(Date.now(), before + 1)]]]);
}

/** Any program in the room may write the key, so this keeps only well-formed entries. */
function latestOf(values: readonly unknown[]): Naming[] {
  const all = values.flatMap((value) => (Array.isArray(value) ? value.filter(isNaming) : []));
  const latest = new Map(all.toSorted((a, b) => a[2] - b[2]).map((naming) => [naming[0], naming]));
  return [...latest.values()]
    .toSorted((a, b) => b[2] - a[2])
    .slice(0, mostNames)
    .map(([node, name, at]) => [node, asName(name), at]);
}

const isNaming = (value: unknown): value is Naming =>
  Array.isArray(value) && typeof value[0] === 'string' && typeof value[1] === 'string' && typeof value[2] === 'number';
