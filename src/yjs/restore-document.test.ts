/** Restores of documents, on a store that is only a map. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import type { DocumentValues } from '../store/extensions/document-tools.ts';
import { settleRestores } from './concurrent-restores.ts';
import { excerptOf } from './excerpt.ts';
import { extentOf, without } from './extent.ts';
import { applyAll } from './merge.ts';
import { compareDocument } from './restore-document.ts';
import { docOf, logOf } from './stored-document.ts';

const prefix = 'yjs/note/';

class Room {
  readonly keys: Map<string, Uint8Array[]>;

  constructor(keys: DocumentValues = new Map()) {
    this.keys = new Map(keys);
  }

  readonly put = async (key: string, value: Uint8Array) => this.keys.set(key, [...(this.keys.get(key) ?? []), value]);
  doc = () => docOf(logOf(prefix, this.keys));
  text = () => this.doc().getText().toString();

  /** Returns a backup. */
  edit(change: (text: Y.Text, doc: Y.Doc) => unknown): DocumentValues {
    const doc = this.doc();
    doc.clientID = ++clients;
    doc.on('updateV2', (update) => this.put(`${prefix}1`, update));
    change(doc.getText(), doc);
    return new Map(this.keys);
  }

  /** Resolves with the state that the document had. */
  async restore(backup: DocumentValues) {
    const { state, write } = compareDocument(prefix, backup, new Map(this.keys));
    if (state !== 'present') await write({ put: this.put } as never, 'ada');
    return state;
  }

  async meet(other: Room): Promise<void> {
    for (const [key, values] of other.keys) for (const value of values) await this.put(key, value);
  }
}

let clients = 0;

const correct = (old: string, by: string) => (text: Y.Text) => {
  const at = `${text}`.indexOf(old);
  text.delete(at, old.length);
  text.insert(at, by);
};

const wipe = (text: Y.Text) => text.delete(0, text.length);

test('[BACK-4] formats, embeds, XML and nested types come back after each wipe, once', async () => {
  const room = new Room();
  const backup = room.edit((text, doc) => {
    text.insert(0, 'Green 🍵 tea');
    text.format(0, 5, { bold: true });
    text.insertEmbed(6, { image: 'cup' });
    const paragraph = new Y.XmlElement('p');
    doc.getXmlFragment('xml').push([paragraph]);
    paragraph.setAttribute('align', 'left');
    paragraph.push([new Y.XmlText('rum')]);
    doc.getMap('map').set('list', Y.Array.from([1, 2, new Y.Map([['name', new Y.Text('Ada')]])] as never[]));
  });
  const shown = (doc = room.doc()) => [
    doc.getText().toDelta(),
    `${doc.getXmlFragment('xml')}`,
    doc.getMap('map').toJSON(),
  ];
  const before = shown();
  for (const _ of [1, 2]) {
    room.edit((text, doc) => [wipe(text), doc.getXmlFragment('xml').delete(0), doc.getMap('map').clear()]);
    for (const state of ['missing', 'present']) {
      expect(await room.restore(backup)).toBe(state);
      expect(shown()).toEqual(before);
    }
  }
});

test.each([
  ['paragraph', 'missing'],
  ['image', 'changed'],
])('[BACK-4] a document with only an empty %s is %s', async (name, state) => {
  const room = new Room();
  const backup = room.edit((text) => text.insert(0, 'tea'));
  const element = new Y.XmlElement(name);
  element.setAttribute('id', '1');
  room.edit((text, doc) => [correct('tea', '\n')(text), doc.getXmlFragment('xml').push([element])]);
  expect(await room.restore(backup)).toBe(state);
  expect([room.text(), room.doc().getXmlFragment('xml').length]).toEqual(['tea', 0]);
});

test('[BACK-4] the correction of an offline device keeps its place in a replaced document', async () => {
  const room = new Room();
  const backup = room.edit((text) => text.insert(0, 'Take 5 mg on Monday.'));
  const phone = new Room(room.edit(correct('5', '2')));
  phone.edit(correct('Monday', 'Friday'));
  expect(await room.restore(backup)).toBe('changed');
  await room.meet(phone);
  expect(room.text()).toBe('Take 5 mg on Friday.');
});

/** Changes only the characters that differ, as an editor's binding does. */
const rewrite = (wanted: string) => (text: Y.Text) => {
  const [old, next] = [[...`${text}`], [...wanted]];
  let at = 0;
  for (; old.length > 0 && old[0] === next[0]; next.shift()) at += old.shift()?.length ?? 0;
  while (old.length > 0 && old.at(-1) === next.at(-1)) for (const each of [old, next]) each.pop();
  text.delete(at, old.join('').length);
  text.insert(at, next.join(''));
};

test.each([
  ['5', '3', '1'],
  ['15', '23', '24'],
  ['15', '13', '23'],
  ['5', '3', '30'],
  ['50', '5', '7'],
  ['5', '50', '60'],
  ['five big', '3 small', '1 small'],
  ['🍵🍵', '🥛🥛', '🥛2🥛'],
])('[BACK-10] a restore of "%s" over "%s" gives way to the offline correction "%s"', async (saved, now, corrected) => {
  const room = new Room();
  const backup = room.edit(rewrite(`Give ${saved} mg on Monday.`));
  room.edit(rewrite(`Give ${now} mg on Monday.`));
  const phone = new Room(room.edit(correct('Monday', 'Friday')));
  phone.edit(rewrite(`Give ${corrected} mg on Friday.`));
  await room.restore(backup);
  await room.meet(phone);
  expect(room.text()).toBe(`Give ${corrected} mg on Monday.`);
  await room.restore(backup);
  expect(room.text()).toBe(`Give ${saved} mg on Monday.`);
});

test('[BACK-10] a correction wins on a phone that has missed the replaced text too', async () => {
  const room = new Room();
  const backup = room.edit(rewrite('Give 50 mg.'));
  const phone = new Room(backup);
  phone.edit(correct('5', '1'));
  room.edit(correct('5', '3'));
  await room.restore(backup);
  await room.meet(phone);
  expect(room.text()).toBe('Give 10 mg.');
});

const wordsFrom = (...units: string[]) => fc.string({ unit: fc.constantFrom(...units), minLength: 1, maxLength: 5 });

test('[BACK-10] a restore and any concurrent correction of a word end as one of the two', async () => {
  const dose = wordsFrom('1', '2', '3').map((word) => `Give ${word} mg.`);
  const property = fc.asyncProperty(dose, dose, dose, async (saved, now, corrected) => {
    const room = new Room();
    const backup = room.edit(rewrite(saved));
    const phone = new Room(room.edit(rewrite(now)));
    phone.edit(rewrite(corrected));
    await room.restore(backup);
    await room.meet(phone);
    expect([saved, corrected]).toContain(room.text());
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

/** An open editor: it settles restores after each update, and stores those changes with its next edit. */
class Reader {
  readonly room = new Room();
  readonly doc = new Y.Doc();
  text = () => this.doc.getText().toString();

  take(updates: readonly Uint8Array[]): this {
    for (const update of updates) {
      void this.room.put(`${prefix}1`, update);
      this.doc.transact((transaction) => {
        applyAll(this.doc, [update]);
        settleRestores(transaction, [logOf(prefix, this.room.keys)]);
      });
    }
    return this;
  }

  /** The high client id puts its text after most concurrent text. */
  write(wanted: string): Uint8Array[] {
    this.doc.clientID = 2 ** 32 - ++clients;
    rewrite(wanted)(this.doc.getText());
    const unstored = without(extentOf(Y.encodeStateAsUpdateV2(this.doc)), logOf(prefix, this.room.keys).extent());
    const updates = [excerptOf(this.doc, unstored) ?? []].flat();
    this.take(updates);
    return updates;
  }
}

const give = (dose: string) => `Give ${dose} mg`;
const updatesOf = ({ keys }: Room) => [...keys.values()].flat();

/** A step restores the backup with that index, or types that dose. Each step adds a backup, and the first two are `saved` and `now`. */
async function whileOffline(saved: string, now: string, corrected: string, steps: readonly (number | string)[]) {
  const room = new Room();
  const backups = [saved, now].map((dose) => room.edit(rewrite(give(dose))));
  const [shared, online] = [updatesOf(room), [] as Uint8Array[]];
  for (const step of steps) {
    if (typeof step === 'number') await room.restore(backups[step] ?? room.keys);
    else room.edit((text, doc) => doc.transact(() => rewrite(give(step))(text)));
    online.push(...updatesOf(room).filter((update) => ![...shared, ...online].includes(update)));
    backups.push(new Map(room.keys));
  }
  return { shared, online, offline: new Reader().take(shared).write(give(corrected)) };
}

const ordersOf = <T>(all: readonly T[]): T[][] =>
  all.length === 0
    ? [[]]
    : all.flatMap((one) => ordersOf(all.filter((each) => each !== one)).map((rest) => [one, ...rest]));

/** Returns the text that readers show for each order of arrival. They must also agree after one of them types on. */
async function agreedText(story: Parameters<typeof whileOffline>, pick = 0): Promise<string> {
  const { shared, online, offline } = await whileOffline(...story);
  const readers = ordersOf([...online, ...offline]).map((order) => new Reader().take([...shared, ...order]));
  const writer = readers[pick % readers.length] as Reader;
  const text = writer.room.text();
  expect(new Set(readers.map((reader) => reader.text()))).toEqual(new Set([text]));
  for (const next of [text.replace(' mg', '0 mg'), give('9')]) {
    const updates = writer.write(next);
    expect(new Set([writer.room.text(), ...readers.map((reader) => reader.take(updates).text())])).toEqual(
      new Set([next]),
    );
  }
  return text;
}

test.each([
  ['15', '13', '23', [0, 1], '23'],
  ['15', '13', '23', [0, 1, 0], '23'],
  ['11', '1', '71', [0, '1', 0], '71'],
  ['15', '13', '23', [0, '16', 1], '23'],
  ['five big', '3 small', '1 small', [0, 1], '1 small'],
  ['15', '13', '23', [0, '16'], '23 16'],
  ['15', '13', '14', [0, '16'], '14 16'],
  ['15', '13', '23', [0, '150'], '23 150'],
  ['15', '13', '23', [0, '5'], '23 5'],
  ['15', '13', '23', [0, '15 more'], '23 more'],
])(
  '[BACK-10] with "%s" saved, "%s" corrected offline to "%s", and the steps %j, all read "%s"',
  async (saved, now, corrected, steps, dose) => {
    expect(await agreedText([saved, now, corrected, steps])).toBe(give(dose));
  },
);

test('[BACK-10] an edited word stays whole if a reader has stored that its restore gave way', async () => {
  const { shared, online, offline } = await whileOffline('15', '13', '23', [0, '16']);
  const phone = new Reader().take([...shared, ...offline, ...online.slice(0, 1)]);
  const stored = phone.write('Give 23 mg!');
  const other = new Reader().take([...shared, ...online, ...offline, ...stored]);
  for (const reader of [phone.take(online.slice(1)), other, other.room]) expect(reader.text()).toBe('Give 23 16 mg!');
});

test('[BACK-10] a backup from before the edit of a restored word comes back exactly', async () => {
  const { shared, online, offline } = await whileOffline('15', '13', '23', [0, '16']);
  const reader = new Reader().take([...shared, ...offline, ...online.slice(0, 1)]);
  const backup = new Map(reader.room.keys);
  await reader.take(online.slice(1)).room.restore(backup);
  expect(reader.room.text()).toBe(give('23'));
});

test('[BACK-10] two phones that have missed different restores both keep their words', async () => {
  const { shared, online, offline } = await whileOffline('15', '13', '23', [0, 1]);
  const second = new Reader().take([...shared, ...online.slice(0, 1)]).write(give('16'));
  for (const order of ordersOf([...online, ...offline, ...second]))
    expect(new Reader().take([...shared, ...order]).text()).toBe(give('23 16'));
});

test('[BACK-10] after successive restores and edits, all readers show the same whole words', async () => {
  const dose = wordsFrom('1', '2', '3');
  const correction = fc.tuple(fc.nat(5), fc.nat(2));
  const steps = fc.array(fc.oneof(fc.nat(2), dose), { minLength: 1, maxLength: 2 });
  const property = fc.asyncProperty(
    dose,
    dose,
    correction,
    steps,
    fc.nat(),
    async (saved, now, [at, cut], steps, pick) => {
      fc.pre(saved !== now);
      const corrected = `${now.slice(0, at)}7${now.slice(at + cut)}`;
      const doses = [saved, now, saved];
      let typed = '';
      for (const step of steps) {
        const next = typeof step === 'number' ? (doses[step] ?? '') : step;
        if (next !== doses.at(-1)) typed = next === step ? next : '';
        doses.push(next);
      }
      // A user who types the restored word again may have left no edit.
      const words = typed === saved ? [typed, ''] : [typed];
      const text = await agreedText([saved, now, corrected, [0, ...steps]], pick);
      expect(words.map((word) => give(`${corrected} ${word}`.trim()))).toContain(text);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 40 });
});

test('[BACK-10] no edit that follows a restore undoes it', async () => {
  const steps = fc.array(fc.tuple(wordsFrom('1', '2', ' '), fc.nat(4)), { minLength: 6, maxLength: 6 });
  const property = fc.asyncProperty(steps, async (steps) => {
    const [room, backups] = [new Room(), [] as DocumentValues[]];
    for (const [words, pick] of steps) {
      backups.push(room.edit(rewrite(`a${words}`)));
      expect(room.text()).toBe(`a${words}`);
      const backup = backups[pick] ?? room.keys;
      await room.restore(backup);
      expect(room.text()).toBe(new Room(backup).text());
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});

test('[BACK-7] two devices that restore the same apart get the text once, with the edits of both', async () => {
  const room = new Room();
  const backup = room.edit((text) => text.insert(0, 'Take 5 mg on Monday.'));
  const other = new Room(room.edit(wipe));
  await Promise.all([room.restore(backup), other.restore(backup)]);
  room.edit(correct('5', '2'));
  other.edit(correct('Monday', 'Friday'));
  await room.meet(other);
  expect(room.text()).toBe('Take 2 mg on Friday.');
});

test('[BACK-7] successive restores that lose to a concurrent one leave none of their words', async () => {
  const room = new Room();
  const [one, two] = [room.edit(rewrite('Give 15')), room.edit(rewrite('Give 14'))];
  const short = new Room().edit(rewrite('Stop'));
  const other = new Room(room.edit(rewrite('Give 13')));
  for (const backup of [one, two]) await room.restore(backup);
  await other.restore(short);
  await room.meet(other);
  expect(room.text()).toBe('Stop');
});

test('[BACK-7] no copy goes that a user has edited', async () => {
  const room = new Room();
  const [one, two] = [room.edit((text) => text.insert(0, '(5 mg)')), room.edit(correct('5', '2'))];
  const other = new Room(room.edit(wipe));
  await Promise.all([room.restore(one), other.restore(two)]);
  room.edit(correct('mg', 'ml'));
  other.edit(correct('mg', 'drops'));
  await room.meet(other);
  expect(['(5 ml) (2 drops)', '(2 drops) (5 ml)']).toContain(room.text());
});

test('[BACK-4] a long document that was deleted comes back', async () => {
  const long = 'tea '.repeat(70_000);
  const backup = new Room().edit((text) => text.insert(0, long));
  const room = new Room(new Map([[`${prefix}deleted-1`, [new Uint8Array()]]]));
  expect(await room.restore(backup)).toBe('missing');
  expect(room.text() === long).toBe(true);
});

type Change = (text: Y.Text, at: number, length: number, doc: Y.Doc) => unknown;

const ofText: Change[] = [
  (text, at, length) => text.insert(at, `${clients} `.padEnd(length, 'x')),
  (text, at, length) => text.insert(at, 'i'.repeat(length), { italic: true }),
  (text, at, length) => text.delete(at, Math.min(length, text.length - at)),
  (text, at, length) => text.format(at, Math.min(length, text.length - at), { bold: length % 2 === 0 || null }),
  wipe,
];
const ofMap: Change[] = [
  (_, at, length, doc) => doc.getMap('map').set(`${length % 2}`, Y.Array.from([at, length])),
  (_, at, length, doc) =>
    doc
      .getMap<Y.Array<number>>('map')
      .get(`${length % 2}`)
      ?.insert(1, [at]),
  (_, __, length, doc) => doc.getMap('map').delete(`${length % 2}`),
];

/** Each edit returns a backup. */
const editsOf = (changes: Change[]) =>
  fc.array(
    fc.tuple(fc.constantFrom(...changes), fc.nat(30), fc.integer({ min: 1, max: 6 })).map(
      ([change, at, length]) =>
        (room: Room) =>
          room.edit((text, doc) => change(text, at % (text.length + 1), length, doc)),
    ),
    { minLength: 6, maxLength: 12 },
  );

function shownBy(keys: DocumentValues | undefined) {
  const doc = new Room(keys).doc();
  const runs: { insert: string; attributes?: object }[] = doc.getText().toDelta();
  return [
    runs.flatMap(({ insert, attributes }) => [...insert].map((each) => [each, attributes])),
    doc.getMap('map').toJSON(),
  ];
}

const hasText = (backup: DocumentValues): boolean => new Room(backup).text() !== '';

test('[BACK-4] after any edits and restores, a restore gives exactly the backup, and a second one writes nothing', async () => {
  const property = fc.asyncProperty(editsOf([...ofText, ...ofMap]), fc.nat(), async (edits, pick) => {
    const room = new Room();
    const backups = [new Room().edit((text) => text.insert(0, 'of another room'))];
    for (const [at, edit] of edits.entries()) {
      backups.push(edit(room));
      const backup = backups[pick % backups.length];
      if (at % 3 !== 2 || !backup || !hasText(backup)) continue;
      await room.restore(backup);
      expect(shownBy(room.keys)).toEqual(shownBy(backup));
      expect(await room.restore(backup)).toBe('present');
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test('[BACK-7] two devices that restore any two backups apart end with one of them', async () => {
  const property = fc.asyncProperty(editsOf(ofText), fc.nat(), fc.nat(), async (edits, ...picks) => {
    const room = new Room();
    const backups = [room.edit((text) => text.insert(0, 'Take 5 mg.')), ...edits.map((edit) => edit(room))].filter(
      hasText,
    );
    const [one = room.keys, two = room.keys] = picks.map((pick) => backups[pick % backups.length]);
    const other = new Room(room.keys);
    await Promise.all([room.restore(one), other.restore(two)]);
    await room.meet(other);
    expect([shownBy(one), shownBy(two)]).toContainEqual(shownBy(room.keys));
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test('[BACK-4] the backup of an empty document undoes a restore', async () => {
  const room = new Room();
  const [full, empty] = [room.edit(rewrite('Tea')), room.edit(wipe)];
  await room.restore(full);
  expect([await room.restore(empty), room.text()]).toEqual(['changed', '']);
  room.edit(rewrite('\n'));
  expect(await room.restore(empty)).toBe('present');
});
