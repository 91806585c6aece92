/** `npm run release:check`: checks that this commit can be released. It tags and publishes nothing. */
import { execSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkAdvisories, checkChangelog, checkInstalls, checkManual, checkVersion } from './checks.ts';
import { checkExamples, triedPackages } from './examples.ts';

process.chdir(join(import.meta.dirname, '../..'));

const read = (path: string): string => readFileSync(path, 'utf8');
const git = (command: string): string[] => execSync(`git ${command}`, { encoding: 'utf8' }).split('\n').filter(Boolean);

function report(subject: string, problems: readonly string[]): void {
  console.log([`${subject}: ${problems.length === 0 ? 'ok' : 'FAILED'}`, ...problems].join('\n  '));
  if (problems.length > 0) process.exitCode = 1;
}

const { version } = JSON.parse(read('package.json'));
const ownTags = git('tag --points-at HEAD');
const candidate = {
  version,
  lockedVersion: JSON.parse(read('package-lock.json')).version,
  isCommitted: git('status --porcelain').length === 0,
  otherTags: git('tag').filter((tag) => !ownTags.includes(tag)),
};
const pages = new Map(git('ls-files README.md "docs/*.md"').map((path) => [path, read(path)]));
report('Version', checkVersion(candidate));
report('Changelog', checkChangelog(read('CHANGELOG.md'), version));
report('Manual', [...checkManual(pages, version), ...checkInstalls(pages, triedPackages)]);

// The package bundles some development dependencies, so those count too. Offline, npm would report no advisories.
const audit = spawnSync('npm audit --json --no-offline --fetch-retries=0 --fetch-timeout=30000', {
  shell: true,
  encoding: 'utf8',
});
const advisories = checkAdvisories(audit.stdout);
if (advisories) report('Advisories', advisories);
else console.log('Advisories: NOT CHECKED, because the registry did not answer. Run "npm audit" before you publish.');

if (process.exitCode) console.log('Package: not checked. Fix the problems above first.');
else {
  console.log('Packing, installing and testing the package. This takes a few minutes …');
  const tests = spawnSync('npm run test:consumers -- node.spec compatibility.spec', { shell: true, stdio: 'inherit' });
  report('Package', tests.status === 0 ? [] : ['See the failed tests above.']);
  console.log("Running the manual's examples with the packages that its commands install today …");
  report('Examples', checkExamples(pages));
}
