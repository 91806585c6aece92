/**
 * The page, signaling and the keeper on Cloudflare Workers ([EDGE-6]). This line is a whole Worker:
 *
 * ```js
 * export { default, KeptRooms, SignalingRooms } from 'tabring/cloudflare/keeper';
 * ```
 *
 * @module
 */
import { noteHook } from '../../server/cloudflare/deployment.ts';
import { serve } from '../../server/cloudflare/front.ts';
import { ownerIn } from '../owner-filter.ts';
import type { KeeperWorker, WorkerKeeper, WorkerOptions } from './api.ts';
import { problemsOf } from './health.ts';
import { Objects } from './objects.ts';
import { listRooms, operatorOf } from './operator.ts';
import { answerOperator } from './operator-route.ts';
import type { KeeperEnvironment } from './platform.ts';
import { refuseProbe, route } from './routing.ts';

export type { Account, Admitted, KeptRoom, Quota } from '../../server/admit.ts';
// biome-ignore lint/performance/noBarrelFile: this is an entry, among whose exports the runtime also finds the classes.
export { invitationIdOf } from '../invitation-id.ts';
export type { KeeperWorker, WorkerKeeper, WorkerOptions } from './api.ts';
export { KeptRooms, SignalingRooms } from './classes.ts';
export type { KeeperEnvironment } from './platform.ts';

/** Makes the default export of a Worker that admits sockets by a hook. Throws a TypeError for wrong options. */
export function createWorker<Bindings extends KeeperEnvironment>(
  options: WorkerOptions<Bindings> = {},
): KeeperWorker<Bindings> {
  const { admit, ...others } = options;
  // A hook under a wrong name would admit everybody.
  if (
    typeof options !== 'object' ||
    Object.keys(others).length > 0 ||
    !['function', 'undefined'].includes(typeof admit)
  )
    throw new TypeError('createWorker: the only option is the function admit, as in createWorker({ admit })');
  noteHook(admit);
  return {
    async fetch(request, environment) {
      const toOperator = await answerOperator(request, environment);
      if (toOperator !== undefined) return toOperator;
      const hook = admit && ((asked: Request, invitationId?: string) => admit(asked, environment, invitationId));
      const configure = () => {
        const objects = new Objects(environment);
        return {
          originRule: objects.settings.originRule,
          upgrade: () => route(request, objects, hook, objects.settings.deployment.workerName(admit)),
          problems: () => problemsOf(objects),
        };
      };
      return (hook && (await refuseProbe(request, hook, environment))) ?? serve(request, environment, configure);
    },
  };
}

/** The Worker without a hook. */
const worker: KeeperWorker<KeeperEnvironment> = createWorker();

export default worker;

/** Gives the routes of your Worker the operator's commands. Throws a RangeError if a binding or a setting is wrong. */
export function keeperOf(environment: KeeperEnvironment): WorkerKeeper {
  const objects = new Objects(environment);
  return {
    rooms: (...args: unknown[]) => listRooms(objects, ownerIn(args)),
    forget: operatorOf(objects).forget,
    async disconnect(owner) {
      if (typeof owner !== 'string')
        throw new TypeError('disconnect: pass the owner as the string that the hook returned');
      for (let after: number | undefined = 0; after !== undefined;)
        after = await objects.of('account', owner).disconnect({ owner, after });
    },
  };
}
