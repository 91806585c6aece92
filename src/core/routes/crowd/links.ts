/**
 * Turns this node's choice of links (gateways.ts, group/group-links.ts) into orders to the driver: which peers to dial, and which links to close.
 * It also exchanges the part of the gossip (`status`) that concerns a *crowd*, a large room in which visitors link to only a few members, their
 * gateways. The driver and the gateways are told only when something has changed.
 * Scenarios: sim/scenarios/crowd.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Membership } from '../../dynamo/membership/membership.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf, VisitorStatus } from '../../message.ts';
import type { LinkPlan } from '../../ready.ts';
import type { Crowd } from './crowd.ts';
import type { GatewayRole } from './gateway-role.ts';
import type { Gateways } from './gateways.ts';

interface Roles {
  readonly crowd: Crowd;
  readonly gateways: Gateways;
  readonly gatewayRole: GatewayRole;
  readonly membership: Membership;
  readonly lifecycle: { readonly isVisiting: boolean; readonly joins: VisitorStatus['joins'] };
  readonly relayedLinks: { working(): NodeId[] };
  readonly groupLinks: { plan(usual: LinkPlan): LinkPlan };
}

export class Links {
  readonly #env: Needs<'out'>;
  readonly #roles: Roles;
  /** The last report to the driver, as a text to compare. */
  #dialled: string;
  /** This visitor's last report to its gateways, as a text to compare. */
  #visit = '';

  constructor(env: Needs<'out'>, roles: Roles) {
    this.#env = env;
    this.#roles = roles;
    this.#dialled = roles.membership.digest;
  }

  announced(isCrowd: boolean): void {
    this.#roles.crowd.announced(isCrowd);
    this.#roles.gateways.announced();
  }

  /** The part of a `status` to this peer that concerns a crowd. */
  saysTo(peer: NodeId): Pick<MessageOf<'status'>, 'census' | 'visit'> {
    const { crowd, gateways, gatewayRole, lifecycle } = this.#roles;
    const census = gatewayRole.statusFor(peer);
    if (census) return { census };
    if (!crowd.isVisitor) return lifecycle.isVisiting ? { visit: { gateways: [] } } : {};
    const confirms = crowd.confirmed.get(peer);
    const { joins } = lifecycle;
    return {
      visit: {
        gateways: gateways.usable,
        ...(confirms !== undefined && { confirms }),
        ...(joins && { joins }),
      },
    };
  }

  receive(from: NodeId, status: MessageOf<'status'>): void {
    if (status.census) this.#roles.gateways.receive(from, status.census);
    this.#roles.crowd.receive(from, status);
  }

  /** A visitor answers a gateway that asks for a confirmation. Its `status` carries the number back. */
  confirm(from: NodeId, { census }: MessageOf<'status'>): void {
    if (census?.confirm !== undefined && this.#roles.crowd.isVisitor) this.#roles.membership.greet(from);
  }

  /** Links, the ring, or the report of a member may have changed. */
  update(): void {
    const { crowd, gateways, gatewayRole, membership, lifecycle } = this.#roles;
    gateways.update();
    const visit = crowd.isVisitor ? `${gateways.usable} ${lifecycle.joins}` : '';
    if (visit !== this.#visit) {
      for (const gateway of gateways.usable) membership.greet(gateway);
    }
    this.#visit = visit;
    const hangUp = crowd.isVisitor ? gateways.toHangUp() : gatewayRole.silent();
    const { dial, ...plan } = this.#roles.groupLinks.plan({ dial: gateways.toDial(), hangUp });
    const relayed = this.#roles.relayedLinks.working();
    const dialled =
      membership.digest + relayed.join() + (crowd.isOn || plan.routes ? JSON.stringify([dial, plan]) : '');
    if (dialled !== this.#dialled)
      this.#env.out.dial(dial, { isMember: membership.isMember, ...plan, ...(relayed.length > 0 && { relayed }) });
    this.#dialled = dialled;
  }

  tick(): void {
    this.#roles.gatewayRole.tick();
  }
}
