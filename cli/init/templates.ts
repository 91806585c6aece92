/** The examples of the package that `tabring init` copies, and the user's choice among them. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { UsageError } from '../../src/node/commands/usage-error.ts';

/** By the name of its folder in examples/: what each template is. */
export const templates: Readonly<Record<string, string>> = {
  list: 'a shared list, in plain JavaScript without a bundler',
  board: 'a board of cards, in React and TypeScript',
  poll: 'a poll for a lecture hall, in Svelte',
  notes: 'shared notes in CodeMirror, with Yjs',
  bot: 'a page, and a bot in Node.js that answers it',
};

export const defaultTemplate = 'list';

const names = Object.keys(templates);
export const templateLines = names.map((name) => `${name.padEnd(7)}${templates[name]}`);

export function templateNamed(typed: string): string {
  const name = typed.trim().toLowerCase();
  if (names.includes(name)) return name;
  throw new UsageError(`there is no template "${typed}". Choose one of these:\n  ${templateLines.join('\n  ')}`);
}

/** Asks until the user names a template, by its name or number. Rejects if the input ends first. */
export async function askForTemplate(input: NodeJS.ReadableStream, print: (text: string) => void): Promise<string> {
  const question = `Which template? [${defaultTemplate}] `;
  print(`${templateLines.map((line, at) => `  ${at + 1}  ${line}\n`).join('')}\n${question}`);
  const lines = createInterface({ input, terminal: false });
  try {
    for await (const line of lines) {
      const answer = line.trim().toLowerCase() || defaultTemplate;
      const name = names.includes(answer) ? answer : names[Number(answer) - 1];
      if (name !== undefined) return name;
      print(`Type a name from the list, or its number.\n${question}`);
    }
  } finally {
    lines.close();
  }
  throw new Error('no template was chosen, so nothing was written');
}

/** The files that installs, builds, tests and servers leave in a project. */
const generatedFolders = ['node_modules', 'dist', 'test-results', 'rooms'];

/** npm leaves files of this name out of a package, so no template can bring its own. */
const gitignore = `node_modules
dist
test-results
# The data and the secrets of "tabring serve --keep rooms".
rooms
`;

/** In a clone, an example may have been installed and run. Its .npmrc is for that alone. */
export const isOfTemplate = (name: string): boolean =>
  !name.startsWith('.') && name !== 'package-lock.json' && !generatedFolders.includes(name);

/** The content of each file by its path, with `/` between folders. `root`: the folder of the package. */
export async function filesOfTemplate(root: string, template: string): Promise<Map<string, Buffer>> {
  const files = new Map<string, Buffer>([['.gitignore', Buffer.from(gitignore)]]);
  const source = join(root, 'examples', template);
  const folders = [''];
  for (const folder of folders) {
    for (const entry of await readdir(join(source, folder), { withFileTypes: true })) {
      if (!isOfTemplate(entry.name)) continue;
      const path = folder + entry.name;
      if (entry.isDirectory()) folders.push(`${path}/`);
      else files.set(path, await readFile(join(source, path)));
    }
  }
  return files;
}
