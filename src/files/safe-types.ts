/**
 * An object URL has the page's origin, and a browser runs the scripts of an HTML or XML document that it opens from one. A file's type
 * is the uploader's text. So only types that are known to be passive reach a Blob.
 */
import { toBase64 } from '../wire/base64.ts';

const passive = /^(?:(?:image|audio|video|font)\/[a-z0-9.-]+|text\/(?:plain|csv)|application\/(?:pdf|json|zip))$/;

/** The type without its parameters. */
const essenceOf = (type: string): string => type.replace(/;.*/s, '').trim().toLowerCase();

/** The parameters that say how to decode a file. Their values cannot end the type, or begin a second one. */
const harmless =
  /^(?:charset=(?:[\w.:-]+|"[\w.:-]+")|codecs=(?:[\w.+-]+(?:, ?[\w.+-]+)*|"[\w.+, -]+")|(?:rate|channels|header)=\w+)$/i;

export function safeTypeOf(type: string): string {
  const essence = essenceOf(type);
  const parameters = type
    .split(';')
    .slice(1)
    .filter((parameter) => harmless.test(parameter.replace(/^ +/, '')));
  return passive.test(essence) ? [essence, ...parameters].join(';') : 'application/octet-stream';
}

/** An `img` shows SVG only under its own type. It therefore gets a `data:` URL, which has no origin. */
export async function urlOf(file: File, type: string): Promise<string> {
  if (essenceOf(type) !== 'image/svg+xml') return URL.createObjectURL(file);
  return `data:image/svg+xml;base64,${toBase64(new Uint8Array(await file.arrayBuffer()))}`;
}
