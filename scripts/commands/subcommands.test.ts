import { afterEach, expect, test, vi } from 'vitest';

const { argv, exitCode } = process;
afterEach(() => {
  vi.restoreAllMocks();
  Object.assign(process, { argv, exitCode });
});

const scripts = { bench: () => import('./bench.ts'), sim: () => import('./sim.ts') };

async function outputOf(script: keyof typeof scripts, ...args: string[]): Promise<string> {
  const lines: string[] = [];
  for (const method of ['log', 'error'] as const) vi.spyOn(console, method).mockImplementation((it) => lines.push(it));
  process.argv = ['node', script, ...args];
  vi.resetModules();
  await scripts[script]();
  return lines.join('\n');
}

test.each(['bench', 'sim'] as const)('npm run %s lists its commands, and each has its help', async (script) => {
  const [standard = '', ...others] = (await outputOf(script, '--help')).match(/(?<=^ {2})\S+/gm) ?? [];
  expect(others).toContain('hall');
  expect(await outputOf(script, standard, '-h')).toContain('--json');
  for (const name of others) expect(await outputOf(script, name, '--help')).toContain(`npm run ${script} -- ${name}`);
});

test.each([
  [['weak'], /no command "weak".*\n {2}week/s],
  [['constructor'], /no command "constructor"/],
  [['hall', '--tabs'], /Unknown option '--tabs'.*npm run sim -- hall --help/s],
])('npm run sim refuses %j, and says where to look', async (args, message) => {
  expect(await outputOf('sim', ...args)).toMatch(message);
  expect(process.exitCode).toBe(2);
});
