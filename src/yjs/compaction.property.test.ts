/** Seeded histories of three devices. Each run is checked against a document that got every stored edit directly. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { applyUpdate, applyUpdateV2, Doc, encodeStateAsUpdate, equalSnapshots, snapshot } from 'yjs';
import type { ByteStore } from '../index.ts';
import { heal, isolate, nobody, open, ring, until, within } from '../store/store.fixture.ts';
import { clientIds } from './client-ids.fixture.ts';
import { contains, extentOf, unionOf, without } from './extent.ts';
import { merged } from './merge.ts';
import { type Editor, editorOf, longText, newDoc, textOn } from './provider.fixture.ts';

const device = fc.nat(2);
const place = fc.nat(100);
const step = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({ kind: fc.constant('type'), device, place, count: fc.integer({ min: 5, max: 25 }) }),
  },
  fc.record({ kind: fc.constant('paste'), device, place, count: fc.constantFrom(70_000, 300_000, 1_100_000) }),
  fc.record({ kind: fc.constant('erase'), device, place, count: fc.nat(100) }),
  fc.record({ kind: fc.constantFrom('cut', 'heal'), device }),
  // The tab dies after so many further writes of its compaction.
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('crash'), device, count: fc.nat(6) }) },
);

class Device {
  editor!: Editor;
  /** Writes until the tab's store answers no more. */
  writesLeft = Number.POSITIVE_INFINITY;

  async start(store: Editor['store'], clientID: number): Promise<this> {
    this.writesLeft = Number.POSITIVE_INFINITY;
    const counted =
      <A extends unknown[], R>(write: (...given: A) => Promise<R>) =>
      (...given: A): Promise<R> =>
        this.writesLeft-- > 0 ? write(...given) : new Promise(() => undefined);
    const bytes: Partial<ByteStore> = { put: counted(store.bytes.put), delete: counted(store.bytes.delete) };
    this.editor = await editorOf(store, bytes, Object.assign(new Doc(), { clientID }));
    return this;
  }
}

test('[YJS-3] [YJS-4] no stored edit is lost through partitions, long updates and tabs that close while they compact', async () => {
  let halfways = 0;
  const drawClient = clientIds(78);
  const law = fc.property(fc.array(step, { minLength: 12, maxLength: 20 }), async (steps) => {
    const { hub, opened, disks } = await ring(3);
    const devices: Device[] = [];
    for (const store of opened) devices.push(await new Device().start(store, drawClient()));
    const stored = new Doc();
    const note = ({ doc }: Editor): void => applyUpdate(stored, encodeStateAsUpdate(doc));

    for (const step of steps) {
      const device = devices[step.device] ?? nobody();
      const { editor } = device;
      const { text, provider, store } = editor;
      const at = Math.floor((text.length * ('place' in step ? step.place : 0)) / 100);
      if (step.kind === 'cut') isolate(opened, store);
      if (step.kind === 'heal') heal(opened);
      if (step.kind === 'type') await editor.type('k'.repeat(step.count), at);
      if (step.kind === 'paste') text.insert(at, longText(step.count));
      if (step.kind === 'erase') text.delete(at, Math.floor(((text.length - at) * step.count) / 100));
      await within(provider.flush());
      note(editor);
      if (step.kind !== 'crash') continue;
      // It types until a compaction begins, which is the first write after a batch's receipt.
      for (let typed = 0; typed < 30 && device.writesLeft >= 0; typed++) {
        device.writesLeft = 1 + step.count;
        await editor.type('c');
        await vi.advanceTimersByTimeAsync(100);
      }
      if (device.writesLeft < 0) halfways++;
      note(editor);
      await within(store.faults.crash());
      opened[step.device] = await open(hub, disks[step.device]);
      await device.start(opened[step.device] ?? nobody(), drawClient());
    }

    heal(opened);
    await until(() => devices.every(({ editor }) => equalSnapshots(snapshot(editor.doc), snapshot(stored))));
    await vi.advanceTimersByTimeAsync(10_000);
    expect(devices.flatMap(({ editor }) => editor.errors)).toEqual([]);
    await within(Promise.all(opened.map((store) => store.close())));
    for (const disk of disks) expect((await textOn(disk)) === stored.getText().toString()).toBe(true);
  });
  await fc.assert(law, { seed: 78, numRuns: 4, endOnFailure: true });
  expect(halfways).toBeGreaterThan(0);
});

test('[YJS-3] a node keeps the text that it had, whichever later writes reach it', async () => {
  const edit = fc.record({
    place,
    erased: fc.constantFrom(0, 0, 0, 1, 3000),
    added: fc.constantFrom(10, 10, 10, 2000),
  });
  const edits = fc.array(edit, { minLength: 30, maxLength: 40 });
  let replacements = 0;
  const law = fc.property(
    edits,
    edits,
    fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }),
    async (early, late, choices) => {
      const { a } = await ring(1);
      /** By key, its values after each write. The first ones are those that the node has. */
      const states = new Map<string, Uint8Array[][]>();
      void (async () => {
        for await (const { changes } of a.bytes.watchPrefix('yjs/', { hold: true }))
          for (const [key, { values }] of changes) states.set(key, [...(states.get(key) ?? [[]]), values]);
      })();
      const visit = async (edits: typeof early): Promise<Doc> => {
        const { doc, text, provider } = await editorOf(a);
        for (const { place, erased, added } of edits) {
          const at = Math.floor((text.length * place) / 100);
          text.delete(at, Math.min(erased, text.length - at));
          text.insert(at, longText(added));
          await vi.advanceTimersByTimeAsync(200);
        }
        await within(provider.destroy());
        return doc;
      };
      const had = await visit(early);
      for (const history of states.values()) history.splice(0, history.length - 1);
      const last = await visit(late);
      for (const history of states.values())
        replacements += history.filter(({ length }, at) => length <= (history[at - 1]?.length ?? -1)).length;

      for (let node = 0; node < 20; node++) {
        const doc = new Doc();
        for (const history of states.values())
          for (const update of history[Number(choices.next().value) % history.length] ?? []) applyUpdateV2(doc, update);
        const shown = doc.getText().toString();
        applyUpdate(doc, encodeStateAsUpdate(had));
        expect(doc.getText().toString() === shown, 'no earlier edit is missing').toBe(true);
        applyUpdate(doc, encodeStateAsUpdate(last));
        expect(doc.getText().toString() === last.getText().toString(), 'only deleted text is freed').toBe(true);
      }
    },
  );
  await fc.assert(law, { seed: 88, numRuns: 6, endOnFailure: true });
  expect(replacements).toBeGreaterThan(10);
});

test('[YJS-3] an extent contains another exactly if its updates have all changes of the other', async () => {
  const edits = fc.array(fc.tuple(fc.nat(20), fc.integer({ min: -3, max: 3 }), fc.boolean()), { maxLength: 40 });
  const law = fc.property(edits, (edits) => {
    const doc = newDoc();
    const text = doc.getText();
    const updates: Uint8Array[] = [];
    const kept: Uint8Array[] = [];
    let isKept = false;
    doc.on('updateV2', (update) => [updates.push(update), isKept && kept.push(update)]);
    for (const [at, count, keeps] of edits) {
      isKept = keeps;
      if (count > 0) text.insert(at % (text.length + 1), 'x'.repeat(count));
      else if (text.length > 0) text.delete(at % text.length, Math.min(-count, text.length - (at % text.length)));
    }
    const whole = extentOf(merged(kept));
    expect(whole).toEqual(unionOf(kept.map(extentOf)));
    for (const update of updates) expect(contains(whole, extentOf(update))).toBe(kept.includes(update));
    const others = updates.filter((update) => !kept.includes(update));
    expect(without(extentOf(merged(updates)), whole)).toEqual(unionOf(others.map(extentOf)));
    const copy = new Doc();
    applyUpdateV2(copy, merged([merged(kept), merged(others)]));
    expect(copy.getText().toString()).toBe(text.toString());
  });
  await fc.assert(law, { seed: 78, numRuns: 200 });
});
