import { afterEach, expect, test, vi } from 'vitest';
import { FakeChannel } from '../../network/signaling/channel.fixture.ts';
import { answerRollCalls, isRunning, revisionOf } from './roll-call.ts';

afterEach(() => void vi.unstubAllGlobals());

test('[ID-11] a tab answers unless it is frozen or closed, though messages still reach it', async () => {
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  vi.stubGlobal('document', new EventTarget());
  const close = answerRollCalls('a');
  document.dispatchEvent(new Event('freeze'));
  expect(await isRunning('a', 300)).toBe(false);
  document.dispatchEvent(new Event('resume'));
  expect(await isRunning('a', 300)).toBe(true);
  close();
  expect(await isRunning('a', 300)).toBe(false);
});

test.for(['', ' protocol 1'])('[ID-11] a tab that answers "revision 1 2%s" does not count as running', async (end) => {
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  const other = new BroadcastChannel('tabring/roll-call/b');
  other.addEventListener('message', () => other.postMessage(`revision 1 2${end}`));
  expect([await isRunning('b', 300), await revisionOf('b', 300)]).toEqual([false, `revision 1 2${end}`]);
  other.close();
});
