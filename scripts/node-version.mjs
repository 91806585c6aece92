/** Ends the process if `engines` in package.json does not allow this version of Node. */
import { readFileSync } from 'node:fs';

const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
const oldest = Number(/\d+/.exec(engines.node));
if (Number.parseInt(process.versions.node, 10) < oldest) {
  console.error(
    `Tabring needs Node.js ${oldest} or newer, and this is ${process.versions.node}. Get it from https://nodejs.org.`,
  );
  process.exit(1);
}
