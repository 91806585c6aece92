/** A signaling server for each checkout that is measured, since a server admits only tabs of its own protocol. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type RunningServer, startServer } from '../../signaling-server/server.ts';
import type { Bundled } from './bundles.ts';

export async function serveSignaling(stores: readonly Pick<Bundled, 'name' | 'checkout'>[], origin: string) {
  const options = { origins: [origin] };
  const own = await startServer(options);
  const byStore = new Map<string, RunningServer>();
  for (const { name, checkout } of stores) {
    if (checkout === undefined) continue;
    const module: { startServer: typeof startServer } = await import(
      pathToFileURL(join(checkout, 'signaling-server/server.ts')).href
    );
    byStore.set(name, await module.startServer(options));
  }
  return {
    portOf: (store: string): number => (byStore.get(store) ?? own).port,
    close: () => Promise.all([own, ...byStore.values()].map((server) => server.close())),
  };
}
