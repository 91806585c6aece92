/** The command lines of the tools that the suites run. */
import { spawnSync } from 'node:child_process';
import { findNewerNode } from '../newer-node.mjs';

/** Gives a tool's command line. Parameters have no quotes, `$` or `%`. @typedef {(...parameters: string[]) => string} Tool */

/**
 * Double quotes work in both cmd and sh.
 * @param {string[]} words
 */
const quoted = (words) => words.map((word) => `"${word}"`).join(' ');

/**
 * A script of package.json, on the Node.js that runs the tests.
 * @param {string} name
 * @returns {Tool}
 */
export const script =
  (name) =>
  (...parameters) =>
    `npm run --silent ${name} -- ${quoted(parameters)}`;

/**
 * The same script on Node.js 24 or later, if there is one. It needs no loader for TypeScript, and simulates almost twice as fast as
 * Node.js 20. Programs that the script starts from the PATH keep the Node.js that runs the tests.
 * @param {string} name
 * @param {string[]} program the script's file and parameters
 * @returns {Tool}
 */
export const quickScript =
  (name, ...program) =>
  (...parameters) => {
    const node = findNewerNode();
    return node && majorVersionOf(node) >= 24 ? quoted([node, ...program, ...parameters]) : script(name)(...parameters);
  };

/** @param {string} node */
const majorVersionOf = (node) => Number(/\d+/.exec(spawnSync(node, ['--version'], { encoding: 'utf8' }).stdout));
