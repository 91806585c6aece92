/** The answer of this node to a node that asks for its view. */
import type { NodeView } from '../../api/api.ts';
import type { NodeDigest } from '../../api/node-digest.ts';
import type { TransportPort } from '../../api/ports.ts';
import type { RingNode } from '../../core/node.ts';

export function digestOf(
  view: NodeView,
  transport: TransportPort,
  node: RingNode,
  { at, commits }: Pick<NodeDigest, 'at' | 'commits'>,
): NodeDigest {
  const { self, keys, metrics } = view;
  const links = transport.links();
  const members = view.members.flatMap(({ id, status }) => {
    if (status === 'left' || id === self.id) return [];
    const { state = 'closed', cut } = links.find(({ peer }) => peer === id) ?? {};
    return { id, status, to: cut === 'receive' ? 'open' : state, from: cut === 'send' ? 'open' : state };
  });
  return {
    node: self.id,
    at,
    actor: self.actor,
    members,
    hints: node.hintsByOwner(),
    keys,
    p99: { get: metrics.get.p99, put: metrics.put.p99 },
    commits,
  };
}
