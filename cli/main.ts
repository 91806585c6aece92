#!/usr/bin/env node
/** The command `tabring`: loads only the command that the user asks for. */
import manifest from '../package.json' with { type: 'json' };
import { messageOf, printable } from '../src/node/commands/output.ts';
import { UsageError } from '../src/node/commands/usage-error.ts';
import { unusedArgument } from './arguments.ts';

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
  init: { does: 'create an application from a template', load: () => import('./init/init.ts') },
  serve: { does: 'run the server: signaling, your page and a keeper', load: () => import('./serve.ts') },
  check: { does: 'test a deployment from outside and suggest fixes', load: () => import('./check/check.ts') },
  export: { does: 'export a room to a file', load: () => import('./export.ts') },
  import: { does: 'merge an exported file into a room, or restore it', load: () => import('./import.ts') },
  keep: { does: 'run a standalone node that stores a room', load: () => import('./keep.ts') },
  'keeper-link': {
    does: 'print a link that can store a sealed room but not read it',
    load: () => import('./keeper-link.ts'),
  },
  status: { does: 'list the stored rooms', load: () => import('./status.ts') },
  backup: { does: 'back up the rooms of a keeper', load: () => import('./backup.ts') },
  restore: { does: 'merge a backup into a keeper', load: () => import('./restore.ts') },
  invitation: { does: 'recover the lost invitation to a kept room', load: () => import('./invitation.ts') },
  move: { does: 'move rooms to another keeper', load: () => import('./move.ts') },
  forget: { does: 'delete a room from a keeper', load: () => import('./forget.ts') },
};

const width = Math.max(...Object.keys(commands).map((name) => name.length)) + 2;
const help = `Usage: tabring COMMAND [OPTIONS]

${Object.entries(commands)
  .map(([name, { does }]) => `  ${name.padEnd(width)}${does}`)
  .join('\n')}

"tabring COMMAND --help" lists the options of a command.`;

const isAsked = (args: readonly string[], ...names: readonly string[]): boolean =>
  args.slice(0, args.includes('--') ? args.indexOf('--') : undefined).some((arg) => names.includes(arg));

async function load(name: string): Promise<Command> {
  const [oldest, present] = [Number(/\d+/.exec(manifest.engines.node)), process.versions.node];
  if (Number.parseInt(present, 10) < oldest)
    throw new Error(`it needs Node.js ${oldest} or newer, and this is ${present}: get it from https://nodejs.org`);
  const found = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (found === undefined) throw new Error(`there is no command "${name}"\n\n${help}`);
  return found.load();
}

async function main([name = '--help', ...args]: readonly string[]): Promise<void> {
  const [first, second] = args;
  if (['--help', '-h', 'help'].includes(name)) {
    if (second !== undefined) throw unusedArgument(second, 'help takes the name of one command');
    return console.log(first === undefined ? help : (await load(first)).help);
  }
  if (['--version', '-v'].includes(name)) {
    if (first !== undefined) throw unusedArgument(first, `${name} takes no arguments`);
    return console.log(manifest.version);
  }
  const command = await load(name);
  return isAsked(args, '--help', '-h') ? console.log(command.help) : command.run(args);
}

const args = process.argv.slice(2);
try {
  await main(args);
} catch (error) {
  console.error(`tabring: ${messageOf(error).split('\n').map(printable).join('\n')}`);
  const [name = ''] = args;
  if (error instanceof UsageError && Object.hasOwn(commands, name))
    console.error(`"tabring ${name} --help" lists the options.`);
  process.exitCode = 1;
}
