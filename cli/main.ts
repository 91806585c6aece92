#!/usr/bin/env node
/** The command `tabring`: loads only the command that the user asks for. */
import { version } from '../package.json';

interface Command {
  /** The text of `--help`. */
  readonly help: string;
  /**
   * Gets the arguments after the command's name. Rejects with an error that says what to do. The process ends when
   * nothing is left to do.
   */
  run(args: readonly string[]): Promise<void>;
}

/** By name: what each command does, in one line, and its module. */
const commands: Readonly<Record<string, { readonly does: string; readonly load: () => Promise<Command> }>> = {
  serve: { does: 'introduces tabs to each other, and serves a page if you have one', load: () => import('./serve.ts') },
  check: { does: 'tests a deployment from outside, and says what to mend', load: () => import('./check/check.ts') },
  export: { does: 'writes all keys of a room to a file', load: () => import('./export.ts') },
  import: { does: 'merges such a file into a room', load: () => import('./import.ts') },
  keep: { does: 'keeps a node in a room, so that its data outlives all tabs', load: () => import('./keep.ts') },
  status: { does: 'says what the kept nodes hold', load: () => import('./status.ts') },
};

const width = Math.max(...Object.keys(commands).map((name) => name.length)) + 2;
const help = `Usage: tabring COMMAND [OPTIONS]

${Object.entries(commands)
  .map(([name, { does }]) => `  ${name.padEnd(width)}${does}`)
  .join('\n')}

"tabring COMMAND --help" lists the options of a command.`;

const isAsked = (args: readonly string[], ...names: readonly string[]): boolean =>
  args.slice(0, args.includes('--') ? args.indexOf('--') : undefined).some((arg) => names.includes(arg));

async function main([name = '--help', ...args]: readonly string[]): Promise<void> {
  if (['--help', '-h', 'help'].includes(name)) return console.log(help);
  if (['--version', '-v'].includes(name)) return console.log(version);
  const found = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (found === undefined) throw new Error(`there is no command "${name}"\n\n${help}`);
  const command = await found.load();
  return isAsked(args, '--help', '-h') ? console.log(command.help) : command.run(args);
}

try {
  await main(process.argv.slice(2));
} catch (error) {
  console.error(`tabring: ${error instanceof Error ? error.message : String(error)}`);
  const isAboutOptions = error instanceof Error && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS');
  if (isAboutOptions) console.error(`"tabring ${process.argv[2]} --help" lists the options.`);
  process.exitCode = 1;
}
