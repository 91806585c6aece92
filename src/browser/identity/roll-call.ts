/**
 * Asks whether the tab of a node runs ([ID-11]). A frozen tab keeps its lock, and may get no event before it stops. A missing link says
 * nothing either: the network may be at fault.
 */
import { withTimeout } from '../../async/timeout.ts';
import type { NodeId } from '../../core/ids.ts';

const channelOf = (node: NodeId): BroadcastChannel | undefined =>
  typeof BroadcastChannel === 'undefined' ? undefined : new BroadcastChannel(`tabring/roll-call/${node}`);

/** Returns the function that ends the answers. */
export function answerRollCalls(node: NodeId): () => void {
  const channel = channelOf(node);
  const ended = new AbortController();
  // Chromium delivers these messages also to a page that it has frozen.
  let isFrozen = false;
  const follow = ({ type }: Event): void => {
    isFrozen = type === 'freeze';
  };
  for (const type of ['freeze', 'resume'])
    globalThis.document?.addEventListener(type, follow, { signal: ended.signal });
  channel?.addEventListener('message', ({ data }) => {
    if (data === 'call' && !isFrozen) channel.postMessage('here');
  });
  return () => {
    ended.abort();
    channel?.close();
  };
}

/** The tab of an earlier build never answers. */
export async function isRunning(node: NodeId, answerMs: number): Promise<boolean> {
  const channel = channelOf(node);
  const answer = new Promise<boolean>((resolve) => {
    channel?.addEventListener('message', ({ data }) => {
      if (data === 'here') resolve(true);
    });
  });
  channel?.postMessage('call');
  return withTimeout(answerMs, answer, () => false).finally(() => channel?.close());
}
