/**
 * Checks that the supported browsers have everything that the code uses: MDN's compatibility data must list each
 * browser API that the source names. Libraries are not checked.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import bcd, { type CompatStatement, type Identifier, type SimpleSupportStatement } from '@mdn/browser-compat-data';
import { type Node, SyntaxKind } from 'typescript/ast';
import { API } from 'typescript/sync';
import { beforeAll, expect, test } from 'vitest';
import { oldestBrowsers, supportedBrowsers } from '../../src/api/browsers.ts';
import { recent } from '../../src/store/required-features.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** By API, such as `Array.toSorted`: the files that use it, and since when browsers have it. */
const used = new Map<string, { readonly files: Set<string>; readonly compat: CompatStatement }>();

/** APIs that types call by other names than browsers. */
const nameOf = (type: string): string => type.replace(/^Readonly(?=[A-Z])|Constructor$/g, '');

const { api, javascript } = bcd;
const all: Identifier = { ...api, ...javascript.builtins };

/** `__type` is the constructor in the DOM's types. */
function compatOf(type: string | undefined, name: string): CompatStatement | undefined {
  if (type === undefined || type === 'globalThis') return all[name]?.__compat;
  if (type === '__type')
    return Object.values(api)
      .map((each) => Reflect.get(each, `${name}_static`))
      .find(Boolean)?.__compat;
  const members = all[nameOf(type)];
  return (members?.[name] ?? members?.[`${name}_static`])?.__compat;
}

/** For Chrome, Edge, Firefox and Safari. An API with a fault in its first versions counts as present. */
const sinceOf = ({ support }: CompatStatement): number[] =>
  ['chrome', 'edge', 'firefox', 'safari'].map((browser) => {
    const statements: SimpleSupportStatement[] = [Reflect.get(support, browser)].flat();
    const plain = statements.filter((it) => !it.flags && !it.prefix && !it.alternative_name);
    const versions = plain.map((it) => Number.parseFloat(String(it.version_added).replace('≤', '')));
    return Math.min(...versions.filter((version) => version > 0));
  });

/** APIs that some of these browsers lack, without those that the code can do without. */
const lacking = (browsers: readonly number[], files: RegExp): string[] =>
  [...used]
    .filter(([name, it]) => !(name in notMissed) && [...it.files].some((file) => files.test(file)))
    .filter(([, { compat }]) => sinceOf(compat).some((since, at) => since > (browsers[at] ?? 0)))
    .map(([name]) => name.replace('__type', ''));

/** Each API with what the code does without it. */
const notMissed = {
  'IDBFactory.databases': 'a tab finds the node that it was by its session',
  'Symbol.asyncDispose': '`await using` is for those that have it',
  'AbortSignal.reason': 'a reason is made up',
  'Intl.Segmenter': 'texts are shortened by code points',
  'Navigator.share': 'the menu offers to copy the link',
  'HTMLElement.togglePopover': 'a notice floats by its z-index',
  reportError: 'the console is told',
  'Navigator.permissions': 'such a browser has no Local Network Access either',
  'Permissions.query': 'as above',
  'PermissionStatus.state': 'only Firefox is asked, and without an answer the store does not ask to persist',
  'StorageManager.estimate': 'a conversion tries whether the disk takes so many bytes',
  BroadcastChannel: 'tabs meet through the signaling server alone',
  'BroadcastChannel.close': 'as above',
  'BroadcastChannel.postMessage': 'as above',
  Lock: 'a database takes its place',
  'LockManager.request': 'as above',
  'LockManager.query': 'as above',
};

beforeAll(() => {
  const types = new API({ cwd: root });
  const [project] = types.createSnapshot({ openProjects: [`${root}src/tsconfig.browser.json`] }).getProjects();
  if (project === undefined) throw new Error('no project');
  const own = project.program
    .getSourceFileNames()
    .filter((file) => /^(src|web)\/.*(?<!\.d)\.ts$/.test(file.slice(root.length)));
  for (const file of own) {
    const identifiers: Node[] = [];
    const walk = (node: Node): void => {
      if (node.kind === SyntaxKind.Identifier) identifiers.push(node);
      node.forEachChild(walk);
    };
    project.program.getSourceFile(file)?.forEachChild(walk);
    for (const symbol of new Set(project.checker.getSymbolAtLocation(identifiers))) {
      if (!symbol?.declarations.some(({ path }) => /\/lib\.[^/]*\.d\.ts$/.test(path))) continue;
      const type = symbol.getParent()?.name;
      const compat = compatOf(type, symbol.name);
      if (compat === undefined) continue;
      const name = type === undefined ? symbol.name : `${nameOf(type)}.${symbol.name}`;
      const { files } = used.get(name) ?? { files: new Set() };
      used.set(name, { files: files.add(file.slice(root.length)), compat });
    }
  }
  types.close();
});

test('the oldest browsers that are supported have every API that the code uses', () => {
  expect(used.size).toBeGreaterThan(200);
  expect(lacking(Object.values(oldestBrowsers), /./)).toEqual([]);
});

test('openStore looks for every API of the package that a browser of 2021 lacks', () => {
  const names = recent.map((path) => path.replace('.prototype', '').replace('AbortSignal.timeout', '.timeout'));
  expect(lacking([96, 96, 95, 15.3], /^src\//).toSorted()).toEqual(names.toSorted());
});

test('the pages that say in which browsers Tabring runs say the same', () => {
  const pages = ['README.md', ...readdirSync(`${root}docs`).map((name) => `docs/${name}`)].filter((name) =>
    name.endsWith('.md'),
  );
  const texts = pages.map((name) => readFileSync(root + name, 'utf8').replace(/\s+/g, ' '));
  const sentences = texts.flatMap((text) => text.match(/Tabring runs in [^,]*\d.*? or newer/g) ?? []);
  expect(new Set(sentences)).toEqual(new Set([`Tabring runs in ${supportedBrowsers}`]));
});
