/**
 * Random edits of several items on a device with a bad connection and a slow disk, against a Map. A program is a list of *bursts*: calls
 * without an `await` between them. call-order.property.test.ts mixes edits with the plain calls of the same key.
 * For more programs: `SEEDS_FROM=2 SEEDS=1000 npm run test:unit -- write-rules`.
 */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { MissingItemError } from '../../../src/collection/errors.ts';
import {
  type App,
  type Connection,
  type Item,
  type Items,
  troubledDevice,
} from '../../../src/collection/write-rules.fixture.ts';
import { until, within } from '../../../src/store/store.fixture.ts';
import { openSync } from '../../../src/store/sync/open-sync.ts';

const runs = { seed: Number(process.env.SEEDS_FROM ?? 1), numRuns: Number(process.env.SEEDS ?? 25) };
vi.setConfig({ testTimeout: 60_000 + 1000 * runs.numRuns });

const loaded: Items = { 'stock/tea': { count: 10 }, 'sales/first': { count: 1 } };
/** Only the other device has it, if the connection is down. */
const unloaded = 'stock/jam';
const keys = [...Object.keys(loaded), 'stock/new', 'sales/new'];

const kinds = ['set', 'set', 'seed', 'patch', 'increment', 'delete'] as const;
interface Edit {
  readonly kind: (typeof kinds)[number];
  readonly key: string;
  /** Its place in the program. It makes each state of an item unlike the earlier ones. */
  readonly n: number;
}
interface Burst {
  readonly edits: readonly Edit[];
  readonly pauseMs: number;
}

function programsOf(ofKeys: readonly string[], ofKinds: readonly Edit['kind'][] = kinds): fc.Arbitrary<Burst[]> {
  const edit = fc.record({ kind: fc.constantFrom(...ofKinds), key: fc.constantFrom(...ofKeys) });
  const burst = fc.record({
    edits: fc.array(edit, { minLength: 1, maxLength: 4 }),
    pauseMs: fc.constantFrom(0, 1, 20, 150, 600),
  });
  return fc.array(burst, { minLength: 2, maxLength: 6 }).map((bursts) => {
    let n = 0;
    return bursts.map(({ edits, pauseMs }) => ({ edits: edits.map((each) => ({ ...each, n: ++n })), pauseMs }));
  });
}
const connections = (...of: Connection[]) => fc.constantFrom(...of);
const anyConnection = connections('silent', 'offline', 'slow', 'quick');

/** Resolves with the error, if the edit fails. */
function call(app: App, { kind, key, n }: Edit): Promise<unknown> {
  const [list, id] = app.placeOf(key);
  const calls = {
    set: () => list.set(id, { [`set${n}`]: n }),
    seed: () => list.seed(id, { seeded: n }),
    patch: () => list.patch(id, { patched: n }),
    increment: () => list.increment(id, 'count', n),
    delete: () => list.delete(id),
  };
  return calls[kind]().then(
    () => undefined,
    (error: unknown) => error,
  );
}

/** The items after edits that run one after the other. */
class Model {
  readonly items: Items = { ...loaded };
  /** The edits that have changed an item, each with the item after it. */
  readonly changes = new Map<Edit, Item | undefined>();
  readonly #called = new Set(Object.keys(loaded));
  /** Keys whose item depends on what the other nodes answer to an earlier edit. */
  readonly #open = new Set<string>();

  /** Those of the keys whose item the device knows by itself. */
  certain(of: readonly string[]): string[] {
    return of.filter((key) => !this.#open.has(key));
  }

  hasOnlySeed(key: string): boolean {
    return [...this.changes.keys()].findLast((edit) => edit.key === key)?.kind === 'seed';
  }

  itemsOf(of: readonly string[]): Items {
    return Object.fromEntries(of.map((key) => [key, this.items[key]]));
  }

  apply(edit: Edit): void {
    const { kind, key, n } = edit;
    const before = this.items[key];
    const isSeeded = kind === 'seed' && !this.#called.has(key);
    const wasNeverThere = ![...this.changes.keys()].some((each) => each.key === key) && !(key in loaded);
    if (kind === 'seed' && !isSeeded && wasNeverThere) this.#open.add(key);
    if (kind === 'set') this.#open.delete(key);
    this.#called.add(key);
    const after = {
      set: { [`set${n}`]: n },
      seed: isSeeded ? { seeded: n } : before,
      patch: before && { ...before, patched: n },
      increment: before && { ...before, count: (before.count ?? 0) + n },
      delete: undefined,
    }[kind];
    this.items[key] = after;
    if (after !== before) this.changes.set(edit, after);
  }
}

/** Makes the calls on the app and on the model. Returns the outcome of each. */
async function play(app: App, model: Model, program: readonly Burst[], afterCall?: (edit: Edit) => void) {
  const outcomes = new Map<Edit, Promise<unknown>>();
  for (const { edits, pauseMs } of program) {
    for (const edit of edits) {
      outcomes.set(edit, call(app, edit));
      model.apply(edit);
      afterCall?.(edit);
    }
    await vi.advanceTimersByTimeAsync(pauseMs);
  }
  return outcomes;
}

/** An edit waits only for its item's pause and the disk. */
const editMs = 1000;
/** An unedited seed is stored after its read, which waits so long for a silent tab (docs/LIMITS.md, "Silent tabs"). */
const silentReadMs = 2000;

test('a set, a seed and the edits after them show at once, and outlast a crash, without the network', async () => {
  const all = [...keys, unloaded];
  const property = fc.property(programsOf(all), connections('silent', 'offline'), async (program, connection) => {
    const device = await troubledDevice(connection, loaded, { [unloaded]: { theirs: 1 } });
    const model = new Model();
    await play(device.app, model, program, () => {
      expect(device.app.shown(model.certain(all))).toEqual(model.itemsOf(model.certain(all)));
    });
    await vi.advanceTimersByTimeAsync(editMs);
    const edited = model.certain(all).filter((key) => !model.hasOnlySeed(key));
    expect(device.onDisk(edited)).toEqual(model.itemsOf(edited));
    await vi.advanceTimersByTimeAsync(silentReadMs - editMs);
    const reloaded = await device.reloadOffline();
    expect(reloaded.shown(model.certain(all))).toEqual(model.itemsOf(model.certain(all)));
    await device.end();
  });
  await fc.assert(property, runs);
});

test.each(['patch', 'increment'] as const)(
  'an edit that a later set has replaced does not say that its item is missing: %s',
  async (kind) => {
    const { app, reconnect } = await troubledDevice('silent', loaded, { [unloaded]: { theirs: 1 } });
    const [waiting, set] = [call(app, { kind, key: unloaded, n: 1 }), call(app, { kind: 'set', key: unloaded, n: 2 })];
    expect(await within(waiting)).not.toBeInstanceOf(MissingItemError);
    expect(await within(set)).toBeUndefined();
    await reconnect();
    await until(() => app.shown([unloaded])[unloaded]?.theirs === 1);
    expect(app.shown([unloaded])).toEqual({ [unloaded]: { theirs: 1, set2: 2 } });
  },
);

test('on both devices, the edits of each item end as if they had run in order', async () => {
  const commitMs = fc.constantFrom(0, 30, 400);
  const property = fc.property(programsOf(keys), anyConnection, commitMs, async (program, connection, ms) => {
    const device = await troubledDevice(connection, loaded);
    const model = new Model();
    device.app.storage.commitMs = ms;
    const outcomes = await play(device.app, model, program);
    const apps = await device.reconnect();
    await within(Promise.all(outcomes.values()));
    const certain = model.certain(keys);
    for (const edit of model.changes.keys()) expect(await outcomes.get(edit), `edit ${edit.n}`).toBeUndefined();
    await within(openSync(device.app.store).whenSynced());
    await vi.advanceTimersByTimeAsync(1000);
    for (const app of apps) expect(app.shown(certain)).toEqual(model.itemsOf(certain));
    await device.end();
  });
  await fc.assert(property, runs);
});

/** The states that a disk may have: those after whole bursts, with the earlier edits of their items, and with all writes before a delete. */
function allowedStates(program: readonly Burst[], { changes }: Model, of: readonly string[]): Items[] {
  const bursts = program.map(({ edits }) => edits.filter((edit) => changes.has(edit) && of.includes(edit.key)));
  return Array.from({ length: 2 ** bursts.length }, (_, chosen) => chosen).flatMap((chosen) => {
    const stored = bursts.filter((_, at) => chosen & (1 << at)).flat();
    const lacking = bursts.flat().filter((edit) => !stored.includes(edit));
    const lastOf = new Map(stored.map((edit) => [edit.key, edit]));
    const isEarly = (edit: Edit): boolean =>
      lacking.some(({ key, n }) => n < edit.n && (key === edit.key || edit.kind === 'delete'));
    if ([...lastOf.values()].some(isEarly)) return [];
    const itemOf = (key: string, last = lastOf.get(key)) => (last ? changes.get(last) : loaded[key]);
    return [Object.fromEntries(of.map((key) => [key, itemOf(key)]))];
  });
}

test('each commit has whole bursts, and no delete without the writes before it', async () => {
  const commitMs = fc.constantFrom(0, 30, 400, 5000);
  // A seed waits for its read, so it belongs to no burst.
  const programs = programsOf(
    keys,
    kinds.filter((kind) => kind !== 'seed'),
  );
  const property = fc.property(programs, anyConnection, commitMs, async (program, connection, ms) => {
    const device = await troubledDevice(connection, loaded);
    const [model, states] = [new Model(), [] as Items[]];
    const alwaysCertain = new Set(keys);
    device.app.storage.commitMs = ms;
    device.app.storage.committed = () => void states.push(device.onDisk(keys));
    const outcomes = await play(device.app, model, program, ({ key }) => {
      if (model.certain([key]).length === 0) alwaysCertain.delete(key);
    });
    await within(Promise.all([...model.changes.keys()].map((edit) => outcomes.get(edit))), 300_000);
    // If another node has stored an edit, its receipt does not wait for a stalled disk.
    await within(device.app.storage.drained(), 3_000_000);
    const certain = [...alwaysCertain];
    const allowed = allowedStates(program, model, certain);
    for (const state of states)
      expect(allowed).toContainEqual(Object.fromEntries(certain.map((key) => [key, state[key]])));
    expect(device.onDisk(certain)).toEqual(model.itemsOf(certain));
    await device.end();
  });
  await fc.assert(property, runs);
});
