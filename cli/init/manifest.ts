/** The package.json of a new project. The invariant: a value that the user has chosen stays, or the command refuses. */
import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import * as v from 'valibot';

const table = v.optional(v.record(v.string(), v.string()));
const schema = v.looseObject({
  name: v.optional(v.string()),
  type: v.optional(v.string()),
  scripts: table,
  dependencies: table,
  devDependencies: table,
  allowScripts: v.optional(v.record(v.string(), v.boolean())),
});

export type Manifest = v.InferOutput<typeof schema>;

/** Undefined if there is no such file. */
export async function readManifest(file: string): Promise<Manifest | undefined> {
  try {
    // `trim` also removes a byte order mark.
    const parsed: unknown = JSON.parse((await readFile(file, 'utf8')).trim());
    // Unlike `parse`, this keeps the order of the fields.
    if (!Array.isArray(parsed) && v.is(schema, parsed)) return parsed;
  } catch (error) {
    if (Object(error).code === 'ENOENT') return undefined;
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw new Error(`${file} is not a valid package.json: fix it, or name a new folder`);
}

export const versionIn = (manifest: Manifest | undefined, name: string): string | undefined =>
  manifest?.dependencies?.[name] ?? manifest?.devDependencies?.[name];

/** A name that npm accepts: "Übung 2" becomes `ubung-2`. */
export function packageNameOf(folder: string): string {
  const plain = basename(folder).normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replaceAll('ß', 'ss');
  const words = plain.slice(0, 200).match(/[a-z\d]+/g);
  return words?.join('-') ?? 'app';
}

/** What `npm init` writes if the user names no test command. */
const noTest = 'echo "Error: no test specified" && exit 1';

/**
 * Adds what the template needs to the user's manifest. `hasCode`: whether the project may have scripts already, which
 * `"type": "module"` would break. Throws if the two do not fit together.
 */
export function mergeManifests(own: Manifest, template: Manifest, hasCode: boolean): Manifest {
  const advice = 'Nothing was written. Name a new folder, as in "tabring init my-app".';
  const taken = Object.entries(template.scripts ?? {}).flatMap(([name, script]) =>
    [undefined, noTest, script].includes(own.scripts?.[name]) ? [] : [`"${name}"`],
  );
  if (taken.length > 0)
    throw new Error(`package.json already has different scripts named ${taken.join(', ')}.\n${advice}`);
  if (own.type !== 'module' && hasCode)
    throw new Error(`the template needs "type": "module", which could break the code in this folder.\n${advice}`);

  const withMissing = (kind: 'dependencies' | 'devDependencies'): Record<string, string> => {
    const missing = Object.entries(template[kind] ?? {}).filter(([name]) => versionIn(own, name) === undefined);
    // Sorted, as npm writes them.
    const all = [...Object.entries(own[kind] ?? {}), ...missing].sort(([a], [b]) => a.localeCompare(b, 'en'));
    return Object.fromEntries(all);
  };
  return {
    ...template,
    ...own,
    type: 'module',
    scripts: { ...own.scripts, ...template.scripts },
    dependencies: withMissing('dependencies'),
    devDependencies: withMissing('devDependencies'),
    allowScripts: template.allowScripts ? { ...template.allowScripts, ...own.allowScripts } : own.allowScripts,
  };
}
