/** Yjs drops an edit inside a nested type that another user has deleted. A restore neither causes nor repairs that. */
import { afterEach, expect, test } from 'vitest';
import { initProseMirrorDoc, updateYFragment } from 'y-prosemirror';
import { applyUpdate, Doc, encodeStateAsUpdate } from 'yjs';
import { plainTextOf } from '../../../src/yjs/plain-text.ts';
import { closeDevices, Device } from '../../../src/yjs/restore.fixture.ts';
import { schema } from '../../../src/yjs/restores/editors.fixture.ts';

afterEach(closeDevices);

const write =
  (...lines: string[]) =>
  (doc: Doc) => {
    const fragment = doc.getXmlFragment('xml');
    const paragraphs = lines.map((line) => schema.node('paragraph', null, line ? schema.text(line) : []));
    updateYFragment(doc, fragment, schema.node('doc', null, paragraphs), initProseMirrorDoc(fragment, schema).meta);
  };

test('without a provider, y-prosemirror loses an edit when it joins the two texts of a paragraph', () => {
  const [ada, ben] = [Object.assign(new Doc(), { clientID: 1 }), Object.assign(new Doc(), { clientID: 2 })];
  const send = (from: Doc, to: Doc) => applyUpdate(to, encodeStateAsUpdate(from));
  write('')(ada);
  send(ada, ben);
  write('tea ')(ada);
  write('milk')(ben);
  send(ben, ada);
  write('green tea milk')(ada);
  write('milk honey')(ben);
  send(ben, ada);
  send(ada, ben);
  expect([ada, ben].map(plainTextOf)).toEqual(['green tea milk', 'green tea milk']);
});

test('[BACK-10] an edit in a deleted and restored paragraph is a conflict, whose version has the deletion', async () => {
  const ada = await new Device().edit(write('tea', 'milk'));
  const [backup, ben] = [ada.backup(), await ada.reopened()];
  await ada.edit(write('tea'));
  await ben.edit(write('tea', 'milk honey'));
  const plain = new Doc();
  for (const { doc } of [ada, ben]) applyUpdate(plain, encodeStateAsUpdate(doc));
  expect(plainTextOf(plain)).toBe('tea');
  await ada.restore(backup);
  await ada.meet(ben);
  for (const device of [ada, ben, await ben.reopened()])
    expect([device.text(), ...device.conflicts()]).toEqual(['tea\nmilk', 'tea']);
});
