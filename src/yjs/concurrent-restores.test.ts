import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { Device } from './restore.fixture.ts';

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
