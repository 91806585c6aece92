/** The route of the command `tabring`, which hands out secrets. The invariant: without the token, a request reaches no object. */
import { equalBytes } from '@noble/ciphers/utils.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8Of } from '../../core/basics/utf8.ts';
import { answer } from '../../server/cloudflare/page.ts';
import { variablesOf } from '../../server/cloudflare/settings.ts';
import { messageOf } from '../message-of.ts';
import { operatorPath, type RoomOperatorCalls } from '../operator-calls.ts';
import { isRoomId } from '../record.ts';
import { usedUpLimit } from './health.ts';
import { Objects } from './objects.ts';
import { operatorOf } from './operator.ts';
import type { KeeperEnvironment } from './platform.ts';

const tokenLength = 16;
const roomMethods: readonly string[] = ['describe', 'read', 'stage'] satisfies (keyof RoomOperatorCalls)[];

const routeIsOff = `the operator's commands are off: set a token of at least ${tokenLength} characters with "npx wrangler secret put TABRING_OPERATOR_TOKEN"`;

/** Undefined for other requests. */
export async function answerOperator(request: Request, environment: KeeperEnvironment): Promise<Response | undefined> {
  const { pathname, searchParams } = new URL(request.url);
  const [, method] = pathname.split(operatorPath);
  if (request.method !== 'POST' || method === undefined) return undefined;
  const refuse = (status: number, line: string) => answer(request, status, `keeper: ${line}`);
  const token = variablesOf(environment).TABRING_OPERATOR_TOKEN?.trim() ?? '';
  if (token.length < tokenLength) return refuse(404, routeIsOff);
  if (!equalBytes(sha256(utf8Of(request.headers.get('Authorization') ?? '')), sha256(utf8Of(`Bearer ${token}`))))
    return refuse(403, "the token is wrong: set TABRING_OPERATOR_TOKEN to the Worker's secret of that name");
  try {
    const [objects, id] = [new Objects(environment), searchParams.get('id') ?? ''];
    if (isRoomId(id) && roomMethods.includes(method))
      return await objects.forward('room', id, method, await request.blob());
    const operator = operatorOf(objects);
    if (!Object.hasOwn(operator, method))
      return refuse(400, 'the Worker does not know this call: deploy the same version of Tabring as this command');
    return Response.json({ result: await Object(operator)[method](await request.json()) });
  } catch (error) {
    return refuse(503, usedUpLimit(error) ?? messageOf(error));
  }
}
