import { getPriority } from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { runCommand } from './run-script.mjs';

const minuteMs = 60_000;
const node = (code: string): string => `"${process.execPath}" -e "${code}"`;

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test.each(['stdout', 'stderr'] as const)('a part may take hours while it prints to %s', async (stream) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const write = vi.spyOn(process[stream], 'write').mockImplementation(() => {
    vi.advanceTimersByTime(9 * minuteMs);
    return true;
  });
  // A pipe delivers this in many pieces.
  expect(await runCommand(node(`process.${stream}.write('.'.repeat(2e6))`))).toMatchObject({ ok: true });
  expect(write.mock.calls.length).toBeGreaterThan(20);
});

test('a part in the background has a lower priority, and its output is kept', async () => {
  const kept: string[] = [];
  const { lastLine } = await runCommand(node('console.log(String(os.getPriority()))'), (text) => kept.push(text));
  expect(kept.join('')).toBe(`${lastLine}\n`);
  if (process.platform !== 'win32') expect(Number(lastLine)).toBe(Math.min(19, getPriority() + 5));
});

test('a part that makes no progress is ended, and the error says so', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const printed = new Promise<string>((resolve) => {
    vi.spyOn(process.stdout, 'write').mockImplementation((data) => {
      resolve(String(data).trim());
      return true;
    });
  });
  const serve = "const s = require('http').createServer((_, answer) => answer.end())";
  const result = runCommand(node(`${serve}; s.listen(0, '127.0.0.1', () => console.log(String(s.address().port)))`));
  const port = await printed;
  vi.advanceTimersByTime(10 * minuteMs);
  vi.useRealTimers();
  await expect(result).rejects.toThrow(`no progress for 10 minutes, and was ended\n  its last line: ${port}`);
  await vi.waitFor(() => expect(fetch(`http://127.0.0.1:${port}`)).rejects.toThrow());
});
