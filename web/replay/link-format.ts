/**
 * A recording as the end of a link: `2.LENGTH.DATA`, with its format, and its JSON deflated in base64url. The length tells a link that
 * was cut from one that was changed, which the checksum of deflate finds.
 */

import { fromBase64Url, toBase64Url } from '../../src/wire/base64-url.ts';
import { safeParse } from '../../src/wire/validation/valibot.ts';
import { recordingSchema, type SplitRecording } from './recording.ts';

/** Format 2 adds to format 1, so one schema reads both. Pages that know only format 1 ask for a reload. */
const format = '2';
const formats = ['1', format];
/** Several times what the largest recording needs. It also bounds what a link can unpack to. */
const longest = 20_000;

export type Unpacked =
  | { readonly recording: SplitRecording; readonly problem?: undefined }
  | { readonly problem: 'cut' | 'damaged' | 'newer' };

const through = (bytes: Uint8Array, stream: CompressionStream | DecompressionStream): Response =>
  new Response(new Blob([Uint8Array.from(bytes)]).stream().pipeThrough(stream));

export async function pack(recording: SplitRecording): Promise<string> {
  const json = new TextEncoder().encode(JSON.stringify(recording));
  const data = toBase64Url(new Uint8Array(await through(json, new CompressionStream('deflate')).arrayBuffer()));
  return `${format}.${data.length}.${data}`;
}

/** Line breaks within the text, and words after it, do no harm. */
export async function unpack(text: string): Promise<Unpacked> {
  const [, version = format, length, rest = ''] = /^(\d+)?\.?(\d+(?=\.))?\.?(.*)$/.exec(text.replace(/\s/g, '')) ?? [];
  if (!formats.includes(version)) return { problem: Number(version) > Number(format) ? 'newer' : 'damaged' };
  if (length === undefined) return { problem: /^\d*$/.test(rest) ? 'cut' : 'damaged' };
  if (Number(length) > longest) return { problem: 'damaged' };
  if (rest.length < Number(length)) return { problem: 'cut' };
  const bytes = fromBase64Url(rest.slice(0, Number(length))) ?? new Uint8Array();
  const json: unknown = await through(bytes, new DecompressionStream('deflate'))
    .json()
    .catch(() => undefined);
  const { success, output } = safeParse(recordingSchema, json, { abortEarly: true });
  return success ? { recording: output } : { problem: 'damaged' };
}
