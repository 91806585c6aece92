/**
 * Finds the keeper's Durable Objects, and carries their calls as requests. Cloudflare's RPC would need a base class from a module that
 * only its runtime has. The invariant: a client cannot make a call, since the Worker passes on only upgrades, and the operator's calls.
 */

import type { Fetcher, ObjectNamespace } from '../../server/cloudflare/platform.ts';
import { readSettings, type Settings, variablesOf } from '../../server/cloudflare/settings.ts';
import { type KeeperSettings, keeperSettings } from '../settings.ts';
import type { Roles } from './calls.ts';
import type { KeeperEnvironment, KeeperState } from './platform.ts';

export class Objects {
  readonly settings: Settings & KeeperSettings;
  readonly #kept: ObjectNamespace;

  /** Throws a RangeError that names a wrong setting. */
  constructor(environment: KeeperEnvironment) {
    this.settings = { ...readSettings(environment), ...keeperSettings(variablesOf(environment)) };
    if (typeof environment.KEEPER?.idFromName !== 'function')
      throw new RangeError('KEEPER is not bound: bind that name to the Durable Object class KeptRooms');
    if (typeof MessageChannel !== 'function')
      throw new RangeError('the keeper needs a newer runtime: set compatibility_date to 2026-05-01 or later');
    this.#kept = environment.KEEPER;
  }

  hasLabel({ id }: KeeperState, label: string): boolean {
    return id.equals(this.settings.objects.idFromName(label));
  }

  /** A stub that has failed stays broken, so each request takes a new one. */
  stub(role: keyof Roles, name: string): Fetcher {
    const [namespace, fullName] = role === 'label' ? [this.settings.objects, name] : [this.#kept, `${role} ${name}`];
    return namespace.get(namespace.idFromName(fullName));
  }

  /** A call whose argument is JSON already. A free Worker has too little CPU time to parse a page of a room. */
  forward(role: keyof Roles, name: string, method: string, argument: Blob): Promise<Response> {
    // The last of two equal names counts, so no argument can choose another method.
    const body = new Blob(['{"argument":', argument, ',', JSON.stringify({ role, method }).slice(1)]);
    return this.stub(role, name).fetch(new Request('https://keeper.invalid/', { method: 'POST', body }));
  }

  /** Each method of the result calls that object. */
  of<Role extends keyof Roles>(role: Role, name = 'all'): Roles[Role] {
    const call = async (method: string | symbol, argument: unknown): Promise<unknown> => {
      const body = JSON.stringify({ role, method, argument });
      const response = await this.stub(role, name).fetch(
        new Request('https://keeper.invalid/', { method: 'POST', body }),
      );
      return Object(await response.json()).result;
    };
    return new Proxy(Object(), { get: (_, method) => (argument: unknown) => call(method, argument) });
  }
}

/** The runtime passes an error on to the caller. */
export async function answerCall(
  request: Request,
  roles: { [Role in keyof Roles]?: () => Roles[Role] },
): Promise<Response> {
  const { role, method, argument }: { role: keyof Roles; method: string; argument: unknown } = Object(
    await request.json(),
  );
  return Response.json({ result: await Object(roles[role]?.())[method](argument) });
}

/** For work that a later request repeats. */
export const logFailure = (error: unknown): void => console.error('An object of the keeper has not answered:', error);
