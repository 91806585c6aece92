import { describe, expect, test } from 'vitest';
import { Alarms } from './alarms.ts';

const none = new Map<string, number>();
const calm = {
  oversized: { siblings: none, writers: none },
  isAlone: false,
  isLeaving: false,
  leaveWaitsFor: [],
  isLate: false,
  unfolded: undefined,
  stranded: { count: 0, owners: new Set<string>() },
};
const oversized = (what: 'siblings' | 'writers', count: number) => {
  return { ...calm, oversized: { ...calm.oversized, [what]: new Map([['cart', count]]) } };
};
const codes = (alarms: Alarms) => alarms.raised.map(({ code }) => code);

describe('the node’s alarms', () => {
  test('[VER-5] a long clock is named', () => {
    const alarms = new Alarms();
    alarms.update(1, calm);
    expect(alarms.raised).toEqual([]);
    alarms.update(2, oversized('writers', 51));
    expect(alarms.raised).toMatchObject([{ code: 'clock-size', since: 2, message: expect.stringContaining('"cart"') }]);
  });

  test('a node that reaches no other has an alarm, which blames no link', () => {
    const alarms = new Alarms();
    alarms.update(1, { ...calm, isAlone: true });
    expect(codes(alarms)).toEqual(['isolated']);
    expect(alarms.raised[0]?.message).toContain('writes are kept here and handed over when other nodes are reachable');
    alarms.update(2, { ...calm, isAlone: true, isLeaving: true });
    expect(alarms.raised[0]?.message).not.toContain('writes are kept here');
    alarms.update(2, calm);
    expect(codes(alarms)).toEqual([]);
  });

  test('old hints that no node can take over are an alarm that names their owners', () => {
    const alarms = new Alarms();
    alarms.update(1, { ...calm, stranded: { count: 7, owners: new Set(['aaaaaaaaaaaa']) } });
    expect(alarms.raised).toMatchObject([
      { code: 'hints-old', message: expect.stringMatching(/ 7 writes .*aaaaaaaaaaaa/) },
    ]);
  });

  test('[RING-2] a history that fills up is an alarm that names the members it waits for', () => {
    const alarms = new Alarms();
    alarms.update(1, { ...calm, unfolded: { length: 5001, most: 10_000, waitsFor: ['aaaaaaaaaaaa'] } });
    expect(alarms.raised).toMatchObject([
      { code: 'history-long', message: expect.stringMatching(/5001.*aaaaaaaaaaaa/) },
    ]);
  });

  test('an alarm keeps its beginning while its cause lasts, and begins again after it', () => {
    const alarms = new Alarms();
    for (const now of [1, 2]) alarms.update(now, oversized('siblings', 25));
    expect(alarms.raised).toMatchObject([{ code: 'siblings', since: 1 }]);
    alarms.update(3, calm);
    alarms.update(4, oversized('siblings', 25));
    expect(alarms.raised).toMatchObject([{ code: 'siblings', since: 4 }]);
  });
});
