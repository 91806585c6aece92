import { expect, onTestFinished, test, vi } from 'vitest';
import { followPage } from './page-events.ts';

test('[EDGE-6] a node without a document captures no events, which some versions of workerd refuse', () => {
  const listen = vi.fn();
  vi.stubGlobal('addEventListener', listen);
  onTestFinished(() => void vi.unstubAllGlobals());
  followPage(new AbortController().signal, { left() {}, frozen() {}, restored() {}, online() {}, woke() {} });
  expect(new Set(listen.mock.calls.map(([, , { capture }]) => capture))).toEqual(new Set([false]));
});
