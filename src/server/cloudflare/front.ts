/** The requests of clients, before any reaches a Durable Object. */
import { checkOrigin, corsHeaders, type OriginRule } from '../origins.ts';
import { answer, servePage } from './page.ts';
import type { Environment } from './platform.ts';
import { isUpgrade } from './upgrade.ts';

interface Sockets {
  readonly originRule: OriginRule;
  upgrade(): Promise<Response>;
  /** The faults that keep the keeper from storing. */
  problems?(): Promise<string[]>;
}

const pageOf = ({ url, headers }: Request) => ({
  headers: { host: new URL(url).host, origin: headers.get('Origin') ?? undefined },
});

export const corsHeadersFor = (request: Request, rule: OriginRule) => corsHeaders(pageOf(request), rule);

/** `configure` throws a RangeError for a wrong setting. */
export async function serve(request: Request, environment: Environment, configure: () => Sockets): Promise<Response> {
  const isSocket = isUpgrade(request);
  if (!isSocket && new URL(request.url).pathname !== '/healthz') return servePage(request, environment.ASSETS);
  try {
    const { originRule, upgrade, problems } = configure();
    if (!isSocket) {
      const lines = (await problems?.())?.map((problem) => `keeper: ${problem}`);
      return answer(request, 200, lines?.join('\n') || 'ok');
    }
    if (checkOrigin(pageOf(request), originRule) !== undefined) {
      return answer(request, 403, 'Pages of this origin may not connect: list it in TABRING_ORIGINS');
    }
    return await upgrade();
  } catch (error) {
    // A Worker has no start at which a wrong setting could stop it.
    if (error instanceof RangeError) return answer(request, 500, error.message);
    // The object is overloaded or restarts, or the plan's requests are used up. Tabs try again.
    console.error(error);
    return answer(request, 503, 'The room is not available: try again later');
  }
}

/**
 * The label of the room, which a tab appends to the address ([SIG-6]). All clients without one share an object, so no
 * client can make more objects than there are labels.
 */
export function labelIn({ url }: Request): string {
  const label = new URL(url).searchParams.getAll('room').at(-1) ?? '';
  return /^[\da-f]{3}$/.test(label) ? label : 'none';
}
