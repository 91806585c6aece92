/** A page with the files of a store, without a server and without a security policy. */
import { type Files, openFiles } from '../../src/files/index.ts';
import { openStore } from '../../src/index.ts';

declare global {
  var openedFiles: Promise<Files>;
}

globalThis.openedFiles = openStore({ room: 'files', signaling: false }).then(openFiles);
