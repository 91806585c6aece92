/** One line of `tabring check`. */
import { stripVTControlCharacters } from 'node:util';

export interface Finding {
  /** A `note` is no failure: the deployment works, but not for every user. */
  readonly verdict: 'ok' | 'note' | 'FAIL';
  readonly subject: 'page' | 'build' | 'WebSocket' | 'origin' | 'STUN' | 'TURN' | 'keeper';
  /** The result, and for a note or a failure the fix. */
  readonly text: string;
}

/** How long each step waits for an answer. */
export const answerTimeoutMs = 5000;

/** The text may quote the server, whose control characters must not reach the terminal. */
export function lineOf({ verdict, subject, text }: Finding): string {
  const plain = stripVTControlCharacters(text).replaceAll(/\p{Cc}+/gu, ' ');
  return `${verdict.padEnd(6)}${subject.padEnd(11)}${plain}`;
}

/** Why a TCP or TLS connection has failed, and the fix. */
export function explainConnectionError(error: unknown): string {
  const { cause = error, name }: { cause?: unknown; name?: unknown } = Object(error);
  const { code = '', message = '' }: { code?: unknown; message?: unknown } = Object(cause);
  const said = `${code} ${message}`;
  if (name === 'TimeoutError' || /ETIMEDOUT|timed out|UNREACH/.test(said))
    return 'does not answer: open its port in the firewall';
  if (/ENOTFOUND|EAI_AGAIN/.test(said))
    return 'has a hostname that does not resolve: correct the address, or its DNS record';
  if (/ECONNREFUSED/.test(said))
    return 'refuses the connection: start the server. For other machines it needs --host 0.0.0.0, or a proxy';
  if (/CERT|UNABLE_TO_VERIFY/.test(said))
    return `has a certificate that is not trusted (${message}): get one from a certificate authority, or add your own authority with NODE_EXTRA_CA_CERTS`;
  if (/EPROTO|ERR_SSL/.test(said))
    return 'does not speak TLS: give the server a certificate, or check its address without TLS';
  return `cannot be reached (${message || code}): check the address and the server's log`;
}
