/**
 * Documentation that can be checked: the rules of docs/SPEC.md against the code, links and paths against the files,
 * and the members of classes and interfaces that prose names against what the code declares.
 */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { lessons } from '../../sim/lessons/lessons.ts';
import { builtIns, byName, declarationsIn, filesIn, read, root } from './declarations.ts';
import { codeFolders } from './walls.mjs';

const readmes = ['src', 'signaling-server', 'web', 'e2e', 'tests', 'tests/releases'].map(
  (folder) => `${folder}/README.md`,
);
const pages = ['README.md', 'CONTRIBUTING.md', ...readmes, ...filesIn('docs', /\.md$/), ...filesIn('sim', /\.md$/)];
const code = codeFolders.flatMap((folder) => filesIn(folder, /\.(ts|mjs)$/));

const idsIn = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, id = '']) => id);

test('every rule that code and docs name is in the specification', () => {
  const rules = idsIn(read('docs/SPEC.md'), /^- \*\*\[([A-Z]+-\d+)\]\*\* /gm);
  const files = [...pages, ...code].filter((file) => !file.startsWith('tests/repository/'));
  const named = new Set(files.flatMap((file) => idsIn(read(file), /\[([A-Z]+-\d+)\]/g)));
  expect(rules.length).toBeGreaterThan(40);
  expect(new Set(rules).size).toBe(rules.length);
  expect([...named].filter((id) => !rules.includes(id))).toEqual([]);
});

const units: Readonly<Record<string, number>> = {
  KiB: 1024,
  MiB: 1_048_576,
  s: 1000,
  min: 60_000,
  h: 3_600_000,
  days: 86_400_000,
};

/** The numbers that the code declares under each name; an option such as `outAfterMs` is `outAfter` there. */
function declaredNumbers(): Map<string, number[]> {
  const numbers = new Map<string, number[]>();
  const declaration = /\b(\w+)(?: =|:) (?:bound\()?([\d_]+)(?: \* ([\d_]+))?[,;]/g;
  for (const file of code.filter((path) => /^(src|signaling-server)\//.test(path) && !path.endsWith('.test.ts')))
    for (const [, name = '', factor = '', other = '1'] of read(file).matchAll(declaration)) {
      const value = Number(factor.replaceAll('_', '')) * Number(other.replaceAll('_', ''));
      numbers.set(name, [...(numbers.get(name) ?? []), value]);
    }
  return numbers;
}

test('each number in the specification is the one in the code', () => {
  const declared = declaredNumbers();
  const rows = [...read('docs/SPEC.md').matchAll(/^\| `(\w+)` \| ([\d.,]+) (\w+) \|$/gm)];
  const wrong = rows.filter(([, name = '', value = '', unit = '']) => {
    const number = Math.round(Number(value.replaceAll(',', '')) * (units[unit] ?? 1));
    return ![name, name.replace(/Ms$/, '')].some((each) => declared.get(each)?.includes(number));
  });
  expect(rows.length).toBeGreaterThan(40);
  expect(wrong.map(([row]) => row)).toEqual([]);
});

/** The addresses of a page's headings, as GitHub makes them. */
const anchorsOf = (page: string): string[] =>
  idsIn(read(page), /^#+ (.*)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );

/** Whether the link leads to a file that is there and, if it names a heading, to one that the file has. */
function isAlive(page: string, link: string): boolean {
  const [target = '', anchor] = link.split('#');
  const path = target === '' ? page : join(dirname(page), target);
  return existsSync(join(root, path)) && (anchor === undefined || anchorsOf(path).includes(anchor));
}

const linksOf = (page: string): string[] =>
  idsIn(read(page), /(?<!!)\[[^\]]*\]\(([^)]+)\)/g).filter((link) => !link.includes('://'));

test('every link of the documentation leads to something', () => {
  const samples = ['SPEC.md', '../README.md#run-it', '#no-such-heading', 'none.md', '../README.md#none'];
  expect(samples.filter((link) => isAlive('docs/GUIDE.md', link))).toEqual(samples.slice(0, 2));
  const dead = [...pages, 'CHANGELOG.md'].flatMap((page) =>
    linksOf(page)
      .filter((link) => !isAlive(page, link))
      .map((link) => `${page}: ${link}`),
  );
  expect(dead).toEqual([]);
});

test('PAPER leads from each technique to its code, its test and its lesson', () => {
  const [, table = ''] = read('docs/PAPER.md').split('\n## ');
  const rows = idsIn(table, /^\| (\d.*) \|$/gm).map((row) => row.split(' | '));
  const filesOf = (cell = '') => idsIn(cell, /\]\(([^)]+)\)/g).filter((link) => isAlive('docs/PAPER.md', link));
  const isShown = ([, , code, test]: string[]): boolean =>
    filesOf(code).some((file) => file.startsWith('../src/')) &&
    filesOf(test).some((file) => /\.(test|contract)\.ts$/.test(file));
  expect(rows.filter((row) => !isShown(row) && !row[2]?.startsWith('not built'))).toEqual([]);
  const ofTable1 = rows.filter(([, technique]) => technique?.startsWith('**'));
  expect(ofTable1.filter((row) => isShown(row) && row[4]?.includes(']('))).toHaveLength(6);
  const linked = new Set(idsIn(table, /\[lesson (\d\]\([^)]+)\)/g).map((link) => link.replace(/\].*#\/learn\//, ' ')));
  expect(linked).toEqual(new Set(lessons.map(({ name }, at) => `${at + 1} ${name}`)));
  expect(linksOf('README.md')).toContain('docs/PAPER.md#techniques');
});

test('the README leads to every page of docs/', () => {
  const links = linksOf('README.md');
  expect(pages.filter((page) => /^docs\/[^/]+$/.test(page) && !links.includes(page))).toEqual([]);
});

test('OPERATION leads to each of its further pages', () => {
  const links = linksOf('docs/OPERATION.md').map((link) => `docs/${link}`);
  expect(filesIn('docs/operation', /\.md$/).filter((page) => !links.includes(page))).toEqual([]);
});

test('the index of the design leads to each subject, which has its problem, what was rejected, and the cost', () => {
  const subjects = filesIn('docs/design', /\.md$/).filter((page) => !page.endsWith('README.md'));
  const links = linksOf('docs/design/README.md').map((link) => `docs/design/${link}`);
  expect(subjects.length).toBeGreaterThan(5);
  expect(subjects.filter((page) => !links.includes(page))).toEqual([]);
  for (const page of subjects)
    expect(anchorsOf(page), page).toEqual(expect.arrayContaining(['problem', 'rejected', 'cost']));
});

test('the index of the guide leads to each of its pages, and each page begins with code', () => {
  const guide = filesIn('docs/guide', /\.md$/);
  const links = linksOf('docs/GUIDE.md').map((link) => `docs/${link}`);
  const opening = (page: string): string => read(page).split('\n## ')[0] ?? '';
  expect(guide.length).toBeGreaterThan(10);
  expect(guide.filter((page) => !links.includes(page))).toEqual([]);
  expect(guide.filter((page) => !opening(page).includes('\n```'))).toEqual([]);
});

test('TROUBLESHOOTING has every error and alarm, and quotes what the commands print', () => {
  const page = read('docs/TROUBLESHOOTING.md');
  const errors = idsIn(read('src/api/errors.ts'), /readonly (?:name|code) = '([\w-]+)'/g);
  const [, codes = ''] = /^export type AlarmCode =(.*?);/ms.exec(read('src/core/monitoring/alarms.ts')) ?? [];
  const alarms = idsIn(codes, /'([\w-]+)'/g);
  expect([errors.length, alarms.length].map((count) => count > 20)).toEqual([true, true]);
  expect([...errors, ...alarms].filter((name) => !page.includes(`\`${name}\``))).toEqual([]);

  const quoted = idsIn(page, /^\| `([^`]+ [^`]+)` \|/gm);
  const commands = code.filter(
    (file) => /^(cli|signaling-server|src\/(node|keeper|server|vite))\//.test(file) && !file.includes('.test.'),
  );
  const printed = commands.map(read).join('\n');
  expect(quoted.length).toBeGreaterThan(5);
  expect(quoted.filter((text) => !text.split('…').every((part) => printed.includes(part)))).toEqual([]);
});

/** The prose of a page without its code blocks, or the comments of a code file. */
const proseOf = (file: string): string =>
  file.endsWith('.md')
    ? read(file).replaceAll(/^```.*?^```/gms, '')
    : idsIn(read(file), /^\s*(?:\/\*\*|\*|\/\/)(.*)$/gm).join('\n');

const prose = [...pages, ...code].map((file) => ({ file, text: proseOf(file).replaceAll(/\w+:\/\/\S+/g, '') }));
const spansIn = (text: string): string[] => idsIn(text, /`([^`\n]+)`/g);

const topFiles = readdirSync(root, { withFileTypes: true }).filter((entry) => entry.isFile());
const files = [
  ...topFiles.map(({ name }) => name),
  ...[...codeFolders, 'docs'].flatMap((name) => filesIn(name, /\.\w+$/)),
];
const inFolders = new Set(files.flatMap((file) => file.split('/').map((_, at, parts) => parts.slice(0, at).join('/'))));
/** Folders that a build makes, which a clone does not have. */
const made = ['dist', 'lib'];

/** Each of the paths that `{a,b}` stands for. */
function expand(path: string): string[] {
  const [, before = '', names, after = ''] = /^(.*?)\{([^}]*)\}(.*)$/.exec(path) ?? [];
  return names === undefined ? [path] : names.split(',').flatMap((name) => expand(before + name + after));
}

/** Whether one of these paths is this path, or ends with it. */
function isAmong(path: string, paths: Iterable<string>): boolean {
  const pattern = path.replaceAll(/[.+?^$()|[\]\\]/g, '\\$&').replaceAll(/\*+/g, '[^/]*');
  const ending = new RegExp(`(?:^|/)${pattern}$`);
  return [...paths].some((each) => ending.test(each));
}

const pathPattern =
  /(?<![\w/.@-])(?:\.{1,2}\/)*((?:[\w@*{},.-]+\/)*[\w*{},-][\w*{},.-]*\.(?:ts|mjs|jsonc|md|grit))(?![\w/])/g;

/** Finds files by their ending, marked or not. Finds folders only if they are marked as code. */
function deadPaths(text: string): string[] {
  const named = idsIn(text, pathPattern).flatMap(expand);
  const tokens = spansIn(text).flatMap((span) => span.split(/\s+/));
  const marked = tokens.filter(
    (token) => /^[\w-]+(\/[\w-]+)*\/$/.test(token) || codeFolders.includes(token.split('/')[0] ?? ''),
  );
  const inside = marked.filter((token) => !/\.\w+$/.test(token)).map((token) => token.replace(/\/(\*\*)?$/, ''));
  return [
    ...named.filter((path) => !isAmong(path, files)),
    ...inside.flatMap(expand).filter((path) => !made.includes(path) && !isAmong(path, inFolders)),
  ];
}

test('every path that prose names is there', () => {
  const sample =
    '`tests/repository/*.test.ts`, `src/{api,wire}/`, docs.test.ts, `no/such/`, `tests/repository/{docs,none}.test.ts`, nowhere.ts';
  expect(deadPaths(sample)).toEqual(['tests/repository/none.test.ts', 'nowhere.ts', 'no/such']);
  expect(prose.flatMap(({ file, text }) => deadPaths(text).map((path) => `${file}: ${path}`))).toEqual([]);
});

const declared = byName(declarationsIn(...codeFolders));
const standard = byName(builtIns());

/** Whether a declaration of this name has the member, or inherits it. Our own types hide the built-in ones. */
const hasMember = (name: string, member: string): boolean =>
  (declared.get(name) ?? standard.get(name) ?? []).some(
    ({ members, bases }) => members.includes(member) || bases.some((base) => hasMember(base, member)),
  );

function deadMembers(text: string): string[] {
  const named = spansIn(text).flatMap((span) => [
    ...span.replaceAll(pathPattern, '').matchAll(/(?<![\w.])([A-Z]\w*)\.(#?\w+)/g),
  ]);
  return named
    .filter(([, name = '', member = '']) => !hasMember(name, member) && !hasMember(`${name}Constructor`, member))
    .map(([text]) => text);
}

test('every member that prose names as `Name.member` is declared', () => {
  const sample =
    '`Declaration.name`, `Namespaces.#hub`, `Math.random`, `Promise.all`, `Declaration.none`, `Math.hub`, `None.such`';
  expect(deadMembers(sample)).toEqual(['Declaration.none', 'Math.hub', 'None.such']);
  expect(prose.flatMap(({ file, text }) => deadMembers(text).map((member) => `${file}: ${member}`))).toEqual([]);
});
