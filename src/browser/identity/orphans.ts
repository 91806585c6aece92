/**
 * The nodes of closed tabs of this profile in a room, for an heir ([ID-2]): databases whose lock no tab holds. The
 * invariant: only one tab hands over a node. It holds the node's lock, which the browser frees when that tab ends.
 */
import type { NodeId } from '../../core/ids.ts';
import {
  browserEdges,
  type ClaimedNode,
  freeDatabases,
  type IdentityEdges,
  look,
  nodeOf,
  profileOf,
} from './identity.ts';
import type { Namespace } from './namespace.ts';

/** The nodes of the room that no tab has. A tab that stands still may have one of them all the same: see `inherit`. */
export const abandoned = async (
  namespace: Namespace,
  edges: IdentityEdges = browserEdges,
): Promise<readonly NodeId[]> => (await freeDatabases(namespace, edges)).map(nodeOf);

/** Undefined if another tab has the node, or the node has nothing to hand over. */
export async function inherit(
  namespace: Namespace,
  node: NodeId,
  edges: IdentityEdges = browserEdges,
): Promise<Pick<ClaimedNode, 'database' | 'token' | 'release' | 'lost'> | undefined> {
  const database = (await freeDatabases(namespace, edges)).find((other) => nodeOf(other) === node);
  if (database === undefined) return undefined;
  const found = await look(database, { ifAvailable: true }, edges);
  if (found === undefined) return undefined;
  const { contents, held } = found;
  try {
    if (contents === 'history') return { database, ...held, token: (await profileOf(database, edges)).token };
  } catch (error) {
    held.release();
    throw error;
  }
  held.release();
  return undefined;
}
