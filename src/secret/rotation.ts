/**
 * The payload by which members tell each other a new secret of their room
 * ([SEC-3]). It goes only over links that were proved with the old one.
 */
import { utf8Of } from '../core/utf8.ts';
import { isSecret } from './keys.ts';

export const newSecretPayload = (secret: string): Uint8Array => utf8Of(JSON.stringify({ type: 'secret', secret }));

/** The new secret; undefined if the payload, a JSON object, has none. */
export function newSecretIn(payload: string): string | undefined {
  const { secret }: { readonly secret?: unknown } = JSON.parse(payload);
  return isSecret(secret) ? secret : undefined;
}
