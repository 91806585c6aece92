/** Restores of documents, on a store that is only a map. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import type { DocumentValues } from '../store/extensions/document-tools.ts';
import { compareDocument } from './restore-document.ts';
import { docOf, logOf } from './stored-document.ts';

const prefix = 'yjs/note/';

class Room {
  readonly keys: Map<string, Uint8Array[]>;

  constructor(keys: DocumentValues = new Map()) {
    this.keys = new Map(keys);
  }

  readonly put = async (key: string, value: Uint8Array) => this.keys.set(key, [...(this.keys.get(key) ?? []), value]);
  doc = () => docOf(logOf(prefix, this.keys).updates());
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

test('formats, embeds, XML and nested types come back after each wipe, once', async () => {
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
])('a document with only an empty %s is %s', async (name, state) => {
  const room = new Room();
  const backup = room.edit((text) => text.insert(0, 'tea'));
  const element = new Y.XmlElement(name);
  element.setAttribute('id', '1');
  room.edit((text, doc) => [correct('tea', '\n')(text), doc.getXmlFragment('xml').push([element])]);
  expect(await room.restore(backup)).toBe(state);
  expect([room.text(), room.doc().getXmlFragment('xml').length]).toEqual(['tea', 0]);
});

test('the correction of an offline device keeps its place in a replaced document', async () => {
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

const wordsFrom = (...units: string[]) => fc.string({ unit: fc.constantFrom(...units), minLength: 1, maxLength: 5 });

test('no edit that follows a restore undoes it', async () => {
  const steps = fc.array(fc.tuple(wordsFrom('1', '2', ' '), fc.nat(4)), { minLength: 6, maxLength: 6 });
  const property = fc.property(steps, async (steps) => {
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

test('a long document that was deleted comes back', async () => {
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

test('after any edits and restores, a restore gives exactly the backup, and a second one writes nothing', async () => {
  const property = fc.property(editsOf([...ofText, ...ofMap]), fc.nat(), async (edits, pick) => {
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
  const property = fc.property(editsOf(ofText), fc.tuple(fc.nat(), fc.nat()), async (edits, picks) => {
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

test('the backup of an empty document undoes a restore', async () => {
  const room = new Room();
  const [full, empty] = [room.edit(rewrite('Tea')), room.edit(wipe)];
  await room.restore(full);
  expect([await room.restore(empty), room.text()]).toEqual(['changed', '']);
  room.edit(rewrite('\n'));
  expect(await room.restore(empty)).toBe('present');
});
