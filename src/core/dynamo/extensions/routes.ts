/**
 * The layer's question: how is a peer reached? In the paper, each node has a direct link to every other. An extension may add third nodes
 * that carry messages (routes/):
 *
 * - A *hub* links the tabs of a *group*, lists them, and passes their puts on.
 * - In a *crowd*, a *visitor* owns nothing, and reaches the members through a few of them, its *gateways*.
 */
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Send } from '../../ready.ts';
import type { Target } from '../ring/preference.ts';
import type { OpenPut } from './kept-nodes.ts';

/** The fields of a `store` that make the hub pass it on ([GROUP-4]). */
export type Spread = { readonly also: readonly NodeId[] } & Pick<MessageOf<'store'>, 'standIns'>;

export interface Routes {
  /** The message as it leaves this node: to its receiver, or in an envelope to a third node. */
  route(send: Send): Send;
  /** The fields to add to a `status` for this peer: the reports of a gateway (`census`), of a visitor, and of a group's tab. */
  statusFor(peer: NodeId): Pick<MessageOf<'status'>, 'census' | 'visit' | 'group'>;

  readonly group: {
    readonly hub: NodeId | undefined;
    readonly isHub: boolean;
    /** Whether this node has a hub, or is one. */
    readonly isOn: boolean;
    /** Whether this node's hub lists the peer. */
    has(peer: NodeId): boolean;
    /** Whether the peer is this node's hub, or a tab of the same group. */
    includes(peer: NodeId): boolean;
    /** Whether the peer is in this node's group, or soon will be. */
    expects(peer: NodeId): boolean;
    /** Whether the hub tells the peer's news, so that this node neither gossips with it nor pings it. */
    isQuiet(peer: NodeId): boolean;
    /** Whether the hub has the peer's keys too, so that a comparison with the hub brings them. */
    bringsKeysOf(peer: NodeId): boolean;
  };
  /** Whether the hub passes a put of the key on to this node. */
  goesThroughHub(key: string, node: NodeId): boolean;
  /** Undefined if the hub passes the put on to none of the targets. */
  spreadOf(put: OpenPut, targets: readonly Target[]): Spread | undefined;

  readonly crowd: {
    readonly isOn: boolean;
    readonly isVisitor: boolean;
    /** Whether the peer is one of the many visitors of this member. */
    isOwnVisitor(peer: NodeId): boolean;
    /** How many links to visitors a member has. */
    linksOf(member: NodeId): number;
  };
  readonly gateways: {
    /** This visitor's gateways, its home first. */
    readonly usable: readonly NodeId[];
    readonly areAllUsable: boolean;
    /** The gateway to each member to which this visitor has no link. */
    readonly routes: ReadonlyMap<NodeId, NodeId>;
  };
}

const no = (): boolean => false;

export const onlyDirectLinks: Routes = {
  route: (send) => send,
  statusFor: () => ({}),
  group: {
    hub: undefined,
    isHub: false,
    isOn: false,
    has: no,
    includes: no,
    expects: no,
    isQuiet: no,
    bringsKeysOf: no,
  },
  goesThroughHub: no,
  spreadOf: () => undefined,
  crowd: { isOn: false, isVisitor: false, isOwnVisitor: no, linksOf: () => 0 },
  gateways: { usable: [], areAllUsable: false, routes: new Map() },
};
