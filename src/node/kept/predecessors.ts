/**
 * If a room's secret is replaced while its kept node is stopped, the new link leads to no file, and starts a new node. The earlier
 * node may have writes that no other node has. Names of rooms are not unique, so the room must say that the two belong
 * together: its lineage has the earlier node's secret, or its ring has that node.
 */
import { basename } from 'node:path';
import type { NodeView } from '../../api/api.ts';
import { nodeIdOf } from '../../runtime/random-id.ts';
import { openSqlite } from '../sqlite/sqlite.ts';
import { SqliteStorage } from '../sqlite/sqlite-storage.ts';
import { continues } from './file-secrets.ts';
import { namesakesOf } from './kept-files.ts';

export interface Predecessor {
  readonly file: string;
  readonly node: string;
  /** The lineage key of its secret, if the file notes it. */
  readonly key: string | undefined;
}

/** `filesInUse` are not opened: closing a file ends all locks that this process has on it. */
export function findPredecessors(file: string, filesInUse: readonly string[]): Predecessor[] {
  return namesakesOf(file)
    .filter((other) => !filesInUse.some((used) => basename(used) === basename(other)))
    .flatMap((other) => {
      const storage = new SqliteStorage(other, openSqlite);
      try {
        const storeId = storage.note('storeId');
        return storeId === undefined ? [] : [{ file: other, node: nodeIdOf(storeId), key: storage.note('lineage') }];
      } catch {
        // Another process runs that node, or its file is damaged.
        return [];
      } finally {
        void storage.close();
      }
    });
}

/** Another member must be up, which shows that this node's link is in use. */
export function isOfSameRoom({ node, key }: Predecessor, { self, members }: NodeView, storage: SqliteStorage): boolean {
  const others = members.filter(({ id }) => id !== self.id);
  if (!others.some(({ status }) => status === 'up')) return false;
  return others.some(({ id, status }) => id === node && status !== 'up') || continues(storage, key);
}
