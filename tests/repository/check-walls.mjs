/** Finds the imports that walls.mjs forbids. As a command, it checks the repository. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync } from 'vite';
import { layers, libraries, narrow, walled, withoutNode } from './walls.mjs';

/** @typedef {{ from: string, to: string, isLibrary: boolean, isType: boolean }} Import */

/** @param {string} names */
export const pathsOf = (names) =>
  names.split(' ').flatMap((name) => {
    const [before, choices = '', after = ''] = name.split(/[{}]/);
    return choices.split(',').map((choice) => before + choice + after);
  });

/** @type {(names: string, path: string) => boolean} */
const covers = (names, path) => pathsOf(names).some((each) => `${path}/`.startsWith(`${each}/`));

/** The longest path comes first. */
const places = layers
  .flatMap((line, level) => line.split(' ').flatMap((name) => pathsOf(name).map((path) => ({ name, path, level }))))
  .sort((one, other) => other.path.length - one.path.length);

/** @param {string} file */
const placeOf = (file) => places.find(({ path }) => `${file}/`.startsWith(`${path}/`));

/** @type {(from: string, text: string) => Import[]} */
function importsOf(from, text) {
  const { staticImports, staticExports, dynamicImports } = parseSync(from, text).module;
  const named = [
    ...staticImports.map(({ moduleRequest, start }) => ({
      name: moduleRequest.value,
      isType: text.startsWith('import type ', start),
    })),
    ...staticExports.flatMap(({ entries }) =>
      entries.map(({ moduleRequest, isType }) => ({ name: moduleRequest?.value, isType })),
    ),
    ...dynamicImports.map(({ moduleRequest: { start, end } }) => ({
      name: /^'(.*)'$/.exec(text.slice(start, end))?.[1],
      isType: false,
    })),
  ];
  return named.flatMap(({ name, isType }) => {
    if (name === undefined) return [];
    const isLibrary = !name.startsWith('.');
    return { from, to: isLibrary ? name : posix.join(from, '..', name), isLibrary, isType };
  });
}

/** @param {Import} given */
function isAllowed({ from, to, isLibrary }) {
  if (isLibrary)
    return Object.entries(libraries).some(
      ([names, users]) => covers(names, to.replace(':', '/')) && covers(users, from),
    );
  if (Object.entries(narrow).some(([name, others]) => covers(name, from) && !covers(`${name} ${others}`, to)))
    return false;
  const [own, other] = [placeOf(from), placeOf(to)];
  // Such as package.json, and the build's scripts.
  if (other === undefined) return covers('cli sim', from);
  return own !== undefined && (own.name === other.name || own.level > other.level);
}

/** @type {(start: string, steps: readonly { from: string, to: string }[]) => Set<string>} */
function reachedFrom(start, steps) {
  const reached = new Set([start]);
  for (const each of reached) for (const { from, to } of steps) if (from === each) reached.add(to);
  return reached;
}

/**
 * Circles of imports between the subfolders of one folder.
 * @param {readonly Import[]} imports
 */
function circlesIn(imports) {
  /** @type {Map<string, { from: string, to: string, example: string }>} */
  const byFolders = new Map();
  for (const each of imports) {
    const [own, other] = [posix.dirname(each.from).split('/'), posix.dirname(each.to).split('/')];
    const fork = own.findIndex((name, at) => name !== other[at]);
    if (each.isLibrary || fork < 1 || fork === other.length) continue;
    const [from, to] = [own.slice(0, fork + 1).join('/'), other.slice(0, fork + 1).join('/')];
    byFolders.set(`${from} ${to}`, { from, to, example: `${each.from} imports ${each.to}` });
  }
  const steps = [...byFolders.values()];
  return steps
    .filter(({ from, to }) => reachedFrom(to, steps).has(from))
    .map(({ from, to, example }) => `${from} and ${to} depend on each other: ${example}`);
}

/** @type {(entry: string, imports: readonly Import[]) => string[]} */
function nodeModulesOf(entry, imports) {
  const loaded = imports.filter(({ isType }) => !isType);
  const reached = reachedFrom(entry, loaded);
  return loaded
    .filter(({ from, to }) => reached.has(from) && /^(node:|ws$)/.test(to))
    .map(({ from, to }) => `${entry} loads ${from}, which imports ${to}`);
}

/** @param {Readonly<Record<string, string>>} sources the text of each file, by its path */
export function breachesIn(sources) {
  const imports = Object.entries(sources).flatMap(([file, text]) => importsOf(file, text));
  return [
    ...Object.keys(sources).flatMap((file) => (placeOf(file) ? [] : `${file} is in no layer`)),
    ...imports.flatMap((each) => (isAllowed(each) ? [] : `${each.from} may not import ${each.to}`)),
    ...circlesIn(imports),
    ...withoutNode.flatMap((entry) => nodeModulesOf(entry, imports)),
  ];
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const root = fileURLToPath(new URL('../..', import.meta.url));
  const files = walled
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (file) => `${folder}/${file.replaceAll('\\', '/')}`,
      ),
    )
    .filter((file) => /(?<!\.(test|fixture|contract))\.ts$/.test(file));
  const breaches = breachesIn(Object.fromEntries(files.map((file) => [file, readFileSync(join(root, file), 'utf8')])));
  if (breaches.length > 0) {
    console.error([...new Set(breaches)].join('\n'));
    console.error('Move the shared code into a lower layer, or change tests/repository/walls.mjs.');
    process.exitCode = 1;
  }
}
