/**
 * The teacher's signatures: ECDSA with P-256, by Web Crypto. A public key is `x.y` of its JWK, and the teacher's key is `x.y.d`.
 * Invariant: a signature counts only in the room that is named after its public key.
 */
import { fromBase64Url, toBase64Url } from '../../src/wire/base64-url.ts';

const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const bytesOf = (text: string) => new TextEncoder().encode(text);

/** Browsers have Web Crypto only for pages that came by https, or from this computer. */
export const canSign = (): boolean => crypto.subtle !== undefined;

/** 20 letters, 94 bits, in the form of the names that src/room/invitations/invitation-url.ts finds in broken links. */
async function roomOf(publicKey: string): Promise<string> {
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', bytesOf(publicKey)));
  const letters = String.fromCharCode(...hash.slice(0, 20).map((byte) => 97 + (byte % 26)));
  return `~class-${letters.slice(0, 16)}-${letters.slice(16)}`;
}

export async function newClass(): Promise<{ readonly room: string; readonly key: string }> {
  const { privateKey } = await crypto.subtle.generateKey(algorithm, true, ['sign']);
  const { x, y, d } = await crypto.subtle.exportKey('jwk', privateKey);
  return { room: await roomOf(`${x}.${y}`), key: `${x}.${y}.${d}` };
}

function imported(key: string, use: 'sign' | 'verify'): Promise<CryptoKey> {
  const [x = '', y = '', d = ''] = key.split('.');
  const jwk = { kty: 'EC', crv: algorithm.namedCurve, x, y, ...(use === 'sign' && { d }) };
  return crypto.subtle.importKey('jwk', jwk, algorithm, false, [use]);
}

/** Returns the public key and the signature, as `x.y.signature`. Rejects if `key` is no key. */
export async function sign(key: string, text: string): Promise<string> {
  const signature = await crypto.subtle.sign(algorithm, await imported(key, 'sign'), bytesOf(text));
  return `${publicPartOf(key)}.${toBase64Url(new Uint8Array(signature))}`;
}

const publicPartOf = (text: string): string => text.split('.', 2).join('.');

export async function isSigned(room: string, text: string, signed: string): Promise<boolean> {
  try {
    if ((await roomOf(publicPartOf(signed))) !== room) return false;
    const signature = Uint8Array.from(fromBase64Url(signed.split('.')[2] ?? '') ?? []);
    return await crypto.subtle.verify(algorithm, await imported(signed, 'verify'), signature, bytesOf(text));
  } catch {
    return false;
  }
}

export const isKeyOf = (room: string, key: string): Promise<boolean> =>
  sign(key, room).then(
    (signed) => isSigned(room, room, signed),
    () => false,
  );
