/**
 * The cipher of rooms with a secret, which is loaded by itself (src/browser/rooms.ts). It shares no module with the
 * store: a bundler would put that into a further file, for which each page would wait.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';

export const cipher = xchacha20poly1305;

export type Cipher = typeof cipher;
