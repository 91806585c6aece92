/** The command lines of the tools that the suites run. */

/** Gives a tool's command line. Parameters have no quotes, `$` or `%`. @typedef {(...parameters: string[]) => string} Tool */

/**
 * Double quotes work in both cmd and sh.
 * @param {string[]} words
 */
const quoted = (words) => words.map((word) => `"${word}"`).join(' ');

/**
 * A script of package.json.
 * @param {string} name
 * @returns {Tool}
 */
export const script =
  (name) =>
  (...parameters) =>
    `npm run --silent ${name} -- ${quoted(parameters)}`;
