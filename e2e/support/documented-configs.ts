/** The files that docs/OPERATION.md shows. The tests run servers with them, as readers who copy them do. */
import { readFileSync } from 'node:fs';

const page = readFileSync(new URL('../../docs/OPERATION.md', import.meta.url), 'utf8');

/** The code block whose first line names this file. If there are several, `at` chooses one. */
export function fileInManual(path: string, at = 0): string {
  const blocks = [...page.matchAll(/^```\w*\n(.*?)^```/gms)].map(([, text = '']) => text);
  const found = blocks.filter((text) => text.startsWith(`# ${path}`) || text.startsWith(`// ${path}`))[at];
  if (found === undefined) throw new Error(`docs/OPERATION.md shows no ${path}`);
  return found;
}

/** Replaces texts, each of which must be there. */
export function withChanges(text: string, changes: Readonly<Record<string, string>>): string {
  return Object.entries(changes).reduce((changed, [from, to]) => {
    if (!changed.includes(from)) throw new Error(`there is no "${from}" in:\n${changed}`);
    return changed.replaceAll(from, to);
  }, text);
}

/** The variables of one of the blocks for /etc/tabring.env, by the rest of its first line. */
export function settingsInManual(title: string, changes: Readonly<Record<string, string>>): Record<string, string> {
  const text = withChanges(fileInManual(`/etc/tabring.env, ${title}`), changes);
  return Object.fromEntries([...text.matchAll(/^(\w+)=(.*)$/gm)].map(([, name, value]) => [name, value]));
}
