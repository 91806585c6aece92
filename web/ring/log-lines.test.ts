import { expect, onTestFinished, test, vi } from 'vitest';
import { traceOfPut } from '../fixtures/fixture-trace.ts';
import { nameMembers } from '../words/animals.ts';
import { jsonLines, linesOf, timeOf } from './log-lines.ts';

const ids = ['fixtureaaaaa', 'fixturebbbbb', 'fixtureccccc'];
const [self = '', other = ''] = ids;
const names = nameMembers(ids.map((id) => ({ id })));
const events = ['cart/main', 'menu'].flatMap((key, at) => traceOfPut(self, key, at, { acks: ids, hinted: [] }));

test('the newest lines come first', () => {
  expect(linesOf(events, '', names).map(({ event }) => event)).toEqual(events.toReversed());
});

test('a text finds keys, names and codes of nodes, and what happened', () => {
  const found = (text: string) => linesOf(events, text, names).map(({ event }) => event);
  expect(new Set(found(' CART/ ').map(({ key }) => key))).toEqual(new Set(['cart/main']));
  for (const text of [names(other).name, names(other).code]) {
    expect(found(text)).toEqual(events.filter(({ from, to }) => from === other || to === other).toReversed());
  }
  expect(found('asked put')).toHaveLength(2);
  expect(found('nowhere')).toEqual([]);
});

test('a text finds the lines that have all its words, in any order', () => {
  const found = (text: string) => linesOf(events, text, names);
  expect(found(`menu  ${names(other).name} SENT`).map(({ event }) => event)).toMatchObject([
    { kind: 'sent', key: 'menu', to: other },
  ]);
  expect(found('menu cart/')).toEqual([]);
  for (const line of found(''))
    expect(found(`${timeOf(line.event)} ${line.what} ${line.who} · ${line.event.key}`)).toContainEqual(line);
});

test('a message has two nodes, any other event only this one', () => {
  const [answered] = linesOf(events, 'answered', names);
  const [received] = linesOf(events, 'received', names);
  expect([answered?.what, answered?.who]).toEqual(['answered put', names(self).name]);
  expect(received?.who).toBe(`${names(ids[2] ?? '').name} → ${names(self).name}`);
});

test('a file has a line for each match, with the names of its nodes', () => {
  const lines = jsonLines(linesOf(events, 'menu', names), names).split('\n');
  expect(lines.pop()).toBe('');
  const read = lines.map((line) => JSON.parse(line));
  expect(read.map(({ seq }) => seq)).toEqual(events.filter(({ key }) => key === 'menu').map(({ seq }) => seq));
  expect(read[1]).toMatchObject({ kind: 'sent', from: names(self).name, to: names(other).name, toId: other });
  expect(read.find(({ receipt }) => receipt).receipt.acks).toEqual([names(self).name, names(other).name]);
});

test.each([
  ['UTC', '2026-06-01T12:00:00.417+00:00'],
  ['Asia/Kolkata', '2026-06-01T17:30:00.417+05:30'],
  ['America/St_Johns', '2026-06-01T09:30:00.417-02:30'],
])('a file has the time of day in %s', (zone, time) => {
  vi.stubEnv('TZ', zone);
  onTestFinished(() => void vi.unstubAllEnvs());
  const at = Date.parse(time) + 0.5 - performance.timeOrigin;
  const lines = linesOf(
    events.slice(0, 1).map((event) => ({ ...event, at })),
    '',
    names,
  );
  expect(JSON.parse(jsonLines(lines, names)).time).toBe(time);
});
