/**
 * Simulates lecture halls, and prints a table of their figures.
 *
 *   npm run sim -- hall                    halls of 100, 300 and 1,000 tabs
 *   npm run sim -- hall 300 --seed 2       only this size, with other faults
 *
 * Exits with 1 if a checker has found a violation, with 2 if the options make no sense.
 */
import { parseArgs } from 'node:util';
import { markdown } from '../paper/table.ts';
import { type HallFigures, measure } from './measure.ts';

const rows: Readonly<Record<string, (figures: HallFigures) => string | number>> = {
  members: ({ members }) => members,
  'links of a visitor, at most': ({ visitorLinks }) => visitorLinks,
  'links of a member, at most': ({ memberLinks }) => memberLinks,
  'its equal share of links to visitors': ({ share }) => share.toFixed(0),
  'messages a second at rest: member': ({ idle }) => idle.member.toFixed(1),
  'messages a second at rest: visitor': ({ idle }) => idle.visitor.toFixed(2),
  'messages of an owner for a write that all watch': ({ ownerMessages }) => ownerMessages,
  'calm ring, until all watchers have the last state': ({ lateMs }) => `${Math.max(...Object.values(lateMs)) / 1000} s`,
  'acknowledged writes': ({ writes }) => writes,
  'violations, such as lost writes': ({ violations }) => violations.length,
};

const say = (line: string): void => void process.stderr.write(`${line}\n`);
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string', default: '1' } },
});
const sizes = positionals.length > 0 ? positionals.map(Number) : [100, 300, 1000];
const seed = Number(values.seed);
if (Number.isSafeInteger(seed) && sizes.every((tabs) => Number.isSafeInteger(tabs) && tabs >= 20 && tabs <= 2000)) {
  const found = sizes.map((tabs) => measure(tabs, seed, say));
  const lines = Object.entries(rows).map(([name, of]) => [name, ...found.map((figures) => `${of(figures)}`)]);
  process.stdout.write(`${markdown(['tabs', ...sizes.map(String)], lines)}\n`);
  const violations = found.flatMap(({ violations }) => violations);
  for (const { at, checker, text } of violations) say(`${at} ms: ${checker}: ${text}`);
  process.exitCode = violations.length > 0 ? 1 : 0;
} else {
  say('sizes must be whole numbers from 20 to 2000, and the seed a whole number');
  process.exitCode = 2;
}
