/**
 * Compares docs/SPEC.md with the tests. Each rule needs a test whose title begins with its id, unless the rule is marked
 * `later`. A title may name only rules of that page.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { codeFolders } from './walls.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** Each rule, and whether it is built. */
const rules = new Map(
  [...readFileSync(`${root}/docs/SPEC.md`, 'utf8').matchAll(/^- \*\*\[([A-Z]+-\d+)\]\*\* (`later`)?/gm)].map(
    ([, id = '', later]) => [id, later === undefined],
  ),
);
if (rules.size === 0) throw new Error('docs/SPEC.md lists no rules of the form "- **[ABC-1]** …"');

const titled = new Set();
const unknown = [];
for (const folder of codeFolders) {
  for (const file of readdirSync(`${root}/${folder}`, { recursive: true, encoding: 'utf8' })) {
    if (!/(\.test|\.spec|[.-]contract|stories)\.ts$/.test(file) || file.includes('node_modules')) continue;
    const text = readFileSync(`${root}/${folder}/${file}`, 'utf8');
    // A title is a text that begins with ids: '[NET-1] [NET-3] …'.
    for (const [, ids = ''] of text.matchAll(/['"`]((?:\[[A-Z]+-\d+\]\s*)+)/g)) {
      for (const [, id = ''] of ids.matchAll(/\[([A-Z]+-\d+)\]/g)) {
        titled.add(id);
        if (!rules.has(id)) unknown.push(`${folder}/${file} names [${id}], which docs/SPEC.md does not have.`);
      }
    }
  }
}

const untested = [...rules].filter(([id, isBuilt]) => isBuilt && !titled.has(id));
for (const [id] of untested) console.error(`[${id}] is in docs/SPEC.md, and no test has it in its title.`);
for (const line of unknown) console.error(line);
if (untested.length + unknown.length > 0) process.exit(1);
console.log(`${rules.size} rules; each that is built has a test with its id in the title.`);
