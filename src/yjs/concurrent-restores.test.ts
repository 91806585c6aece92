import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { Device } from './restore.fixture.ts';
import { jsonOf } from './shown-content.ts';

const correct =
  (old: string, by: string, textIn = (doc: Y.Doc) => doc.getText()) =>
  (doc: Y.Doc) => {
    const at = `${textIn(doc)}`.indexOf(old);
    textIn(doc).delete(at, old.length);
    textIn(doc).insert(at, by);
  };

const lastBlock = (doc: Y.Doc) => doc.getArray<Y.Text>('list').toArray().at(-1) as Y.Text;
const addBlock = (text: string) => (doc: Y.Doc) => doc.getArray('list').push([new Y.Text(text)]);

function agreed(room: Device, ...others: Device[]): string {
  for (const other of [...others, ...others]) for (const update of other.updates()) room.take([update]);
  for (const other of [...others.map((each) => each.take(room.updates())), room.compact().reopened()])
    expect(other.text()).toBe(room.text());
  return room.text();
}

test('[BACK-11] a removed block comes back with the edits of phones that return one by one', async () => {
  const room = new Device().edit(addBlock('Tea'));
  const backup = room.backup();
  room.edit(addBlock('Rum')).edit(addBlock('Give 13 mg on Monday'));
  const [one, two] = [
    room.reopened().edit(correct('1', '2', lastBlock)),
    room.reopened().edit(correct('Mon', 'Fri', lastBlock)),
  ];
  await room.restore(backup);
  expect(agreed(room.compact(), one)).toBe('Tea\nGive 23 mg on Monday');
  room.edit(correct('Give', 'Take', lastBlock));
  await room.restore(backup);
  expect(agreed(room, one)).toBe('Tea');
  expect(agreed(room, one, two)).toBe('Tea\nTake 23 mg on Friday');
  expect(
    agreed(
      room.edit((doc) => doc.getArray('list').delete(1)),
      one,
      two,
    ),
  ).toBe('Tea');
});

test.each(['new', 'old'])('[BACK-11] the edited value of the %s key of a map comes back', async (key) => {
  const room = new Device().edit((doc) => doc.getMap().set('old', new Y.Text('Tea')));
  const backup = room.backup();
  room.edit((doc) =>
    doc.getMap().set(
      key,
      new Y.Map([
        ['name', 'Rum'],
        ['count', '1'],
      ]),
    ),
  );
  const phone = room.reopened().edit((doc) => doc.getMap<Y.Map<string>>().get(key)?.set('count', '2'));
  await room.restore(backup);
  agreed(room, phone);
  expect(room.doc.getMap().toJSON()[key]).toEqual({ name: 'Rum', count: '2' });
});

test('[BACK-7] a dropped text returns whole if its edit arrives late', async () => {
  const room = new Device().edit(correct('', '(5 mg)'));
  const [one, two] = [room.backup(), room.edit(correct('5', '2')).backup()];
  const phone = room.edit(correct('(2 mg)', '')).reopened();
  await Promise.all([room.restore(one), phone.restore(two)]);
  const reader = room
    .reopened()
    .take(phone.updates())
    .edit(() => undefined)
    .compact();
  const text = agreed(reader, room.edit(correct('mg', 'ml')), phone.edit(correct('mg', 'drops')));
  expect(['(5 ml) (2 drops)', '(2 drops) (5 ml)']).toContain(text);
});

test('[BACK-7] a dropped block returns whole if its edit arrives late', async () => {
  const room = new Device().edit(addBlock('5 mg'));
  const [one, two] = [room.backup(), room.edit(correct('5', '2', lastBlock)).backup()];
  const phone = room.edit((doc) => doc.getArray('list').delete(0)).reopened();
  await Promise.all([room.restore(one), phone.restore(two)]);
  const reader = room
    .reopened()
    .take(phone.updates())
    .edit(() => undefined)
    .compact();
  const text = agreed(reader, room.edit(correct('mg', 'ml', lastBlock)), phone.edit(correct('mg', 'drops', lastBlock)));
  expect(text.split('\n').sort()).toEqual(['2 drops', '5 ml']);
});

const older: { text: string; updates: string[] }[] = JSON.parse(
  readFileSync(new URL('older-restores.json', import.meta.url), 'utf8'),
);

test.each(older)('[BACK-10] a recorded document with an older note still reads $text', ({ text, updates }) => {
  const stored = updates
    .map((line) => line.split(' '))
    .map(([key = '', value = '']) => [key, Uint8Array.from(Buffer.from(value, 'base64'))] as const);
  expect(new Device().take(stored).text()).toBe(text);
});

test('[BACK-10] a long passage that comes back adds few clients, since each one slows down all later edits', async () => {
  const room = new Device().edit(correct('', 'Tea'));
  const backup = room.backup();
  const phone = room.edit(correct('Tea', '🍵 and rum '.repeat(100))).reopened();
  const edited = phone.edit(correct('and', 'or')).text();
  await room.restore(backup);
  expect(agreed(room, phone)).toBe(edited);
  expect(room.doc.store.clients.size).toBeLessThan(10);
});

test('[BACK-10] overlapping passages of two restores come back once', async () => {
  const room = new Device().edit(correct('', 'Tea'));
  const one = room.backup();
  const start = 'Give '.repeat(50);
  const two = room.edit(correct('Tea', `${start}13`)).backup();
  room.edit((doc) => doc.getText().insert(start.length + 2, '0 mg'));
  const [rival, phone] = [room.reopened(), room.reopened().edit(correct('mg', 'ml'))];
  await Promise.all([room.restore(one), rival.restore(two)]);
  for (const device of [room, rival]) device.take(phone.updates()).edit(() => undefined);
  expect(agreed(room, rival, phone)).toBe(`${start}130 ml`);
});

test('[BACK-11] an edited text comes back with the line break before it', async () => {
  const room = new Device().edit((doc) => doc.getXmlFragment().push([new Y.XmlText('Tea')]));
  const backup = room.backup();
  room.edit((doc) => doc.getXmlFragment().push([new Y.XmlElement('br'), new Y.XmlText('Rum')]));
  const phone = room.reopened().edit(correct('Rum', 'Gin', (doc) => doc.getXmlFragment().get(2) as Y.XmlText));
  await room.restore(backup);
  agreed(room, phone);
  expect(`${room.doc.getXmlFragment()}`).toBe('Tea<br></br>Gin');
});

test('[BACK-10] a later restore that has arrived only in part is no edit of a passage', async () => {
  const room = new Device().edit(correct('', 'Tea or milk'));
  const one = room.backup();
  const two = room.edit(correct('ea', 'oast')).backup();
  await room.restore(one);
  const reader = room.reopened();
  const phone = room.reopened().edit((doc) => doc.getText().insert(11, 's'));
  await room.meet(phone).restore(two);
  reader.take(room.updates().slice(-1));
  expect(agreed(room, reader)).toBe('Toast or milk');
});

test('[BACK-11] an edited block that one restore removes and another changes comes back as its author left it', async () => {
  const room = new Device().edit(addBlock('Tea'));
  const one = room.backup();
  const two = room.edit(addBlock('Give 15 mg')).backup();
  room.edit(correct('15', '130', lastBlock));
  const [rival, phone] = [room.reopened(), room.reopened().edit(correct('1', '2', lastBlock))];
  await Promise.all([room.restore(one), rival.restore(two)]);
  expect(agreed(room, rival, phone)).toBe('Tea\nGive 230 mg');
});

type Edit = (doc: Y.Doc) => unknown;

/** The room restores the state before the `mistake`, while a phone edits offline. */
async function restoredBeside(saved: Edit, mistake: Edit, ...offline: Edit[]): Promise<[room: Device, phone: Device]> {
  const room = new Device().edit(saved);
  const backup = room.backup();
  const phone = room.edit(mistake).reopened();
  for (const edit of offline) phone.edit(edit);
  await room.restore(backup);
  agreed(room.compact(), phone);
  for (const other of [phone, room.reopened()]) expect(jsonOf(other.doc)).toBe(jsonOf(room.doc));
  return [room, phone];
}

test.each([
  ['at once', [correct('asdf', '')], 'Gran, thank you Tim'],
  ['in steps', [correct('df', ''), correct('as', '')], 'Gran, thank you Tim'],
  ['and types', [correct('asdf', ''), correct(', ', ', hello')], 'Gran, hello Tim'],
  ['with the text around it', [correct(', asdf Tim', '')], 'Gran'],
])('[BACK-14] a phone deletes the replaced text %s', async (_, offline, text) => {
  const [room, phone] = await restoredBeside(
    correct('', 'Gran, thank you Tim'),
    correct('thank you', 'asdf'),
    ...offline,
  );
  expect(room.text()).toBe(text);
  const shortened = phone.edit((doc) => doc.getText().delete(text.length - 4, 4));
  expect(agreed(room, shortened)).toBe(text.slice(0, -4));
});

test('[BACK-14] restored lines stay beside a passage that comes back', async () => {
  const saved = 'Buy tea\nCall Gran';
  const [room] = await restoredBeside(correct('', saved), correct(saved, 'Rum'), correct('um', 'ice'));
  expect(room.text()).toBe(`Rice ${saved}`);
});

test('[BACK-14] lines that come back after a restore and its undoing show once', async () => {
  const room = new Device().edit(correct('', 'Tea'));
  const backups = [room.backup(), room.edit(correct('Tea', 'Rum\nGin')).backup()];
  const phone = room.reopened().edit(correct('um', 'ice'));
  for (const backup of backups) await room.restore(backup);
  expect(agreed(room, phone)).toBe('Rice\nGin');
});

const apply =
  (...delta: object[]): Edit =>
  (doc) =>
    doc.getText().applyDelta(delta);
const bold = { bold: true };

/** Formatted text is in capitals. */
const styled = ({ doc }: Device): string =>
  doc
    .getText()
    .toDelta()
    .map(
      ({ insert, attributes }: { insert: string; attributes?: object }) =>
        Object(insert).image ?? (attributes ? insert.toUpperCase() : insert),
    )
    .join('');

test.each([
  [
    'inside it',
    apply({ retain: 4 }, { insert: 'hot', attributes: bold }, { insert: { image: '🍵' } }, { insert: 'rum ' }),
    'buy HOT🍵ram tea now',
  ],
  [
    'that begin before it',
    apply({ retain: 4, attributes: bold }, { insert: 'rum ', attributes: bold }),
    'buy RAM tea now',
  ],
  [
    'that end after it',
    apply({ retain: 4 }, { insert: 'rum ', attributes: bold }, { retain: 5, attributes: bold }),
    'buy RAM TEA now',
  ],
])('[BACK-15] a passage comes back with the formats and images %s', async (_, mistake, text) => {
  const [room] = await restoredBeside(correct('', 'buy tea now'), mistake, (doc) => {
    const at = doc.getText().length - 'um tea now'.length;
    doc.getText().delete(at, 1);
    doc.getText().insert(at, 'a');
  });
  expect(styled(room)).toBe(text);
});

test.each([
  ['changes', 4, 7, '/b', 'see THE MAP and go'],
  ['extends', 0, 7, '/a', 'SEE THE MAP and go'],
  ['shortens', 4, 4, null, 'see the MAP and go'],
])('[BACK-15] a removed link that a phone %s does not spread', async (_, at, length, link, text) => {
  const [room] = await restoredBeside(
    correct('', 'see the map and go'),
    (doc) => doc.getText().format(4, 7, { link: '/a' }),
    (doc) => doc.getText().format(at, length, { link }),
  );
  expect(styled(room)).toBe(text);
});

test.each([0, 1])('[BACK-7] devices agree if restorer %i retypes all its restored text', async (typist) => {
  const room = new Device().edit(correct('', 'Give 5 mg'));
  const [one, two] = [room.backup(), room.edit(correct('5', '2')).backup()];
  const phone = room.edit(correct('2', '7')).reopened();
  await Promise.all([room.restore(one), phone.restore(two)]);
  const reader = room.reopened().take(phone.updates());
  [room, phone][typist]?.edit(apply({ retain: 5 }, { delete: 1 }, { insert: '9' }));
  expect(agreed(reader, room, phone)).toContain('9');
});

test('[BACK-10] an edit of a restore that has arrived only in part is no edit of its rival', async () => {
  const room = new Device().edit(correct('', 'Give 5 mg on Monday'));
  const [one, two] = [room.backup(), room.edit(correct('5', '22')).backup()];
  const reader = room.edit(correct('22', '7')).reopened();
  const phone = room.reopened().edit((doc) => doc.getText().insert(19, 's'));
  await Promise.all([room.restore(one), phone.restore(two)]);
  const late = phone.reopened().edit(apply({ retain: 6 }, { insert: '0' }));
  reader.take(room.updates()).take(late.updates().slice(-2));
  expect(agreed(reader, late)).toContain('202');
});

test('[BACK-10] replaced text that arrives in parts after its restore is not taken for a deletion by a user', async () => {
  const room = new Device().edit(correct('', 'Tea now'));
  const backup = room.backup();
  for (const word of ['Rum ', 'Gin ']) room.edit((doc) => doc.getText().insert(room.text().indexOf('Tea'), word));
  await room.restore(backup);
  const [reader, updates] = [new Device(), room.updates()];
  for (const at of [0, 3, 1, 2]) reader.take(updates.slice(at, at + 1));
  expect(agreed(room, reader.compact())).toBe('Tea now');
});

test.each([
  ['deletes a restored word', [correct(' rum', '')]],
  ['retypes a restored word and edits the next', [correct('rum', 'oil'), correct('ice', 'rice')]],
])('[BACK-7] no words join if one of two restorers %s', async (_, edits) => {
  const room = new Device().edit(correct('', 'Buy tea'));
  const [one, two] = [room.backup(), room.edit(correct('tea', 'rum ice')).backup()];
  const phone = room.edit(correct('rum', 'gin')).reopened();
  await Promise.all([room.restore(one), phone.restore(two)]);
  for (const edit of edits) phone.edit(edit);
  expect(agreed(room, phone)).toMatch(/^Buy( (tea|rum|gin|oil|r?ice))+$/);
});

// The order of the two copies depends on their hashes.
test.each(['tea', 'rum', 'oil', 'jam'])('[BACK-7] typing after the dropped %s brings no copy back', async (word) => {
  const room = new Device().edit(correct('', `Give 5 of ${word}`));
  const [one, two] = [room.backup(), room.edit(correct('Give', 'Take')).backup()];
  const phone = room.edit(correct('5', '7')).edit(correct(word, 'gin')).reopened();
  await Promise.all([room.restore(one), phone.restore(two)]);
  const text = agreed(room, phone.edit(correct(` ${word}`, '')));
  expect(agreed(room.edit(apply({ retain: text.length }, { insert: '!' })), phone)).toBe(`${text}!`);
});
