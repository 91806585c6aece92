/** For `node --import`: appends all that a keeper decrypts from its socket links to the file in LINKS_FILE. */
import { register } from 'node:module';
import { isMainThread } from 'node:worker_threads';

if (isMainThread) register(import.meta.url);

/** @type {import('node:module').LoadHook} */
export function load(url, context, next) {
  if (!url.endsWith('@noble/ciphers/chacha.js')) return next(url, context);
  const source = `
    import { appendFileSync } from 'node:fs';
    import * as real from '${url}?real';
    export * from '${url}?real';
    export function chacha20poly1305(...parameters) {
      const cipher = real.chacha20poly1305(...parameters);
      const decrypt = (ciphertext) => {
        const plaintext = cipher.decrypt(ciphertext);
        appendFileSync(process.env.LINKS_FILE, plaintext);
        return plaintext;
      };
      return { ...cipher, decrypt };
    }`;
  return { format: 'module', source, shortCircuit: true };
}
