/**
 * Names in addresses. People type them, and write one name in several ways: names that look the same are the same here.
 * The invariant: the result of `segmentOf` is read as that very name, even if it was encoded once more on its way.
 *
 *   kitchen   caf%C3%A9   our%20flat   names as they are
 *   :6b69746368656e20                  by its bytes, a name that would be read as another one: "kitchen "
 */
import { bytesToHex } from '@noble/hashes/utils.js';

/** No font shows these characters. Joiners, variants and tags are not among them: scripts and emoji need them. */
const invisible =
  /(?!\u200D|\u200C|[\uFE00-\uFE0F]|[\u{E0000}-\u{E0FFF}])\p{Default_Ignorable_Code_Point}|(?!\s)\p{Cc}/gu;
const fullWidth = /[\uFF01-\uFF9F]+/g;
const outerSpace = /^[\s\u200C\u200D]+|[\s\u200C\u200D]+$/g;

/** More than any program adds; without a bound a link could keep a tab busy. */
const layersMax = 8;

export const withoutInvisible = (text: string): string => text.replace(invisible, '');

/** The one spelling of all names that look like this one. */
export const tidied = (name: string): string =>
  withoutInvisible(name.replace(fullWidth, (wide) => wide.normalize('NFKC')))
    .normalize('NFC')
    .replace(/\s+/g, ' ')
    .replace(outerSpace, '');

/** `read` turns a segment into a name. */
export function segmentOf(name: string, read: (segment: string) => string): string {
  const plain = encodeURIComponent(name);
  if (nameIn(plain, read) === name) return plain;
  return `:${bytesToHex(new TextEncoder().encode(name))}`;
}

export function nameIn(segment: string, read: (segment: string) => string): string {
  const [, bytes] = /^:((?:[\da-f]{2})+)(?![\da-z])/i.exec(segment) ?? [];
  return bytes === undefined ? read(segment) : decode(bytes.replace(/../g, '%$&'));
}

/** People type per cent signs, and mail programs cut escapes in two: text that is no escape is taken as it stands. */
export const decode = (text: string): string =>
  text.replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes.replace(/%[0-7][\da-f]/gi, decodeURIComponent);
    }
  });

/** Programs that pass on a link encode it once more. `until`: whether the text can be read. */
export function decodeAll(text: string, until: (text: string) => boolean = () => false): string {
  let decoded = text;
  for (let layer = 0; layer < layersMax && !until(decoded); layer++) decoded = decode(decoded);
  return decoded;
}
