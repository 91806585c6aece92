/** `tabring init`: starts an application from one of the examples. */
import { relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { printable } from '../../src/node/commands/output.ts';
import { UsageError } from '../../src/node/commands/usage-error.ts';
import { readArguments, unusedArgument } from '../arguments.ts';
import { type PackageManager, packageManagerFor } from './package-manager.ts';
import { createProject } from './project.ts';
import { askForTemplate, defaultTemplate, templateLines, templateNamed } from './templates.ts';

export const help = `Usage: tabring init [DIR] [OPTIONS]

Creates an application from a template. Every template includes a private room with an invitation link,
the inspector during development, and a network partition test in real tabs.

  DIR                  the project folder, created if needed. Default: the current folder
  -t, --template NAME  one of the templates below. Default: ask on a terminal, otherwise ${defaultTemplate}
  --cloudflare         add a Worker, so that "wrangler deploy" publishes the page, signaling and a keeper

${templateLines.map((line) => `  ${line}`).join('\n')}

If a file would be overwritten, nothing is written. An existing package.json gets the template's scripts
and dependencies. The project installs Tabring the way you did: from a tarball, a git URL or a registry.`;

/** The folder of the package: this module is two levels below it, in the source and in the build. */
const root = resolve(fileURLToPath(new URL('../..', import.meta.url)));

export async function run(args: readonly string[]): Promise<void> {
  const options = {
    template: { type: 'string', short: 't' },
    cloudflare: { type: 'boolean', default: false },
  } as const;
  const { values, positionals } = readArguments({ args: [...args], options, allowPositionals: true });
  const [folder = '.', other] = positionals;
  if (other !== undefined)
    throw unusedArgument(other, 'put a folder with spaces in quotes, and name a template with --template');
  if (folder.trim() === '') throw new UsageError('the name of the folder is empty');

  const template = await chooseTemplate(values.template);
  const manager = packageManagerFor(folder);
  const notes = await createProject(root, template, folder, manager, { isForCloudflare: values.cloudflare });
  const made = `Created an application from the template "${template}" in ${resolve(folder)}`;
  const deploying = values.cloudflare ? ['', 'To publish it on Cloudflare:', `  ${manager} run deploy`] : [];
  console.log([made, ...notes, '', ...nextSteps(folder, manager), ...deploying].map(printable).join('\n'));
}

async function chooseTemplate(named: string | undefined): Promise<string> {
  if (named !== undefined) return templateNamed(named);
  const { stdin, stdout } = process;
  return stdin.isTTY && stdout.isTTY ? askForTemplate(stdin, (text) => stdout.write(text)) : defaultTemplate;
}

function nextSteps(folder: string, manager: PackageManager): string[] {
  return [
    'Next:',
    ...(relative('.', folder) === '' ? [] : [`  cd ${forShell(folder)}`]),
    `  ${manager} install`,
    `  ${manager} run dev`,
    '',
    'Then open the printed address in two tabs. To test a network partition in real tabs:',
    `  ${manager} run test`,
  ];
}

function forShell(folder: string): string {
  const path = folder.startsWith('-') ? `./${folder}` : folder;
  if (/^[\p{L}\p{N}_./-]+$/u.test(path)) return path;
  return process.platform === 'win32' ? `"${path}"` : `'${path.replaceAll("'", "'\\''")}'`;
}
