/** The errors of `keep()`, in words ([KEEP-4]). */
import { KeepError } from '../../api/errors.ts';
import { linkReplaced } from '../../api/link-replaced.ts';

const texts = {
  'no-keeper':
    'this room has no server that keeps rooms: start its signaling server as "tabring serve --keep DIR", or let its Worker use "tabring/cloudflare/keeper". A static host has no keeper',
  token:
    'the keeper requires a token for a new room: get one from the backend of this application, and pass it as openStore({ keep: token }) or keep({ token })',
  full: 'the keeper has reached its room limit: its operator can forget some rooms, or raise TABRING_KEEPER_ROOMS',
  rate: 'too many new rooms were kept from this address: try again later, or ask the operator to raise TABRING_KEEPER_ROOMS_PER_HOUR',
  'too-large':
    "this room exceeds the keeper's size limit: delete some keys, or ask the operator to raise TABRING_KEEPER_ROOM_BYTES",
  failed: 'the keeper cannot store this room: ask its operator to check its log and "tabring status"',
  unreachable: 'the signaling server of this room does not answer: call keep() again when this tab is online',
} satisfies Record<KeepError['reason'], string>;

export const keepError = (reason: KeepError['reason']): KeepError => new KeepError(reason, texts[reason]);

const tokenProblems = new Map([
  ['token-wrong', "is not for this room and app, or was not made with the keeper's TABRING_KEEPER_SECRET"],
  ['token-expired', 'has expired'],
  ['token-used', 'was used for another room of the same name'],
]);

/** The error for a refusal as the server names it. A later server may have further ones. */
export function refusalError(refusal: string): KeepError {
  if (refusal === 'replaced') return new KeepError('failed', linkReplaced);
  if (refusal === 'quota')
    return new KeepError(
      'full',
      'this account has reached its limit of kept rooms: delete one of its rooms in this application, or ask the operator',
    );
  if (refusal === 'deleted')
    return new KeepError(
      'failed',
      'this room was deleted on the server: to keep its data, export it, and import it into a new room',
    );
  const problem = tokenProblems.get(refusal);
  if (problem !== undefined)
    return new KeepError('token', `the token ${problem}: get a new one from the backend of this application`);
  const reason = (['token', 'full', 'rate'] as const).find((known) => known === refusal);
  return keepError(reason ?? 'failed');
}

export const noLink = (): KeepError =>
  new KeepError(
    'unreachable',
    'the keeper has accepted this room, but this tab cannot connect to it: ask its operator to run "tabring check URL". Then call keep() again',
  );

export const noProgress = (): KeepError =>
  new KeepError(
    'unreachable',
    'the keeper has accepted this room, but some keys do not reach it: reload the other tabs of the room, then call keep() again',
  );

export const unconfirmed = (): KeepError =>
  new KeepError(
    'unreachable',
    "only this node may have the room's new invitation: stay online until the keeper has confirmed it",
  );

export const notRotated = (): KeepError =>
  new KeepError(
    'unreachable',
    "the secret was not replaced, since the room's keeper is out of reach and would not learn the new one: try again when this tab is online",
  );
