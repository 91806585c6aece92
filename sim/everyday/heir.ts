/** An open tab takes over the node of a closed one, by the requests of src/runtime/inherit.ts ([ID-2]). */
import type { ClientRequest } from '../../src/core/client-requests.ts';
import { isUnsynced } from '../../src/core/sync-note.ts';
import type { Host } from '../world/host.ts';
import type { World } from '../world/world.ts';

/** Calls `done` when the orphan is gone. If the heir closes before, or a new tab opens the orphan, the orphan stays. */
export function inherit(world: World, heir: Host, orphan: Host, done: () => void): void {
  const { incarnation } = orphan;
  const requests = requestsFor(orphan);
  const next = (): void => {
    if (!heir.lives || orphan.state !== 'down' || orphan.incarnation !== incarnation) return;
    const request = requests.shift();
    if (request === undefined) {
      world.destroy(orphan, 'handed-over');
      done();
      return;
    }
    world.ask(heir, request, ({ kind }) => {
      if (kind === 'done') world.after(0, next);
    });
  };
  next();
}

function requestsFor({ id, disk }: Host): ClientRequest[] {
  const { alive, reaped = [], entries, history } = disk.open();
  disk.crash();
  const states = entries.map(([key, entry]) => {
    const { seen, live, heldOnly = false } = entry;
    const syncedBy = isUnsynced(entry, alive?.synced) ? undefined : alive?.synced;
    const versions = live.map((version) => ({ ...version, value: disk.value(key, version.dot) ?? new Uint8Array() }));
    return { key, seen, live: versions, heldOnly, syncedBy };
  });
  return [
    ...(alive?.holds ?? []).map((prefix) => ({ kind: 'hold', prefix }) as const),
    ...reaped.map(({ records }) => ({ kind: 'inherit', states: [], reaped: records }) as const),
    { kind: 'inherit', states, reaped: [] },
    { kind: 'inherited', node: id, history },
  ];
}
