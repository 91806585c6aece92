/**
 * If a room's secret is replaced while its kept node is stopped, the new link leads to no file, and starts a new node. The earlier
 * node may have writes that no other node has. Names of rooms are not unique, so only the ring can tell whether the two belong
 * together: it lists the earlier node as a member.
 */
import { basename } from 'node:path';
import type { NodeView } from '../api/api.ts';
import { nodeIdOf } from '../runtime/random-id.ts';
import { namesakesOf } from './kept-files.ts';
import { sqliteOfNode } from './sqlite.ts';
import { SqliteStorage } from './sqlite-storage.ts';

export interface Predecessor {
  readonly file: string;
  readonly node: string;
}

/** `filesInUse` are not opened: closing a file ends all locks that this process has on it. */
export function findPredecessors(file: string, filesInUse: readonly string[]): Predecessor[] {
  return namesakesOf(file)
    .filter((other) => !filesInUse.some((used) => basename(used) === basename(other)))
    .flatMap((other) => {
      const storage = new SqliteStorage(other, sqliteOfNode());
      try {
        const storeId = storage.note('storeId');
        return storeId === undefined ? [] : [{ file: other, node: nodeIdOf(storeId) }];
      } catch {
        // Another process runs that node, or its file is damaged.
        return [];
      } finally {
        void storage.close();
      }
    });
}

/** Whether the predecessor was in this node's ring. Another member must be up, which shows that this node's link is in use. */
export function isOfSameRing({ node }: Predecessor, { self, members }: NodeView): boolean {
  const others = members.filter(({ id }) => id !== self.id);
  return (
    others.some(({ id, status }) => id === node && status !== 'up') && others.some(({ status }) => status === 'up')
  );
}
