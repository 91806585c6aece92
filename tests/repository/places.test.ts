import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, testFiles } from '../../scripts/test/tiers.ts';

test('each test of the product lies beside its subject, or in tests/stores', () => {
  // The subject of readme.test.ts is the manual, and a recorded release has it at this path.
  const files = testFiles.filter(
    (file) => /^(src|web|cli|signaling-server)\//.test(file) && file !== 'src/readme.test.ts',
  );
  const hasSubject = (file: string) => existsSync(join(root, file.replace(/(\.[\w-]+)?\.test\.ts$/, '.ts')));
  expect(files.length).toBeGreaterThan(200);
  expect(files.filter((file) => !hasSubject(file))).toEqual([]);
});
