import { expect, test } from 'vitest';
import { applyUpdate, Doc, encodeStateAsUpdate, XmlElement, XmlText } from 'yjs';
import { plainTextOf } from './plain-text.ts';

test('texts, blocks, lists and maps read as plain text, without knowledge of their types', () => {
  const [doc, copy] = [new Doc(), new Doc()];
  doc.getText('note').insert(0, 'green black tea');
  doc.getText('note').delete(6, 6);
  doc.getText('note').format(0, 3, { bold: true });
  for (const text of ['one', 'two']) {
    const paragraph = new XmlElement('paragraph');
    paragraph.insert(0, [new XmlText(text)]);
    doc.getXmlFragment('rich').push([paragraph]);
  }
  doc.getMap('map').set('cups', 2);
  doc.getArray('list').push(['a', { b: 1 }]);
  applyUpdate(copy, encodeStateAsUpdate(doc));
  expect(plainTextOf(copy)).toBe('list:\n"a"\n{"b":1}\n\nmap:\ncups: 2\n\nnote:\ngreen tea\n\nrich:\none\ntwo');
});
