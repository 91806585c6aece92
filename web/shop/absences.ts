/**
 * The open tabs that this page has lost. Invariant: a tab counts only if it has answered this page, and then no tab could reach it. So a
 * tab that is only late, or whose link is still being made, was never disconnected.
 */
import type { NodeId, NodeView } from '../../src/index.ts';

export class Absences {
  readonly #answered = new Set<NodeId>();
  /** The tabs that were lost since `forget`. */
  readonly #lost = new Set<NodeId>();

  /** Takes each view. Returns whether a tab is lost now. */
  note(view: NodeView): boolean {
    let isAnyLost = false;
    for (const member of view.members) {
      const { id, status } = member;
      if (status === 'up' || status === 'hidden') this.#answered.add(id);
      else if (isClosed(member, view)) this.#answered.delete(id);
      else if (status === 'unreachable' && this.#answered.has(id)) {
        this.#lost.add(id);
        isAnyLost = true;
      }
    }
    return isAnyLost;
  }

  readonly wasLost = (node: NodeId): boolean => this.#lost.has(node);

  /** Whether this tab hears one of the lost tabs again. */
  isAnyBack({ members, ring }: NodeView): boolean {
    return members.some(
      ({ id, heardMsAgo }) => this.#lost.has(id) && heardMsAgo !== undefined && heardMsAgo < ring.config.suspectAfterMs,
    );
  }

  forget(): void {
    this.#lost.clear();
  }
}

/** A closed tab does not count, since it makes no edits. */
export const hasSilentMember = (view: NodeView): boolean =>
  view.members.some(
    (member) => (member.status === 'suspect' || member.status === 'unreachable') && !isClosed(member, view),
  );

const isClosed = ({ id, closed }: NodeView['members'][number], { heirOf }: NodeView): boolean =>
  closed || heirOf.some(({ node }) => node === id);
