/**
 * The subcommands of an npm script, as in `npm run sim -- week --days 7`. Each is a plain script that reads `process.argv`, and the
 * comment at its top is its help.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** By name: the script's path from the repository's root, and what it does. The first one runs if none is named. */
export type Subcommands = Readonly<Record<string, readonly [file: string, does: string]>>;

const urlOf = (file: string): URL => new URL(`../../${file}`, import.meta.url);

function helpOf(file: string): string {
  const [, comment = ''] = /^\/\*\*(.*?)\*\//s.exec(readFileSync(urlOf(file), 'utf8')) ?? [];
  return comment.replace(/^ \* ?/gm, '').trim();
}

function overviewOf(script: string, subcommands: Subcommands): string {
  const names = Object.keys(subcommands);
  const width = Math.max(...names.map(({ length }) => length)) + 2;
  return [
    `Usage: npm run ${script} -- [COMMAND] [OPTIONS]\n`,
    ...Object.entries(subcommands).map(([name, [, does]]) => `  ${name.padEnd(width)}${does}`),
    `\nThe default command is "${names[0]}". "npm run ${script} -- COMMAND --help" lists the options of a command.`,
  ].join('\n');
}

function refuse(message: string): void {
  console.error(message);
  process.exitCode = 2;
}

export async function runSubcommand(script: string, subcommands: Subcommands): Promise<void> {
  const args = process.argv.slice(2);
  const isNamed = args[0]?.startsWith('-') === false;
  const [name = '', ...options] = isNamed ? args : [...Object.keys(subcommands).slice(0, 1), ...args];
  const [file] = (Object.hasOwn(subcommands, name) && subcommands[name]) || [];
  if (file === undefined) return refuse(`There is no command "${name}".\n\n${overviewOf(script, subcommands)}`);
  if (options.includes('--help') || options.includes('-h'))
    return console.log(isNamed ? helpOf(file) : overviewOf(script, subcommands));

  process.argv = [process.execPath, fileURLToPath(urlOf(file)), ...options];
  try {
    await import(urlOf(file).href);
  } catch (error) {
    if (!(error instanceof TypeError && 'code' in error && `${error.code}`.startsWith('ERR_PARSE_ARGS'))) throw error;
    refuse(`${error.message}\n"npm run ${script} -- ${name} --help" lists the options.`);
  }
}
