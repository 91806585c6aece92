/** Says where the time of a part has gone. */
import { cpus } from 'node:os';

/** The time of one test. @typedef {{ file: string, title: string, ms: number }} Time */

const listed = 10;

/**
 * @param {string} heading
 * @param {(readonly [name: string, ms: number])[]} entries
 */
function longest(heading, entries) {
  const lines = entries
    .toSorted(([, one], [, other]) => other - one)
    .slice(0, listed)
    .map(([name, ms]) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${name}`);
  return lines.length > 0 ? [heading, ...lines] : [];
}

/**
 * The lines that name the slowest files and tests.
 * @param {Time[]} times
 */
export function slowest(times) {
  /** @type {Map<string, number>} */
  const files = new Map();
  for (const { file, ms } of times) files.set(file, (files.get(file) ?? 0) + ms);
  const tests = times.map(({ file, title, ms }) => /** @type {const} */ ([`${file}: ${title}`, ms]));
  return [...longest('The slowest files:', [...files]), ...longest('The slowest tests:', tests)];
}

const idleMs = () => cpus().reduce((sum, { times }, _, all) => sum + times.idle / all.length, 0);

/** Returns a function that describes the time since this call. */
export function stopwatch() {
  const [begun, idleBefore] = [Date.now(), idleMs()];
  return () => {
    const ms = Math.max(1, Date.now() - begun);
    return `cores ${Math.round((100 * (idleMs() - idleBefore)) / ms)}% idle, ${Math.round(ms / 1000)} s`;
  };
}
