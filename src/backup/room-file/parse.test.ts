import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { warningOfIgnored } from './ignored-fields.ts';
import { parseFile } from './parse.ts';

/** The key of each record, or the line of a damaged one. */
async function read(file: string): Promise<(string | number)[]> {
  const found = [];
  for await (const parsed of parseFile(file)) found.push('content' in parsed ? parsed.content.key : parsed.line);
  return found;
}

async function contentsOf(file: string): Promise<unknown[]> {
  const found = [];
  for await (const parsed of parseFile(file)) found.push('content' in parsed ? parsed.content.values : parsed.problem);
  return found;
}

test('an array is read with any white space between its tokens', async () => {
  const value = fc.oneof(fc.jsonValue({ maxDepth: 3 }), fc.constantFrom('"}],{\\', [{ key: 'inner', value: 1 }]));
  const spaces = fc.iterator(fc.constantFrom('', '', ' ', '\n', '\r\n\t', '\n\n  '), {
    minLength: Number.POSITIVE_INFINITY,
  });
  const property = fc.property(fc.array(value, { maxLength: 4 }), spaces, async (values, space) => {
    const records = values.map((value, at) => ({ key: `k${at}`, value }));
    const file = JSON.stringify(records).replace(
      /"(?:[^"\\]|\\.)*"|[[\]{},:]/gs,
      (token) => `${space.next().value}${token}${space.next().value}`,
    );
    expect(await read(file)).toEqual(records.map(({ key }) => key));
    expect(await contentsOf(file)).toEqual(await contentsOf(records.map((each) => JSON.stringify(each)).join('\n')));
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

const layouts: [name: string, file: string, lineOfB: number][] = [
  ['a record a line', '[{"key":"a","value":1},\n {"key":"b","value":B},\n {"key":"c","value":1}]', 2],
  ['commas first', '[{"key":"a","value":1}\n,{"key":"b","value":B}\n,{"key":"c","value":1}\n]', 2],
  ['aligned members', '[{"key":"a",\n  "value":1},\n {"key":"b",\n  "value":B},\n {"key":"c",\n  "value":1}]', 3],
  ['shared lines', '[{\n  "key":"a","value":1\n}, {\n  "key":"b","value":B\n}, {\n  "key":"c","value":1\n}]', 3],
];

test.for(layouts)('a damaged record in an array with %s stops no other', async ([, file, line]) => {
  for (const damage of ['"cut', '[1', '{"x":1', '1]', 'tea', '', '1},"more":2', '[{"key":"inner","value":1}'])
    expect(await read(file.replace('B', damage)), damage).toEqual(['a', line, 'c']);
});

test('a line that is cut anywhere takes no later line with it', async () => {
  const whole = '{"key":"a","value":[{"key":"inner","value":[1]},2]}';
  for (const end of ['\n', ',\n', '\n  '])
    for (let length = 1; length < whole.length; length++) {
      const file = [whole.slice(0, length), '{"key":"b","value":1}', '{"key":"c","value":1}'].join(end);
      expect(await read(file), file).toEqual([1, 'b', 'c']);
    }
});

test('an element that is no record stops no other', async () => {
  expect(await read('[{"key":"a","value":1},null,"b",{"key":"c","value":1}]')).toEqual(['a', 1, 1, 'c']);
});

const bytesOf = (text: string) => [Uint8Array.from(text, (character) => character.charCodeAt(0))];
const tarHeader = `${'room.jsonl'.padEnd(257, '\0')}ustar`.padEnd(512, '\0');

test.for([
  ['ZIP', 'PK\x03\x04\x14\0'],
  ['gzip', '\x1f\x8b\x08\0'],
  ['tar', tarHeader],
])('a file of %s is to be unpacked, also if some of its lines can be read', async ([, beginning]) => {
  const problem = { message: expect.stringContaining('unpack it') };
  expect((await parseFile(bytesOf(`${beginning}`)).next()).value).toMatchObject({
    problem: { ...problem, name: 'OtherFileError', kind: 'archive' },
  });
  const stored = bytesOf(`${beginning}{"key":"a","value":1}\n{"key":"b","value":2}\n`);
  expect((await parseFile(stored).next()).value).toMatchObject({ line: 1, problem });
});

test.for([
  ['{"id":"a","key":"a","value":{"rev":"1-x"},"doc":{"title":"tea"}}', ['id', 'doc']],
  ['{"key":"a","value":"dGVh","base64":true,"expiration":null}', ['base64']],
  ['{"key":"a","value":1,"text":"tea","deleted":"yes","room":"hall"}', ['text', 'deleted', 'room']],
  ['{"key":"a","siblings":[{"text":"tea","by":"Ann"},{"base64":"AP8="}]}', ['by']],
  ['{"key":"a","value":1,"history":"x","room":{"id":"x"},"parts":2,"keys":1,"last":true}', undefined],
  ['{"key":"a","deleted":true,"incomplete":true}', undefined],
] as const)('the line %s has the ignored fields %j', async ([line, ignored]) => {
  const { value } = await parseFile(line).next();
  expect([value.content.key, value.ignored]).toEqual(['a', ignored]);
});

test('each ignored field is named once, and at most twenty are', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  const warnOfIgnored = warningOfIgnored();
  for (let line = 1; line < 100; line++) warnOfIgnored({ line, ignored: ['doc', `of ${line}`] });
  expect(warn.mock.calls).toHaveLength(19);
  expect(warn.mock.calls[0]?.[0]).toContain('ignores "doc","of 1" in line 1');
  expect(warn.mock.calls[1]?.[0]).toContain('ignores "of 2" in line 2');
  warn.mockRestore();
});
