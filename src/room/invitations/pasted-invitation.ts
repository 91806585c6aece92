/**
 * Links as they arrive: with the text around them in a message, broken into lines, encoded once more, with tracking parameters.
 * A secret has a known length and few kinds of characters: so it is found whole in all of that, and one that was cut is known.
 */
import { lengthByKind } from '../secret/sealed-secret.ts';
import { decode, decodeAll, withoutInvisible } from './room-names.ts';

const secretLength = 43;
/** A keeper's secret is a word, a dot, and so many characters (src/room/secret/sealed-secret.ts). */
const keeperLength = 48;

/** Mail ends a long line with `=`, and begins a quoted one with `>`. The `=` after the name of a parameter belongs to the link. */
const mailBreak = /([?&;](?:s|check)=)?=?\r?\n(?: ?>)* ?/g;

/** The page's own part, without the `#`, as path and query. */
export function ownPartOf(link: string): readonly [path: string, query: string] {
  // Browsers leave tabs and line ends out of an address, too.
  const whole = link.replace(mailBreak, '$1').replace(/[\t\r\n]/g, '');
  // If the `#` was encoded, it is in the path of the address.
  const from = Math.max(0, whole.search(/#|%(?:25)*23/i));
  const own = whole.slice(from).replace(/^(?:#|%(?:25)*2[03]|\s)+/i, '');
  const text = decodeAll(own, (decoded) => !/^\/?\w*%(?:25)*2F/i.test(decoded));
  const [path, query] = splitAt(text, text.search(/\?/));
  // A room with a secret whose question mark was encoded.
  const encoded = path.search(/%(?:25)*3F(?:check[\w%=&]{8,40}?)?s(?:=|%(?:25)*3D)[\w.-]{43}/i);
  if (query === '' && encoded > 0 && /^\/?r\/(?:~|:7e|%(?:25)*7E)/i.test(path))
    return [path.slice(0, encoded), path.slice(encoded).replace(/^%(?:25)*3F/i, '')];
  return [path.replace(/&[\w.-]+=.*$/, ''), query];
}

const splitAt = (text: string, at: number): readonly [string, string] =>
  at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];

/** The secret, or how many of its characters are there; undefined if there is none. */
export function secretIn(query: string): string | number | undefined {
  const found = [query, withoutInvisible(decodeAll(query))].flatMap((text) =>
    [...text.matchAll(/(?:^|[?&;])\s?s\s?=([^?&;#]*)/g)].map(([, value = '']) =>
      wholeSecret(withoutInvisible(decode(value))),
    ),
  );
  return found.find((secret) => typeof secret === 'string') ?? found[0];
}

function wholeSecret(text: string): string | number {
  const dot = text.indexOf('.');
  // Mail, as it is sent, has `=3D` for `=`.
  const word = text
    .slice(0, Math.max(0, dot))
    .replace(/[^\w-]+/g, '')
    .replace(/^3D/, '');
  if (word !== 'sealed' && word !== 'keeper') return charactersIn(text, secretLength);
  const after = text.slice(dot + 1).replace(/^[\s+=>]+/, '');
  const rest = charactersIn(after, word === 'keeper' ? keeperLength : lengthByKind(after.charAt(0)));
  return typeof rest === 'string' ? `${word}.${rest}` : Math.min(rest, secretLength - 1);
}

/** The first `length` characters of a secret, or how many of them are there. */
function charactersIn(text: string, length: number): string | number {
  const [, whole] = new RegExp(`^[^\\w-]*(?:3D(?=[\\w-]{${length}}(?![\\w-])))?([\\w-]{${length}})`).exec(text) ?? [];
  if (whole !== undefined) return whole;
  const [lines = ''] = /^[\w\s+=>-]*/.exec(text) ?? [];
  let secret = '';
  for (const piece of lines.split(/[\s+=>]+/)) {
    secret += piece;
    // Words after a secret that was cut hardly ever end just here.
    if (secret.length === length) return secret;
  }
  return Math.min(secret.length, length - 1);
}
