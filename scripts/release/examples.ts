/**
 * Runs the manual's examples with the packages that its commands install today. All other tests have locked versions, so only this check
 * notices a new major version of a library.
 */
import { execSync } from 'node:child_process';
import { mkdtempDisposableSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installsIn, packagesIn } from './checks.ts';

type Pages = ReadonlyMap<string, string>;

interface Example {
  readonly template: string;
  /** The manual's commands install these, instead of the template's ranges. */
  readonly packages: readonly string[];
  /** The source of further tests, beside the template's own. */
  readonly tests?: (pages: Pages) => string;
}

const examples: readonly Example[] = [
  {
    template: 'list',
    packages: ['@playwright/test', '@sinonjs/fake-timers', 'fast-check', 'vite'],
    tests: testsOfGuide,
  },
  { template: 'bot', packages: ['node-datachannel'] },
  { template: 'notes', packages: ['yjs'] },
];

export const triedPackages = examples.flatMap(({ packages }) => packages);

/** The guide's tests in real tabs, as a reader pastes them. The first page has the imports and functions that the second one uses. */
function testsOfGuide(pages: Pages): string {
  return ['docs/guide/testing.md', 'docs/guide/network-faults.md']
    .flatMap((page) => {
      const blocks = pages.get(page)?.match(/(?<=```js\n).*?(?=```)/gs) ?? [];
      const tests = blocks.filter((code) => code.includes('async ({ ring })'));
      if (tests.length === 0) throw new Error(`${page} has no test that uses the fixture.`);
      return tests;
    })
    .join('\n');
}

function run(cwd: string, command: string): void {
  // `npm run` passes its own settings on.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('npm_')));
  execSync(command, { cwd, env, stdio: 'inherit' });
}

function tryExample({ template, packages, tests }: Example, pages: Pages, folder: string): void {
  const project = join(folder, template);
  run(folder, `npx tabring init ${template} --template ${template}`);
  for (const name of packages) run(project, `npm pkg delete "dependencies.${name}" "devDependencies.${name}"`);
  for (const words of installsIn(pages))
    if (packagesIn(words).some((name) => packages.includes(name))) run(project, `npm install ${words.join(' ')}`);
  if (tests) writeFileSync(join(project, 'tests/manual.spec.js'), tests(pages));
  run(project, 'npm run build');
  run(project, 'npm test');
}

/** Packs the package in the current folder, and returns the problems. */
export function checkExamples(pages: Pages): string[] {
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'tabring-release-'));
  const folder = scratch.path;
  run('.', `npm pack --silent --pack-destination "${folder}"`);
  run(folder, `npm install --prefix . ./${readdirSync(folder)[0]}`);
  return examples.flatMap((example) => {
    try {
      tryExample(example, pages, folder);
      return [];
    } catch (error) {
      return [
        `With today's ${example.packages.join(', ')}, the template ${example.template} fails. See above. ${error}`,
      ];
    }
  });
}
