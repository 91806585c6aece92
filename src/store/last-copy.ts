/** Whether a node would take the room's last copy with it if it left ([XFER-6]). */
import { UnsyncedError } from '../api/errors.ts';
import type { RingNode } from '../core/node.ts';

/** The refusal of `leave()` if the node has values, and the ring has no other member. */
export function lastCopyError(node: RingNode): UnsyncedError | undefined {
  const { self, ring } = node.env;
  if ([...ring.members.keys()].some((member) => member !== self)) return undefined;
  const keys = [...node.held()].length;
  if (keys === 0) return undefined;
  return new UnsyncedError(
    keys,
    "this node has not left, because no other node has taken the room's data: open the room elsewhere first, or call leave({ force: true }) to delete it",
  );
}

/** Whether a linked visitor, or a member that is out, may still take the data of the last member. */
export const mayFindHeir = ({ env: { self, ring, reach } }: RingNode): boolean =>
  reach.linked().length > 0 || [...ring.out].some((node) => node !== self);
