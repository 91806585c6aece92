/** Programs that were written against an earlier build compile and run with the packed package. */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { breaksIn } from './declarations.ts';
import { run } from './empty.ts';
import { project, root } from './pack.ts';

/** The entries of the package, by their namespaces in the recorded types. */
const entries = {
  tabring: '.',
  testing: './testing',
  playwright: './testing/playwright',
  sim: './sim',
  react: './react',
  lit: './lit',
  vite: './vite',
  node: './node',
  inspector: './inspector',
  cloudflare: './cloudflare',
  cloudflareKeeper: './cloudflare/keeper',
  server: './server',
  files: './files',
  filesReact: './files/react',
  filesLit: './files/lit',
  yjs: './yjs',
  yjsReact: './yjs/react',
  elements: './elements',
};

/** Differences that docs/COMPATIBILITY.md leaves open, or that no program notices. */
const unnoticed = [
  // A storage keeps the core's entries as plain data and never reads their fields, so the core may change them.
  /\b(?:entry|(?:entries|rest)\.1)\.|\b(?:writes|apply\(write\)) is never \{ readonly kind: "key"/,
  // A simulation gets the core's own times and limits from `makePlan`.
  /^sim\..*\.node\.(?:times|limits)\.\w+ (?:is gone|must be given)$/,
  // A test hands back a tab whose store `openStore` has made, with all that stores and their results have gained.
  /^playwright\..*\bstore\b.* must be given$/,
  // A controller keeps the options that the program has given it, and an earlier program never gives `false` or a function.
  /^lit\.StoreController\..*followed\.options\.signaling may be (?:false|SignalingFunction)$/,
];

for (const build of [
  'tabring-12d161e',
  'tabring-4fdff1c',
  'tabring-1.0.0',
  'tabring-336c95d3',
  'tabring-1.2.0',
  'tabring-1.3.0',
  'tabring-1.4.0',
  'tabring-1.5.0',
  'tabring-1.6.0',
  'tabring-1.7.0',
]) {
  test(`a program written against ${build} still compiles`, async () => {
    const installed = join(project(), 'node_modules/tabring');
    const { exports } = JSON.parse(await readFile(join(installed, 'package.json'), 'utf8'));
    expect(Object.keys(exports)).toEqual(expect.arrayContaining(Object.values(entries)));
    const files = Object.entries(entries).map(
      ([name, entry]) => [name, join(installed, exports[entry].types)] as const,
    );
    expect(breaksIn(join(root, `tests/releases/${build}.d.ts`), Object.fromEntries(files), unnoticed)).toEqual([]);
  });
}

test('programs of earlier builds compile and run', async () => {
  const folder = join(project(), 'earlier');
  const compiler = join(root, 'tests/package/node_modules/typescript/bin/tsc');
  await run(folder, process.execPath, compiler, '--outDir', 'compiled');
  for (const build of ['12d161e', '4fdff1c', '336c95d3', '1.2.0', '1.3.0', '1.4.0', '1.5.0', '1.6.0', '1.7.0'])
    expect(await run(folder, process.execPath, `compiled/of-${build}.js`), build).toBe('as before\n');
});

const before = `
  export interface Options { room: string; zone?: string; told?: (alarm: Alarm) => void }
  export type Alarm = 'full' | 'lost';
  export interface View { keys: number; alarm: Alarm | undefined; members: { id: string }[] }
  export declare class Store { #view; view(at?: number): View }
  export declare function open(options: Options): Promise<Store>;
  export interface Settings { copies: number; waitMs: number }
  export declare function configure(change: Partial<Settings>): void;
  export declare const version: string;
`;

/** For each change: the text that is replaced, its replacement, and what the comparison must report. */
const breaking = {
  anExport: ['export declare const version: string;', '', 'version is gone'],
  aType: ['export type Alarm', 'type Alarm', 'Alarm is gone'],
  anOption: ['zone?: string;', '', 'Options.zone is gone'],
  anOptionIsAskedFor: ['zone?: string', 'zone: string', 'open(options).zone must be given'],
  anOptionTakesLess: ['room: string', "room: 'kitchen'", 'open(options).room was string, and is "kitchen"'],
  aPartOfAType: ['waitMs: number', '', 'configure(change).waitMs is gone'],
  anArgument: ['view(at?: number)', 'view()', 'view(at) is gone'],
  anArgumentIsAskedFor: ['options: Options', 'options: Options, room: string', 'open(room) must be given'],
  aField: ['keys: number;', '', 'open().view().keys is gone'],
  aFieldOfAField: ['{ id: string }', '{ name: string }', 'members.id is gone'],
  aFieldMayBeMissing: ['keys: number', 'keys?: number', 'keys may be undefined'],
  aText: ["'full' | 'lost'", "'full'", 'is never "lost"'],
} as const;

const harmless = {
  nothing: ['', ''],
  oneExportMore: ['export type Alarm', 'export declare const name: string; export type Alarm'],
  oneOptionMore: ['zone?: string', 'zone?: string; weight?: number'],
  anOptionTakesMore: ['room: string', 'room: string | URL'],
  anOptionIsNotAskedFor: ['room: string', 'room?: string'],
  oneArgumentMore: ['view(at?: number)', 'view(at?: number, by?: string)'],
  oneFieldMore: ['keys: number', 'keys: number; bytes: number'],
  oneTypeParameterMore: ['interface View { keys: number', 'interface View<N = number> { keys: N'],
  oneOverloadMore: ['view(at?: number): View', 'view(at: string): View | undefined; view(at?: number): View'],
  oneTextMore: ["'full' | 'lost'", "'full' | 'lost' | 'slow'"],
} as const;

test('the comparison names each change that would break a program, and no other', async () => {
  const folder = join(project(), 'declarations');
  await mkdir(folder, { recursive: true });
  const cases = Object.entries({ ...breaking, ...harmless });
  const namespaces = cases.map(([name]) => `export declare namespace ${name} { ${before.replaceAll('declare ', '')} }`);
  await writeFile(join(folder, 'before.d.ts'), namespaces.join('\n'));
  const files: Record<string, string> = {};
  for (const [name, [text, by]] of cases) {
    expect(before).toContain(text);
    files[name] = join(folder, `${name}.d.ts`);
    await writeFile(files[name], `${before.replace(text, by)}\nexport {};`);
  }
  const breaks = breaksIn(join(folder, 'before.d.ts'), files);
  for (const [name, [, , said]] of Object.entries(breaking)) {
    expect(breaks.filter((each) => each.startsWith(`${name}.`)).join('\n'), name).toContain(said);
  }
  expect(breaks.filter((each) => Object.keys(harmless).some((name) => each.startsWith(`${name}.`)))).toEqual([]);
});
