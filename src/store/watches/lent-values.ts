/** A prefix watch copies each value, since an application may change the bytes. A collection only reads them, and so borrows them. */
import type { ByteStore } from '../../api/api.ts';
import { type Cipher, plain } from '../../room/sealed/sealing.ts';

/** The option of `watchPrefix` by which its caller promises to change no value. It is not public. */
const borrowsValues = Symbol('borrows values');

/** The same store, for a caller that changes no value of its watches. */
export const borrowing = (bytes: ByteStore): ByteStore => ({
  get: (key, options) => bytes.get(key, options),
  put: (key, value, options) => bytes.put(key, value, options),
  delete: (key, options) => bytes.delete(key, options),
  watchPrefix: (prefix, options) => bytes.watchPrefix(prefix, Object.assign({ [borrowsValues]: true }, options)),
});

const lending: Cipher = { ...plain, open: (_, stored) => stored };

/** Decrypting makes new bytes anyway. */
export const cipherOfWatch = (cipher: Cipher, options: object): Cipher =>
  cipher === plain && borrowsValues in options ? lending : cipher;
