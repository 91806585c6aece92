/**
 * How members tell each other a new secret of their room ([SEC-3]). The payload goes only over links that were proved with the old one.
 * It has only the new secret's admission, since a keeper gets it too. Each tab of a sealed room adds its own root ([SEAL-4]).
 */
import { jsonBytes } from '../../core/basics/utf8.ts';
import { isSecret } from '../secret/keys.ts';
import { admissionOf, isSealed } from '../secret/sealed-secret.ts';

export const newSecretPayload = (secret: string): Uint8Array =>
  jsonBytes({ type: 'secret', secret: admissionOf(secret) });

/** The admission of the new secret; undefined if the payload, a JSON object, has none. */
export function newSecretIn(payload: string): string | undefined {
  const { secret }: { readonly secret?: unknown } = JSON.parse(payload);
  return isSecret(secret) ? secret : undefined;
}

/** A sealed room never returns to an earlier epoch, so a keeper gains nothing by repeating a rotation. */
export const mayReplace = (secret: string, successor: string): boolean => !isSealed(secret) || successor > secret;
