/** Random edits of three devices with reloads and wrong clocks, against reference.fixture.ts. `SEEDS` plays more histories. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Edit } from './editing/edit.ts';
import { deletion, patch, seed, set, unset } from './editing/model.fixture.ts';
import { emptyItem } from './item/item.ts';
import { readItem } from './item/item-format.ts';
import { seenStampsOf } from './item/seen.ts';
import type { Fields } from './json.ts';
import { Reference } from './reference.fixture.ts';
import { Page } from './schema/lens.fixture.ts';

class Device {
  page: Page;
  readonly reference = new Reference();
  /** The item that a form was filled with. */
  form: Fields | undefined;
  readonly name: string;

  constructor(number: number) {
    this.name = `tab${number}`;
    this.page = new Page(number);
  }

  /** Times only order concurrent edits, so the reference takes them from the stamps. Devices never share one. */
  call(edit: Edit, asReference: (reference: Reference) => void): void {
    const stamps = seenStampsOf(readItem(this.page.call(edit).texts) ?? emptyItem());
    const own = stamps.filter(({ editor }) => editor.startsWith(this.name)).map(({ time }) => time);
    this.reference.time = (edit.kind === 'seed' ? this.page.now : Math.max(0, ...own)) + Number(this.name.at(-1)) / 10;
    asReference(this.reference);
  }

  /** The order of conflicts and of concurrent additions is not specified. */
  check(): void {
    const sorted = (value: unknown): unknown => (Array.isArray(value) ? value.map(sorted).sort() : value);
    const comparable = (fields: Fields = { missing: true }) =>
      Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, sorted(value)]));
    const distinct = (all: Fields) =>
      Object.fromEntries(
        Object.entries(all).map(([name, values]) => [name, [...new Set(Object(sorted(values)).map(String))]]),
      );
    expect(comparable(this.page.shown)).toEqual(comparable(this.reference.item));
    expect(distinct(this.page.conflicts)).toEqual(distinct(this.reference.conflicts));
  }
}

const actions = [
  'create',
  'seed',
  'delete',
  'reload',
  'title',
  'number',
  'array',
  'append',
  'unset',
  'increment',
  'add',
  'remove',
  'form',
  'hear',
  'hear',
  'hear',
] as const;
const step = fc.record({ by: fc.nat(2), other: fc.nat(2), action: fc.constantFrom(...actions), hasRead: fc.boolean() });
type Step = typeof step extends fc.Arbitrary<infer Each> ? Each : never;

function act(own: Device, other: Device, { action, hasRead }: Step, number: number): void {
  const { page, reference } = own;
  const word = `w${number}`;
  const initial = { title: `t${number}`, tags: [`a${number}`, `b${number}`], likes: 1000 * number };
  const before: Fields = page.shown ?? initial;
  const tags = (before.tags ?? []) as string[];
  const assign = (field: string, value: unknown): void => {
    const edit = value === undefined ? unset(field) : patch({ [field]: value });
    own.call({ ...(hasRead ? page.informed(edit) : edit), initial }, () =>
      reference.assign(field, value, before[field], hasRead, initial),
    );
  };
  const change = (edit: Edit & { kind: 'increment' | 'add' | 'remove' }): void =>
    own.call({ ...edit, initial }, () =>
      reference.change(edit.kind, edit.field, 'by' in edit ? edit.by : edit.value, initial),
    );
  const calls: Record<Step['action'], () => unknown> = {
    create: () => page.shown || own.call(set(initial), () => reference.create(initial)),
    seed: () => page.state.seen.length > 0 || own.call(seed(initial), () => reference.seed(initial)),
    delete: () => page.shown && own.call(deletion, () => reference.delete()),
    reload() {
      own.page = new Page(100 + number, undefined, undefined, own.name).hear(page);
      reference.reload();
    },
    title: () => assign('title', word),
    number: () => assign('likes', 1000 * number),
    array: () => assign('tags', [`x${number}`, word, ...tags.slice(1).reverse()]),
    append: () => assign('tags', [...tags, `w${number % 3}`]),
    unset: () => assign(['title', 'tags', 'likes'][number % 3] ?? '', undefined),
    increment: () => change({ kind: 'increment', field: 'likes', by: number }),
    add: () => change({ kind: 'add', field: 'tags', value: word }),
    remove: () => change({ kind: 'remove', field: 'tags', value: tags.toSorted()[number % 2] ?? word }),
    form() {
      const base = own.form;
      if (base && page.shown)
        own.call({ ...set({ ...base, title: word }), base }, () =>
          reference.assign('title', word, base.title, false, initial),
        );
      own.form = page.shown;
    },
    hear() {
      page.hear(other.page);
      reference.hear(other.reference);
    },
  };
  calls[action]();
}

test('[COLL-5] [COLL-6] [COLL-7] [COLL-8] [COLL-14] [COLL-15] [COLL-35] [COLL-47] [COLL-49] each device shows what the rules say', {
  timeout: 0,
}, async () => {
  const skews = fc.array(fc.constantFrom(0, -20_000, 7500, 3_600_000), { minLength: 3, maxLength: 3 });
  let conflicts = 0;
  const law = fc.property(fc.array(step, { maxLength: 30, size: 'max' }), skews, (steps, skew) => {
    const [first, ...others] = [new Device(1), new Device(2), new Device(3)] as const;
    const [devices, begin] = [[first, ...others], first.page.now];
    const meetings = [1, 2].map((other): Step => ({ by: 0, other, action: 'hear', hasRead: false }));
    for (const [at, each] of [...steps, ...meetings].entries()) {
      const own = devices[each.by] ?? first;
      own.page.now = begin + 1000 * at + 100 * each.by + (skew[each.by] ?? 0);
      act(own, devices[each.other] ?? first, each, at + 1);
      own.check();
    }
    conflicts += Object.keys(first.page.conflicts).length;
  });
  await fc.assert(law, { seed: Number(process.env.SEEDS_FROM ?? 3), numRuns: Number(process.env.SEEDS ?? 150) });
  expect(conflicts).toBeGreaterThan(50);
});
