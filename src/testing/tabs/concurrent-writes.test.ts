import { expect, test } from 'vitest';
import type { Edit } from '../../collection/editing/edit.ts';
import { ItemWriter } from '../../collection/editing/item-writer.ts';
import { ConcurrentWrites } from './concurrent-writes.ts';

function recorded(...groups: Record<string, string | undefined>[]): string[] {
  const writes = new ConcurrentWrites<string>();
  for (const group of groups) {
    const versions = Object.entries(group).map(([dot, text]) => ({ dot, text, size: 7 }));
    writes.take('ada', { kind: 'siblings', node: 'n', key: 'tea', versions });
  }
  for (const writer of ['ada', 'ben']) writes.take(writer, { kind: 'writer', node: 'n', writer });
  return writes.text((place) => place).split('\n');
}

test('a conflict that several tabs report is listed once, with each value that one of them could read', () => {
  const item = '{"count":1,"$tabring":{"at":5}}';
  expect(recorded({ 'ada:1': item, 'ben:1': undefined }, { 'ada:1': undefined, 'ben:1': item })).toEqual([
    '"tea"',
    '  ada: {"count":1}',
    '  ben: {"count":1}',
  ]);
});

test('versions are listed together only if a node has stored them side by side', () => {
  const first = { 'ada:1': 'a', 'ben:1': 'b' };
  expect(recorded(first, { ...first, 'bot:1': '\u0000' }, first, { 'ada:2': 'c', 'ben:2': undefined })).toEqual([
    ...['"tea"', '  ada: a', '  ben: b', '  unknown writer (version bot:1): 7 bytes'],
    ...['"tea"', '  ada: c', '  ben: 7 bytes'],
  ]);
  expect(recorded()).toEqual(['No tab has stored concurrent versions of a key.']);
});

test('a counter is marked, unless both versions have set it', () => {
  const edited = (texts: string[], editor: string, edit: Edit): string =>
    new ItemWriter('tea', editor).write(texts, [edit], 1000).text ?? '';
  const increment: Edit = { kind: 'increment', field: 'count', by: 1 };
  const shared = edited([edited([], 'ada', { kind: 'set', fields: { count: 1 } })], 'ada', increment);
  const headingAfter = (edit: Edit) =>
    recorded({ 'ada:3': edited([shared], 'ada', edit), 'ben:1': edited([shared], 'ben', edit) })[0];
  expect(headingAfter(increment)).toBe('"tea" (counters, whose increments add up: count)');
  expect(headingAfter({ kind: 'patch', fields: { count: 3 } })).toBe('"tea"');
});

test('a list that may be cut off says so', () => {
  const many = Array.from({ length: 100 }, (_, at) => ({ [`ada:${at}`]: 'a', [`ben:${at}`]: 'b' }));
  expect(recorded(...many).at(-1)).toContain('There may be more');
});
