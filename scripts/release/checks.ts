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

/** `report`: the output of `npm audit --json`. Undefined if the registry did not answer. */
export function checkAdvisories(report: string): string[] | undefined {
  const { vulnerabilities }: { vulnerabilities?: Record<string, { severity: string }> } = JSON.parse(report || '{}');
  if (vulnerabilities === undefined) return undefined;
  return Object.entries(vulnerabilities).map(
    ([name, { severity }]) => `${name} has an advisory (${severity}). Run "npm audit" for the fix.`,
  );
}
