/**
 * Leads each socket to its object: a link to that of its room, and signaling to that of its label ([EDGE-7]).
 * The invariant: no socket passes through another object, which could then not hibernate.
 */

import { labelOf } from '../../room/revocation/successor.ts';
import { type Admit, askHook, mayEnter } from '../../server/admit.ts';
import { corsHeadersFor, labelIn } from '../../server/cloudflare/front.ts';
import { answer } from '../../server/cloudflare/page.ts';
import type { Environment } from '../../server/cloudflare/platform.ts';
import { readSettings } from '../../server/cloudflare/settings.ts';
import { forObject, type Vouched } from '../../server/cloudflare/upgrade.ts';
import { invitationIdIn, withoutInvitationId } from '../../wire/signaling/invitation-id.ts';
import { linkRequestIn } from '../../wire/signaling/link-request.ts';
import { probeHeaders } from '../../wire/signaling/probe.ts';
import { isTrialRoom } from '../trial.ts';
import type { Place } from './calls.ts';
import { logFailure, type Objects } from './objects.ts';
import { declined } from './room-object.ts';

type Routed = readonly [Place, Response];

const refusals = {
  403: 'This application has not admitted the socket: log in',
  503: 'The socket cannot be admitted now: try again later',
};

type Hook = (request: Request, invitationId?: string) => ReturnType<Admit>;

function ask(admit: Hook, request: Request): ReturnType<typeof askHook> {
  const invitationId = invitationIdIn(request.url);
  const copy = new Request(withoutInvitationId(request.url), request);
  // A router may have added fields, such as `request.user`.
  for (const [name, value] of Object.entries(request)) Reflect.set(copy, name, value);
  return askHook(() => admit(copy, invitationId), invitationId);
}

/** A browser hides the status of a refused socket, so the tab asks again by HEAD. Undefined for other requests, and if the hook admits it. */
export async function refuseProbe(
  request: Request,
  admit: Hook,
  environment: Environment,
): Promise<Response | undefined> {
  const status = request.method === 'HEAD' && labelIn(request) !== 'none' && (await ask(admit, request));
  if (typeof status !== 'number') return undefined;
  const cors = corsHeadersFor(request, readSettings(environment).originRule);
  return answer(request, status, '', { ...probeHeaders, ...cors });
}

/** `worker`: the name of the Worker that has this hook. */
export async function route(
  request: Request,
  objects: Objects,
  admit: Hook | undefined,
  worker: string,
): Promise<Response> {
  const askedAt = Date.now();
  const account = admit && (await ask(admit, request));
  if (typeof account === 'number') return answer(request, account, refusals[account]);
  // If there can be no link, the socket is one of signaling ([LINK-1]).
  const link = await toRoom(request, objects, { account, worker }).catch(logFailure);
  const [place, response] = link ?? (await toLabel(request, objects, { account, worker }));
  if (account === undefined || response.status !== 101) return response;
  const isValid = await objects.of('account', account.owner).connected({ place, askedAt });
  if (!isValid) await objects.of(...place).disconnect(account.owner);
  return response;
}

async function toLabel(request: Request, objects: Objects, vouched: Vouched): Promise<Routed> {
  const place: Place = ['label', labelIn(request)];
  return [place, await objects.stub(...place).fetch(forObject(request, vouched))];
}

async function toRoom(request: Request, objects: Objects, vouched: Vouched): Promise<Routed | undefined> {
  const asked = linkRequestIn(request.url, request.headers.get('Sec-WebSocket-Protocol'));
  if (asked === undefined || (asked.room !== undefined && !mayEnter(vouched.account, asked.room))) return undefined;
  const { room, invitationId, node } = asked;
  const label = objects.of('label', room === undefined ? labelIn(request) : labelOf(room));
  const ticket =
    room !== undefined && isTrialRoom(room)
      ? { id: 'trials', version: 0, name: room }
      : await label.locate({ invitationId, node });
  if (ticket === undefined) return undefined;
  const { id, version, name } = ticket;
  const response = await objects.stub('room', id).fetch(forObject(request, { ...vouched, version, name }));
  if (response.status === declined.outdated) await label.refresh(id);
  return response.status === 101 ? [['room', id], response] : undefined;
}
