/** fast-check reports a failing property by a promise, and the linter lets unit tests drop promises. */
import { expect, test } from 'vitest';
import { filesIn, read } from './declarations.ts';

test('each test waits for its properties', () => {
  const files = ['src', 'sim', 'web', 'cli', 'signaling-server', 'tests'].flatMap((folder) => filesIn(folder, /\.ts$/));
  const calls = files.flatMap(
    (file) =>
      read(file)
        .match(/\S*\s+fc\.assert\(/g)
        ?.map((call) => `${file}: ${call}`) ?? [],
  );
  expect(calls.length).toBeGreaterThan(50);
  expect(calls.filter((call) => !/: (await|return) /.test(call))).toEqual([]);
});
