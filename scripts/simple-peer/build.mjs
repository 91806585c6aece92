/**
 * Builds simple-peer as an ES module, which browsers and bundlers can import. Leaves out Node's streams (aliases.mjs),
 * and code that Tabring does not use.
 */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { aliases } from './aliases.mjs';

export const simplePeer = 'simple-peer';
const source = fileURLToPath(import.meta.resolve(simplePeer));
/** Debug messages, which nobody reads: half a KiB after gzip. */
const debugging = /^ *this\._debug\((.*|\n[\s\S]*?\n *)\)$/gm;
/** @param {string} names */
const methods = (names) => new RegExp(`^ {2}(${names.replaceAll(' ', '|')}) \\(.*\\) {$[^]*?^ {2}}$`, 'gm');
/** Methods that nothing calls: for media, for Node's streams, and those that `webrtc-link.ts` replaces. */
const uncalled = methods(
  'addTransceiver addStream addTrack replaceTrack removeTrack removeStream address get.bufferSize get.connected ' +
    '_read _write _onFinish _onInterval _debug getStats _maybeReady',
);
/** Methods that are called, and have no effect on a link: it has no media and no stream, and sends each candidate at once. */
const idle = methods('_onTrack _requestMissingTransceivers _onChannelBufferedAmountLow _startIceCompleteTimeout');
/** The codes of errors, which nobody reads (simple-peer/error.cjs). */
const codes = /, 'ERR_\w+'(?=\))/g;
/** Private members get short names, except those that `webrtc-link.ts` uses. */
const names = { mangleProps: /^_/, reserveProps: /^_(channel|pc|maybeReady)$/ };

/** @param {string} outfile */
export function buildSimplePeer(outfile) {
  buildSync({
    stdin: {
      contents: [debugging, uncalled, codes].reduce(
        (text, unused) => text.replaceAll(unused, ''),
        readFileSync(source, 'utf8').replaceAll(idle, '$1 () {}'),
      ),
      resolveDir: dirname(source),
      sourcefile: `${simplePeer}/index.js`,
    },
    outfile,
    bundle: true,
    alias: aliases,
    format: 'esm',
    minify: true,
    ...names,
    legalComments: 'inline',
    sourcemap: true,
    logLevel: 'warning',
  });
}
