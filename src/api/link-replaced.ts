/** A link whose secret the keeper knows to be replaced ([KEEP-20]). */
import type { TransportPort } from './ports.ts';

/** The message of the alarm `link-replaced`, and of the calls that fail for that reason. */
export const linkReplaced =
  'the link of this room was replaced, and this is the old one: ask a member for the new link. Your changes carry over when you open it on this device';

export const isReplaced = (transport: Pick<TransportPort, 'troubles'>): boolean =>
  transport.troubles?.()['link-replaced'] !== undefined;
