import { afterEach, expect, test, vi } from 'vitest';

const { argv, exitCode } = process;
afterEach(() => {
  vi.restoreAllMocks();
  process.argv = argv;
  // How long a step takes says nothing while other tests run.
  process.exitCode = exitCode;
});

test('npm run sim -- steps measures each kind of work, and comes to an end', async () => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  process.argv = ['node', 'main.ts', '200'];
  await import('./main.ts');
  const told = write.mock.calls.map(([line]) => String(line)).filter((line) => / ms\n$/.test(line));
  expect(told).toHaveLength(8);
});
