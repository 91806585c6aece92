/**
 * Plays generated programs on this build and on the last release, and prints where a user would see a difference: the smallest
 * program of each kind, with "release → build".
 *
 *   npm run sim -- compare
 *
 *   --seeds N         play so many programs (150)
 *   --from N          begin with this seed (1)
 *   --seed N          play only this one
 *   --kind TEXT       show only the kinds of difference with this text
 *   --release FOLDER  compare with this checkout instead of the last release; then no difference counts as intended
 *   --build FOLDER    test this checkout instead of the present one
 *   --intended        also show the differences that sim/compare/intended.ts lists
 *   --json            end with a line of JSON
 *
 * Exits with 1 if it has shown a difference.
 */
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { cleanUpOnInterrupt } from '../histories/runner.ts';
import { lastRelease, root, startBuild } from './builds.ts';
import { compare } from './comparison.ts';
import { type Difference, kindOf } from './differences.ts';
import { intended, withoutDeletedShortcuts } from './intended.ts';
import { reportOf } from './report.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '150' },
    from: { type: 'string', default: '1' },
    seed: { type: 'string' },
    kind: { type: 'string', default: '' },
    release: { type: 'string' },
    build: { type: 'string' },
    intended: { type: 'boolean' },
    json: { type: 'boolean' },
  },
});

function refuse(message: string): never {
  console.error(`${message}\n"npm run sim -- compare --help" lists the options.`);
  process.exit(2);
}

const whole = (name: string, text: string): number =>
  /^[1-9]\d*$/.test(text) ? Number(text) : refuse(`--${name} must be a whole number from 1 on, not '${text}'`);

const checkout = (name: string, folder: string): string =>
  existsSync(join(folder, 'src/index.ts'))
    ? realpathSync(folder)
    : refuse(
        `--${name} must be a checkout of Tabring, but '${folder}' has no src/index.ts. "git worktree add" makes one.`,
      );

const from = values.seed === undefined ? whole('from', values.from) : whole('seed', values.seed);
const seeds = Array.from(
  { length: values.seed === undefined ? whole('seeds', values.seeds) : 1 },
  (_, at) => from + at,
);
const folders = {
  release: values.release && checkout('release', values.release),
  build: checkout('build', values.build ?? root),
};

const showsAll = values.intended || values.release;
const excused = showsAll ? [] : intended;
const isWanted = (difference: Difference): boolean =>
  kindOf(difference).includes(values.kind) && !excused.some(({ covers }) => covers(difference));

const commandOf = (difference: Difference): string =>
  [
    `npm run sim -- compare --seed ${difference.program.seed} --kind "${kindOf(difference)}"`,
    ...(['release', 'build'] as const).flatMap((name) => (values[name] ? `--${name} "${values[name]}"` : [])),
    ...(values.intended ? ['--intended'] : []),
  ].join(' ');

cleanUpOnInterrupt();
const [release, build] = await Promise.all([
  startBuild(folders.release, showsAll ? undefined : withoutDeletedShortcuts),
  startBuild(folders.build),
]);
const failedSeeds: number[] = [];
let kinds = 0;
try {
  for await (const [seed, found] of compare({ release, build }, seeds, isWanted)) {
    for (const difference of found) console.log(`${reportOf(difference)}\n  replay: ${commandOf(difference)}\n`);
    if (found.length > 0) failedSeeds.push(seed);
    kinds += found.length;
    if ((seed - from) % 25 === 24) console.error(`${seed - from + 1} of ${seeds.length} programs`);
  }
} finally {
  await Promise.all([release.close(), build.close()]);
}
console.log(`Kinds of difference from ${values.release ?? lastRelease} in ${seeds.length} programs: ${kinds}.`);
if (kinds > 0 && !values.release)
  console.log('If one is meant, give it a line in CHANGELOG.md, and an entry in sim/compare/intended.ts.');
if (values.json) console.log(JSON.stringify({ seeds: seeds.length, failedSeeds }));
process.exitCode = kinds > 0 ? 1 : 0;
