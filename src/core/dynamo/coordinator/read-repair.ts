/**
 * Read repair (P§5): a get may find that some replicas are stale. After the get, the coordinator sends each owner that has
 * answered the versions that it lacked, so that it need not wait for anti-entropy ([GET-2]).
 */

import { mustBeStrict } from '../../config.ts';
import type { NodeId } from '../../ids.ts';
import type { Needs } from '../capabilities/needs.ts';
import { bytesOf } from '../replica/message-bytes.ts';
import type { Target } from '../ring/preference.ts';
import { deltaOf, lacks, versionAt } from '../version/state.ts';
import type { Answers } from './answers.ts';

/** In ms. An owner that was asked longer ago may have got a long value in another way since ([NET-18]). */
const OUTDATED_MS = 1500;

export function readRepair(
  env: Needs<'out' | 'calls' | 'pacing'>,
  key: string,
  answers: Answers,
  asked: readonly Target[],
  askedAt: (node: NodeId) => number,
): void {
  const { out, calls, limits, options } = env;
  const { state } = answers;
  // Long values are left to anti-entropy, which limits the bytes under way ([GET-2]).
  if (bytesOf(state.live) > Math.min(limits.answerBytes, limits.partBytes)) return;
  for (const { node, primary } of asked) {
    const found = answers.found.get(node);
    // `lost`: the owner's disk may have just refused the state, and would refuse it again. Anti-entropy tries later, after a pause.
    if (!primary || found === undefined || found.lost || !lacks(found, state)) continue;
    const lacking = state.live.filter(({ dot }) => versionAt(found.live, dot) === undefined);
    // The owner's answer may be out of date: a long value may have reached it since, if that value has just been sent
    // or the answer is old. Such a value is not sent again.
    const isCarried = lacking.some((version) => env.pacing.carried.has(node, key, version));
    if (bytesOf(lacking) > limits.frameBytes && (isCarried || env.now > askedAt(node) + OUTDATED_MS)) continue;
    const versions = answers.withValues(lacking);
    // The owner would refuse a repair that lacks one of its new values ([GET-2], [VER-26]).
    if (versions.length < lacking.length) continue;
    out.mark('read-repair');
    out.send(node, {
      type: 'store',
      id: calls.nextId(),
      key,
      ...deltaOf(state, versions),
      hintFor: [],
      reason: 'repair',
      strict: mustBeStrict(options),
    });
  }
}
