/** Opens the keeper of `tabring serve --keep` and of `attachKeeper`. */

import { iceServersOfEnvironment, readNetwork } from '../../node/commands/network.ts';
import type { Keeper } from './keeper.ts';
import { keeperSettings } from './settings.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The text of `--udp-port`, or false for a keeper without WebRTC. */
type Udp = string | undefined | false;

/** Rejects with an error that says what to do. */
export async function openKeeper(folder: string, environment: Environment, udp: Udp): Promise<Keeper> {
  const { Keeper, settings, network } = await loadKeeper(environment, udp);
  return Keeper.open(folder, settings, network);
}

export async function loadKeeper(environment: Environment, udp: Udp) {
  const settings = keeperSettings(environment);
  const network = udp !== false && { ...(await readNetwork(udp, environment)), ...iceServersOfEnvironment() };
  // A server without a keeper does not load the store.
  const { Keeper } = await import('./keeper.ts');
  return { Keeper, settings, network };
}
