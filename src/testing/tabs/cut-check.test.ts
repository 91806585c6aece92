import { expect, test } from 'vitest';
import { faultPortOf } from '../../store/internals.ts';
import { idOf, ring, within } from '../../store/store.fixture.ts';
import { CutCheck } from './cut-check.ts';
import type { Report } from './page-reports.ts';
import { Sides } from './sides.ts';

const tea = { key: 'tea', dot: 'w:1' };
const leak = ['"tea": written in ada, found in ben'];
const stored: Report = { kind: 'stored', node: 'ben', ...tea };
const bridge: Report = { kind: 'heard', node: 'ben', peer: 'cleo' };

function afterWrite(...reports: Report[]): CutCheck {
  const check = new CutCheck(new Sides([['ada'], ['ben'], ['keeper']]));
  check.begin();
  for (const report of [...reports, { kind: 'wrote', node: 'ada', ...tea } as const]) check.take(report);
  return check;
}

test.each<[string, Report[], string[]]>([
  ['a version on the other side is a leak', [stored], leak],
  ['a bridge may carry a version', [stored, bridge], []],
  ['a bridge without a link may carry a version', [stored, { ...stored, node: 'cleo' }], []],
  ['a bridge may not relay a message', [bridge, { kind: 'received', node: 'ben', peer: 'ada', ...tea }], leak],
  ['the keeper is no bridge', [stored, bridge, { kind: 'kept', node: 'cleo' }], leak],
  ['the tabs of another room are no bridge', [stored, { ...bridge, node: 'dan' }], leak],
  ['a page may end the cut', [stored, { kind: 'healed', node: 'ben', peers: undefined }], []],
  ['a heal of other peers excuses nothing', [stored, { kind: 'healed', node: 'ben', peers: [] }], leak],
])('%s', (_, reports, leaks) => expect(afterWrite(...reports).verdict(String).leaks).toEqual(leaks));

test('a node that a tab of the other side opens takes its versions across', () => {
  const check = afterWrite({ ...stored, node: 'ada' });
  check.openedAcross('ada');
  expect(check.verdict(String).leaks).toEqual([expect.stringContaining('"tea"')]);
});

test('neither an earlier write nor its copy is a leak', async () => {
  const { a, b } = await ring(2);
  const check = new CutCheck(new Sides([[idOf(a)], [idOf(b)]]));
  for (const store of [a, b]) {
    const node = idOf(store);
    faultPortOf(store).observe((event) => check.take({ ...event, node }));
  }
  await within(a.put('earlier', ['tea']));
  check.begin();
  await within(a.putCopy('earlier', await within(a.getCopy('earlier'))));
  await within(a.put('later', ['rum']));
  expect(check.verdict(String).leaks).toEqual([expect.stringContaining('"later"')]);
});
