/** The order in which the parts of a suite run. */

/**
 * @typedef {object} Place
 * @property {boolean} [inBackground] the part only computes, so it can use the cores while later parts wait for real time
 * @property {boolean} [needsAllCores] the part begins when the background has ended
 */

/**
 * Runs the parts in their order: one at a time in the foreground, and beside it one at a time in the background.
 * @template {Place} Part
 * @param {Readonly<Record<string, Part>>} parts
 * @param {(name: string, part: Part) => Promise<void>} run
 */
export async function runInOrder(parts, run) {
  let background = Promise.resolve();
  for (const [name, part] of Object.entries(parts)) {
    if (part.needsAllCores) await background;
    if (part.inBackground) background = background.then(() => run(name, part));
    else await run(name, part);
  }
  await background;
}
