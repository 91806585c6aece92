/**
 * Makes the dependencies of each part of a node visible in its type. The parts share services, called *capabilities*. Each part names those
 * that it uses, as in `Needs<'out' | 'reach'>`, and the compiler denies it the others. So a part without `out` sends nothing by itself, and
 * one without `timers` sets no timer.
 */

import type { NodeId } from '../../ids.ts';
import type { Calls } from '../../step/calls.ts';
import type { Outbox } from '../../step/outbox.ts';
import type { Random } from '../../step/random.ts';
import type { Slices } from '../../step/slices.ts';
import type { Timers } from '../../step/timers.ts';
import type { Copies } from '../extensions/copies.ts';
import type { Clocks, ForgettingRules } from '../extensions/forgetting.ts';
import type { KeptNodes } from '../extensions/kept-nodes.ts';
import type { PacingRules } from '../extensions/pacing.ts';
import type { Routes } from '../extensions/routes.ts';
import type { Disk } from './disk.ts';
import type { Events } from './events.ts';
import type { Facts } from './facts.ts';
import type { Inventory } from './inventory.ts';
import type { Placement } from './placement.ts';
import type { Reach } from './reach.ts';

/** Capabilities that change something. */
interface Effects {
  /** Sends, writes and replies. */
  readonly out: Outbox;
  readonly calls: Calls;
  readonly timers: Timers;
  readonly slices: Slices;
  readonly random: Random;
  readonly disk: Disk;
  readonly events: Pick<Events, 'emit'>;
}

/** Capabilities that answer questions, from the state of several parts. */
export interface Queries {
  readonly placement: Placement;
  readonly reach: Reach;
  readonly inventory: Inventory;
  /** The failure detector's quick verdicts: see membership/silence.ts. */
  readonly silence: {
    isLate(peer: NodeId): boolean;
    isSilent(peer: NodeId): boolean;
    readonly isAnySilent: boolean;
    isLongSilent(peer: NodeId): boolean;
    usualMs(peer: NodeId): number;
    missed(peer: NodeId): void;
    pingOverdue(peer: NodeId): void;
  };
}

/** All that the layer asks of the code beside it. Each interface has a default that gives the paper's answers. */
export interface Extensions {
  readonly copies: Copies;
  readonly keptNodes: KeptNodes;
  readonly routes: Routes;
  readonly pacing: PacingRules;
  readonly forgetting: ForgettingRules;
  readonly clocks: Clocks;
}

export type Capabilities = Effects & Queries & Extensions;

export type Needs<Name extends keyof Capabilities> = Facts & Pick<Capabilities, Name>;
