import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the example of the Dynamo layer prints what its README says', () => {
  const cwd = new URL('../../src/core/dynamo/', import.meta.url);
  const [input, output] = [...readFileSync(new URL('README.md', cwd), 'utf8').matchAll(/^```\w+\n(.*?)^```/gms)].map(
    ([, block]) => block,
  );
  const env = { ...process.env, FORCE_COLOR: '0' };
  expect(output).toContain("[ 'milk', 'tea' ]");
  expect(
    execFileSync(process.execPath, ['--input-type=module-typescript'], { cwd, env, input, encoding: 'utf8' }),
  ).toBe(output);
});
