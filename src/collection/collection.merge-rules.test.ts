/**
 * The rules by which items merge, for random histories of four devices. The model knows nothing of stamps: a version of the item is the
 * set of the calls that have led to it, and the item follows from the calls of all live versions. `SEEDS` plays more histories.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import type { Edit } from './editing/edit.ts';
import { deletion, increment, patch, seed, set } from './editing/model.fixture.ts';
import { Page } from './schema/lens.fixture.ts';

const schema = z.object({
  name: z.string(),
  quantity: z.number(),
  stock: z.number().min(0),
  photos: z.array(z.string()).default([]),
  scores: z.array(z.number()),
  columns: z.record(z.string(), z.number()),
});
type Line = z.infer<typeof schema>;
const initial = { name: 'new', quantity: 10, stock: 1, scores: [3, 3, 5, 3], columns: { a: 1, b: 2 } };

/** How the item begins. `set`, `seed`: the first device has it with a quantity of its own, and has counted. Only `initial` has deletes. */
const starts = ['initial', 'set', 'seed'] as const;
type Start = (typeof starts)[number];

/** `saw`: the calls of the versions that its device had. */
interface Call {
  readonly number: number;
  readonly saw: ReadonlySet<Call>;
  readonly effect: Effect;
}

interface Effect {
  readonly name?: string;
  readonly columns?: Line['columns'];
  readonly recount?: number;
  readonly quantity?: number;
  readonly stock?: number;
  readonly photo?: string;
  readonly droppedPhoto?: string;
  readonly score?: number;
}

interface Version {
  readonly calls: ReadonlySet<Call>;
  /** The calls that its author had seen, which are fewer if another version has come before the put. */
  readonly checked: ReadonlySet<Call>;
}

function itemOf(all: ReadonlySet<Call>): Line {
  const calls = [...all].sort((one, other) => one.number - other.number);
  const effects = <Name extends keyof Effect>(name: Name) =>
    calls.map(({ effect }) => effect[name]).filter((value): value is NonNullable<Effect[Name]> => value !== undefined);
  const sumOf = (amounts: number[]): number => amounts.reduce((sum, amount) => sum + amount, 0);
  const recount = calls.findLast(({ effect }) => effect.recount !== undefined);
  const since = calls.filter((call) => !recount?.saw.has(call)).map(({ effect }) => effect.quantity ?? 0);
  return {
    name: effects('name').at(-1) ?? initial.name,
    quantity: (recount?.effect.recount ?? initial.quantity) + sumOf(since),
    stock: initial.stock + sumOf(effects('stock')),
    photos: effects('photo').filter((photo) => !effects('droppedPhoto').includes(photo)),
    scores: [...initial.scores, ...effects('score')],
    columns: effects('columns').at(-1) ?? initial.columns,
  };
}

/** The order of merged elements is not specified. That of an object's members is. */
function comparable(fields: unknown) {
  if (fields === undefined) return undefined;
  const { photos, scores, columns, ...others } = fields as Line;
  return { ...others, photos: photos.toSorted(), scores: scores.toSorted(), columns: Object.keys(columns) };
}

class Device {
  page: Page;
  live: Version[] = [];
  readonly seen = new Set<Version>();

  constructor(number: number) {
    this.page = new Page(number, schema);
  }

  get calls(): Set<Call> {
    return new Set(this.live.flatMap(({ calls }) => [...calls]));
  }

  hear(other: Device): void {
    this.page.hear(other.page);
    const kept = this.live.filter((version) => other.live.includes(version) || !other.seen.has(version));
    this.live = [...kept, ...other.live.filter((version) => !this.seen.has(version))];
    for (const version of other.seen) this.seen.add(version);
  }

  /** `meanwhile`: a device whose versions come between the edit and its put. */
  call(number: number, edit: Edit, effect: Effect, meanwhile?: Device): void {
    const call = { number, effect, saw: this.calls };
    this.page.queue(this.page.plan(edit).edit);
    if (meanwhile) this.hear(meanwhile);
    this.page.edit();
    const version = { calls: this.calls.add(call), checked: new Set(call.saw).add(call) };
    this.live = [version];
    this.seen.add(version);
  }

  check(): void {
    const { page, live } = this;
    const merged = live.length > 0 ? itemOf(this.calls) : undefined;
    if (merged === undefined || merged.stock >= 0) {
      if (live.length > 0 || this.seen.size > 0) expect(comparable(page.shown)).toEqual(comparable(merged));
      return;
    }
    expect([page.shown, page.item?.stock]).toEqual([undefined, merged.stock]);
    const versions = live.flatMap(({ calls, checked }) => [itemOf(calls), itemOf(checked)]);
    expect(versions.filter(({ stock }) => stock >= 0).map(comparable)).toContainEqual(comparable(page.listed));
  }
}

type Action = (shown: Line, number: number) => [Edit, Effect] | undefined;

/** These bring the initial item, so a device may call them without the item. */
const creating: Record<string, Action> = {
  order: () => [increment('quantity', 2), { quantity: 2 }],
  sell: ({ stock }) => (stock > 0 ? [increment('stock', -1), { stock: -1 }] : undefined),
  score: (_, number) => [{ kind: 'add', field: 'scores', value: 100 + number }, { score: 100 + number }],
  append: ({ photos }, number) => [patch({ photos: [...photos, `p${number}`] }), { photo: `p${number}` }],
};

const actions: Record<string, Action> = {
  ...creating,
  rename: (shown, number) => [set({ ...shown, name: `n${number}` }), { name: `n${number}` }],
  recount: (_, number) => [patch({ quantity: 1000 * number }), { recount: 1000 * number }],
  appendBySet: (shown, number) => [set({ ...shown, photos: [...shown.photos, `p${number}`] }), { photo: `p${number}` }],
  drop: ({ photos: [first] }) =>
    first ? [{ kind: 'remove', field: 'photos', value: first }, { droppedPhoto: first }] : undefined,
  reorder(shown) {
    const columns = Object.fromEntries(Object.entries(shown.columns).reverse());
    return [patch({ columns }), { columns }];
  },
};

const device = fc.nat(3);
const step = fc.record({
  by: device,
  action: fc.constantFrom(...Object.keys(actions), 'sell', 'delete', 'reload'),
  hears: fc.option(device, { freq: 2, nil: undefined }),
  meanwhile: fc.option(device, { freq: 2, nil: undefined }),
});
type Step = typeof step extends fc.Arbitrary<infer Each> ? Each : never;

function devicesAt(start: Start): [Device, ...Device[]] {
  const [first, ...others] = [new Device(1), new Device(2), new Device(3), new Device(4)] as const;
  if (start === 'initial') return [first, ...others];
  first.call(-2, { kind: start, fields: { ...initial, quantity: 500 } }, { recount: 500 });
  first.call(-1, increment('quantity', 20), { quantity: 20 });
  return [first, ...others];
}

/** Returns how often a device has shown a valid version in place of the merge. */
function play(start: Start, steps: readonly Step[]): number {
  const devices = devicesAt(start);
  const [first] = devices;
  const begin = first.page.now;
  let invalidMerges = 0;
  for (const [at, { by, action, hears, meanwhile }] of steps.entries()) {
    const [own = first, number] = [devices[by], at + 1];
    if (action === 'reload') own.page = new Page(10 + number, schema, undefined, `tab${by + 1}`).hear(own.page);
    own.page.now = begin + 1000 * number;
    if (hears !== undefined) own.hear(devices[hears] ?? first);
    own.check();
    const shown = own.page.shown as Line | undefined;
    const hasFirst = start === 'initial' || [...own.calls].some((call) => call.number < 0);
    if (own.page.item && !shown) {
      invalidMerges += 1;
      expect(() => own.page.plan(increment('stock', -2))).toThrow('the edit was refused');
      const by = -Number(own.page.item.stock);
      own.call(number, increment('stock', by), { stock: by });
    } else if (action === 'delete') {
      if (start !== 'initial' || !shown) continue;
      own.page.call(deletion);
      own.live = [];
    } else if (start === 'seed' && !hasFirst) {
      // An older page has another seed, and its user changes another field.
      if (!shown) own.call(number - 0.5, seed(initial), {});
      own.call(number, set({ ...own.page.shown, name: `n${number}` }), { name: `n${number}` });
    } else {
      // Numbers that are written for items which were created apart replace each other's increments ([COLL-7]).
      if (action === 'recount' && (start === 'initial' || !hasFirst)) continue;
      const [edit, effect] = (shown ? actions : creating)[action]?.(shown ?? schema.parse(initial), number) ?? [];
      const isLate = meanwhile !== undefined && edit?.kind === 'increment';
      const given = action in creating ? { initial } : {};
      if (edit && effect) own.call(number, { ...edit, ...given }, effect, isLate ? devices[meanwhile] : undefined);
    }
    own.check();
  }
  for (const other of devices) first.hear(other);
  for (const other of devices) {
    other.hear(first);
    other.check();
    expect(other.page.listed).toEqual(first.page.listed);
  }
  return invalidMerges;
}

test.each(starts)(
  '[COLL-5] [COLL-7] [COLL-15] [COLL-40] [COLL-41] an item that begins with %s has what each device has done to it',
  { timeout: 0 },
  async (start) => {
    let invalidMerges = 0;
    const law = fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
      invalidMerges += play(start, steps);
    });
    await fc.assert(law, { seed: Number(process.env.SEEDS_FROM ?? 166), numRuns: Number(process.env.SEEDS ?? 60) });
    expect(invalidMerges).toBeGreaterThan(0);
  },
);
