/**
 * Sends the write of a put to the nodes that put.ts has chosen, in as few bytes as each needs: with a shortened clock ([VER-9]), without a
 * value that has just crossed the link ([NET-18]), or once for several tabs (spread.ts).
 */

import { mustBeStrict } from '../../config.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Target } from '../ring/preference.ts';
import { metadataOf } from '../version/state.ts';
import type { Put } from './open-put.ts';

type Env = Needs<'out' | 'calls' | 'pacing' | 'routes'>;

/**
 * Sends the write to the targets. Those with equal messages share one object, so that it is encoded once. `tellsAll`: the clock is not shortened.
 */
export function ship(env: Env, put: Put, targets: readonly Target[], tellsAll = false): void {
  const { id, key, write, reason, news, toldNews, strictAt } = put;
  const { calls, out, options, self, routes } = env;
  const messages = new Map<string, MessageOf<'store'>>();
  const spread = routes.spreadOf(put, targets);
  for (const { node, hintFor } of targets) {
    const strict = mustBeStrict(options, strictAt === node);
    const isSpread = spread?.also.includes(node) === true;
    // Only other owners get the shortened clock. A fallback node knows nothing of the key, so it could not fill in the rest.
    const isNews = !tellsAll && node !== self && hintFor.length === 0;
    if (isNews || isSpread) toldNews.add(node);
    const told = `${strict} ${hintFor.join()} ${isNews}`;
    const about = { hintFor, reason, strict, ...(put.isRestore && { restores: true as const }) };
    const message = messages.get(told) ?? { type: 'store', id, key, ...(isNews ? news : write), ...about };
    messages.set(told, message);
    calls.asked(id, node);
    if (!isSpread) out.send(node, spread && node === routes.group.hub ? { ...message, ...spread } : message);
  }
}

/**
 * A fallback node that holds the key may have fetched a long value since the put began. It then gets an *offer*, the
 * write without the value, and asks for the value only if it lacks it ([NET-18]).
 */
export function shipToFallback(env: Env, put: Put, fallback: Target): void {
  const offer = offerOf(env, put, fallback, put.id);
  if (offer === undefined) return ship(env, put, [fallback]);
  put.toldNews.add(fallback.node);
  env.calls.asked(put.id, fallback.node);
  env.out.sendBehind(fallback.node, offer);
}

/** Makes a fallback node that has the write keep it for these owners too. No put waits for the answer. */
export function addHints(env: Env, put: Put, node: NodeId, hintFor: readonly NodeId[]): void {
  const { key, write } = put;
  const [id, strict] = [env.calls.nextId(), mustBeStrict(env.options)];
  const offer = offerOf(env, put, { node, hintFor }, id);
  env.out.send(node, offer ?? { type: 'store', id, key, ...write, hintFor, reason: 'repair', strict });
}

/** Makes this node store a repeated write by the same rules as the owners ([REAP-5]). No put waits for the answer. */
export function copyToSelf({ calls, out, options, self }: Env, { key, write, reason, isRestore }: Put): void {
  const about = { hintFor: [], reason, strict: mustBeStrict(options), ...(isRestore && { restores: true as const }) };
  out.send(self, { type: 'store', id: calls.nextId(), key, ...write, ...about });
}

/** The write without its value, if that is long and has just crossed the link. */
function offerOf(
  { limits, options, pacing }: Env,
  { key, write }: Put,
  { node, hintFor }: Pick<Target, 'node' | 'hintFor'>,
  id: number,
): MessageOf<'offer'> | undefined {
  if (!write.live.some((version) => version.size > limits.frameBytes && pacing.carried.omit(node, key, version)))
    return undefined;
  const live = write.live.map(metadataOf);
  return { type: 'offer', id, key, seen: write.seen, live, hintFor, reason: 'repair', strict: mustBeStrict(options) };
}
