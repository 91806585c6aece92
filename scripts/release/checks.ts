/** The requirements of a release. Each check returns its problems, with what to do about them. */

export interface Candidate {
  readonly version: string;
  readonly lockedVersion: string;
  readonly isCommitted: boolean;
  /** The tags of all other commits. */
  readonly otherTags: readonly string[];
}

export function checkVersion({ version, lockedVersion, isCommitted, otherTags }: Candidate): string[] {
  return [
    !/^\d+\.\d+\.\d+$/.test(version) && `${version} is a development version. Set the release's with "npm version".`,
    lockedVersion !== version && `package-lock.json has version ${lockedVersion}. Run "npm install".`,
    otherTags.includes(`v${version}`) && `Another commit is tagged v${version}. Raise the version.`,
    !isCommitted && 'The working tree has changes. Commit them first.',
  ].filter((problem) => problem !== false);
}

export function checkChangelog(changelog: string, version: string): string[] {
  const [, newest = ''] = changelog.split(/^## /m);
  if (/^\[(.*)\] - \d{4}-\d\d-\d\d\n/.exec(newest)?.[1] !== version)
    return [`Give the first section of CHANGELOG.md the heading "## [${version}] - YYYY-MM-DD".`];
  return /^- /m.test(newest) ? [] : [`List the changes of ${version} in CHANGELOG.md.`];
}

/** `pages`: the text of each page of the manual, by its path. */
export function checkManual(pages: ReadonlyMap<string, string>, version: string): string[] {
  return [...pages].flatMap(([path, text]) =>
    [...new Set(text.match(/(?<=(\.\/|cp |COPY ))tabring-[\d.]+\.tgz/g))]
      .filter((name) => name !== `tabring-${version}.tgz`)
      .map((name) => `${path} installs ${name}. Change it to ${version}.`),
  );
}

/** The arguments of each `npm install` in the manual that names packages of the registry, such as `['-D', 'fast-check']`. */
export function installsIn(pages: ReadonlyMap<string, string>): string[][] {
  const commands = [...pages.values()].flatMap((text) => text.match(/(?<=\bnpm (?:install|i) )[^`&\n]+/g) ?? []);
  const isOfRegistry = (word: string): boolean => /^(@[\w-]+\/)?\w[\w.-]*(@\S+)?$/.test(word);
  return [...new Set(commands)]
    .map((command) => command.trim().split(/ +/))
    .filter((words) => words.some(isOfRegistry));
}

/** The names of the packages among the arguments of `npm install`. */
export const packagesIn = (words: readonly string[]): string[] =>
  words.filter((word) => !word.startsWith('-')).map((word) => word.replace(/(?<=.)@.*/, ''));

/** `tried`: the packages that an example runs. */
export function checkInstalls(pages: ReadonlyMap<string, string>, tried: readonly string[]): string[] {
  return [...new Set(installsIn(pages).flatMap(packagesIn))]
    .filter((name) => !tried.includes(name))
    .map((name) => `The manual installs ${name}, and no example runs it. Add one to scripts/release/examples.ts.`);
}

/** `report`: the output of `npm audit --json`. Undefined if the registry did not answer. */
export function checkAdvisories(report: string): string[] | undefined {
  const { vulnerabilities }: { vulnerabilities?: Record<string, { severity: string }> } = JSON.parse(report || '{}');
  if (vulnerabilities === undefined) return undefined;
  return Object.entries(vulnerabilities).map(
    ([name, { severity }]) => `${name} has an advisory (${severity}). Run "npm audit" for the fix.`,
  );
}
