/** The comparison on real builds: this checkout beside a changed copy of it. */
import { expect, test } from 'vitest';
import { root, startBuild } from './builds.ts';
import { compare } from './comparison.ts';
import { type Difference, kindOf } from './differences.ts';

async function kindsAfter(file: string, text: string, by: string, programs: number, kind = '') {
  let isChanged = false;
  const change = (source: string, path: string) => {
    if (!path.replaceAll('\\', '/').endsWith(file)) return source;
    isChanged = source.includes(text);
    return source.replace(text, by);
  };
  const [release, build] = await Promise.all([startBuild(root), startBuild(root, change)]);
  try {
    expect(isChanged, `${file} no longer has ${text}`).toBe(true);
    const isWanted = (difference: Difference) => kindOf(difference).includes(kind);
    const seeds = Array.from({ length: programs }, (_, at) => at + 1);
    for await (const [, found] of compare({ release, build }, seeds, isWanted))
      if (found.length > 0) return found.map(kindOf);
    return [];
  } finally {
    await Promise.all([release.close(), build.close()]);
  }
}

const options = { timeout: 600_000 };

test('a harmless change of timing is no difference', options, async () => {
  expect(await kindsAfter('src/core/config.ts', 'gossip: 1000,', 'gossip: 1100,', 12)).toEqual([]);
});

test('a changed default is a difference', options, async () => {
  const kinds = await kindsAfter(
    'src/core/config.ts',
    "underQuorum: 'accept',",
    "underQuorum: 'reject',",
    40,
    'key: a call fails',
  );
  expect(kinds).toEqual(['key: a call fails']);
});
