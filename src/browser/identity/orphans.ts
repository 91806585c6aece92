/**
 * Orphans ([ID-2]): the nodes of this profile's closed tabs in a room. They are the databases whose lock no tab holds. The
 * invariant: only one tab hands over a node. It holds the node's lock, which the browser frees when that tab ends.
 */
import type { NodeId } from '../../core/ids.ts';
import {
  browserApis,
  type ClaimedNode,
  freeDatabases,
  type IdentityApis,
  lockNode,
  nodeOf,
  profileOf,
} from './identity.ts';
import type { Namespace } from './namespace.ts';

/** The nodes of the room that no tab has. A frozen tab may have one of them all the same: see `inherit`. */
export const abandoned = async (namespace: Namespace, apis: IdentityApis = browserApis): Promise<readonly NodeId[]> =>
  (await freeDatabases(namespace, apis)).map(nodeOf);

/** Undefined if another tab has the node, or the node has nothing to hand over. */
export async function inherit(
  namespace: Namespace,
  node: NodeId,
  apis: IdentityApis = browserApis,
): Promise<Pick<ClaimedNode, 'database' | 'token' | 'release' | 'lost'> | undefined> {
  const database = (await freeDatabases(namespace, apis)).find((other) => nodeOf(other) === node);
  if (database === undefined) return undefined;
  const found = await lockNode(database, { ifAvailable: true }, apis);
  if (found === undefined) return undefined;
  const { contents, held } = found;
  try {
    if (contents === 'history') return { database, ...held, token: (await profileOf(database, apis)).token };
  } catch (error) {
    held.release();
    throw error;
  }
  held.release();
  return undefined;
}
