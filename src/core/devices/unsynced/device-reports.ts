/**
 * Passes what the node learns about devices on to the sync state: a peer's `status` names its device, and the client says when the keeper or all
 * other devices have lost their data, or when this device is a copy of another.
 * Scenarios: sim/scenarios/unsynced.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { NodeId } from '../../ids.ts';
import type { StatusReport } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Confirmations } from './confirmations.ts';
import type { Devices } from './devices.ts';
import type { Freshness } from './freshness.ts';
import type { Unsynced } from './unsynced.ts';

interface Parts {
  readonly env: Needs<'out'> & { zone: string };
  readonly devices: Devices;
  readonly unsynced: Unsynced;
  readonly freshness: Freshness;
  readonly confirmations: Confirmations;
}

export class DeviceReports {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    const { env, devices, unsynced } = this.#parts;
    on.requests.handle('keeper-lost', ({ isWanted }, { id }) => {
      devices.keeperLost(isWanted);
      unsynced.witnessesMayHaveChanged();
      env.out.reply(id, { kind: 'done' });
    });
    on.requests.handle('witnesses-lost', (_, { id }) => {
      unsynced.witnessesLost();
      env.out.reply(id, { kind: 'done' });
    });
    // This browser profile is a copy of another one, and takes a new zone ([ID-21]). Peers hear of it with the next `status`. A tab that opens in
    // the new zone links to this node only after this step.
    on.requests.handle('copied', ({ zone }, { id }) => {
      env.zone = zone;
      env.out.reply(id, { kind: 'done' });
    });
  }

  statusHeard(peer: NodeId, status: StatusReport): void {
    if (this.#parts.unsynced.isOn || status.zone !== undefined) this.said(peer, status);
  }

  said(peer: NodeId, status: StatusReport): void {
    const { env, devices, unsynced, confirmations } = this.#parts;
    const isNews = devices.said(peer, status);
    if (isNews || peer === devices.keeper) unsynced.witnessesMayHaveChanged();
    if (!isNews) return;
    this.#parts.freshness.mayHaveChanged();
    confirmations.peerChanged(peer);
    env.out.notice({ kind: 'membership' });
  }
}
