/** The databases of a room's revoked secrets, for the part of a store that sifts them ([SEC-22]). No node runs on one of them again. */
import type { NodeData, SetAsideNodes } from '../runtime/host.ts';
import { metAt, noteWriter, writersOf } from './identity/contact-notes.ts';
import { browserApis, freeDatabases, hold, nodesAmong } from './identity/identity.ts';
import { removeDatabase } from './indexeddb/contents.ts';
import { Damage } from './indexeddb/damage.ts';
import { peek } from './indexeddb/peek.ts';
import type { IdbStorage } from './indexeddb/storage.ts';
import type { Room } from './room.ts';

export function setAsideNodesOf(room: Room, own: IdbStorage): SetAsideNodes {
  const revoked = (): readonly string[] => room.revoked ?? [];
  /** So many of the prefixes have no database any more. */
  let drained = 0;
  return {
    async list() {
      if (revoked().length === drained) return [];
      const count = revoked().length;
      const free = await freeDatabases({ ...room.namespace, prefixes: revoked() }, browserApis);
      const names = nodesAmong(await browserApis.databaseNames(), revoked());
      if (names.length === 0) drained = count;
      return names.map((name) => ({ name, isFree: free.includes(name) }));
    },
    async drain(name, take) {
      const lock = await hold(browserApis.locks, name, { ifAvailable: true });
      try {
        let isDrained = false;
        const damage = new Damage();
        const use = async (data: NodeData): Promise<void> => {
          isDrained = await take(data);
        };
        await peek(name, use, damage);
        if (!isDrained || lock === undefined) return;
        await own.takeOverDamage(name, damage);
        await removeDatabase(name);
      } finally {
        lock?.release();
      }
    },
    writers: () => new Set(revoked().flatMap(writersOf)),
    isOfEarlierBuild: () => metAt(revoked()) === undefined,
    noteWriter: (writer) => noteWriter(room.namespace.prefix, writer),
    afterLostWitnesses: async (doubt) => room.afterLostWitnesses?.(doubt),
    hasBranch: () => room.hasBranch ?? false,
    joinBranches: async () => room.joinBranches?.(),
  };
}
