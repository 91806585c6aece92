/** If a put is not needed, the node derives its outcome from the key's known copies ([COLL-32]). In doubt, the outcome is `under`. */
import type { Needs } from '../capabilities/needs.ts';
import type { NodeId } from '../ids.ts';
import type { PutOutcome } from '../message.ts';
import { nothing } from '../version/state.ts';
import { underPolicy } from './quorum.ts';

interface Parts {
  readonly env: Needs<'placement' | 'reach'>;
  readonly devices: {
    readonly keeper: NodeId | undefined;
    awaitsStatus(node: NodeId): boolean;
    isHere(node: NodeId): boolean;
  };
}

export function outcomeOfStored(
  { env, devices }: Parts,
  key: string,
  { isSynced, isDiskRefusing }: { readonly isSynced: boolean; readonly isDiskRefusing: boolean },
): PutOutcome {
  const { keeper } = devices;
  const isKept = isSynced && keeper !== undefined && env.reach.isUsable(keeper) && !devices.awaitsStatus(keeper);
  const acks = [...(isDiskRefusing ? [] : [env.self]), ...(isKept ? [keeper] : [])];
  // Other owners count towards the quorum, but are no acks: nobody has asked them.
  const counts = (owner: NodeId): boolean =>
    owner !== env.self && env.reach.isUsable(owner) && (isSynced || devices.isHere(owner));
  const copies = new Set([...acks, ...env.placement.preferenceOf(key).primaries.filter(counts)]);
  const needed = Math.min(env.ring.w, env.reach.copies);
  const quorum = !isDiskRefusing && copies.size >= needed ? 'met' : 'under';
  const outcome = { ok: true, context: nothing, acks, hinted: [], quorum, durable: 0, needed } as const;
  return underPolicy({ ...outcome, ...(isKept && { kept: true }) }, env.options.underQuorum);
}
