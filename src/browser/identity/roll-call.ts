/**
 * Asks whether the tab of a node runs, and whether it has stored keys since ([ID-11]). A frozen tab keeps its lock, and may get no event
 * before it stops. A missing link says nothing either: the network may be at fault.
 */
import { withTimeout } from '../../async/timeout.ts';
import type { NodeId } from '../../core/ids.ts';
import { protocol } from '../../wire/version.ts';

const ofThisProtocol = ` protocol ${protocol}`;

const channelOf = (node: NodeId): BroadcastChannel | undefined =>
  globalThis.BroadcastChannel ? new BroadcastChannel(`tabring/roll-call/${node}`) : undefined;

/** `keyCommits`: how often the tab has stored keys. Returns the function that ends the answers. */
export function answerRollCalls(node: NodeId, keyCommits = (): number => 0): () => void {
  const openedAt = Date.now();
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
    if (data !== 'call' || isFrozen) return;
    channel.postMessage(`revision ${openedAt} ${keyCommits()}${ofThisProtocol}`);
  });
  return () => {
    ended.abort();
    channel?.close();
  };
}

/** A text that changes whenever the tab stores keys. Undefined if it does not answer in time. */
export async function revisionOf(node: NodeId, answerMs: number): Promise<string | undefined> {
  const channel = channelOf(node);
  const answer = new Promise<string | undefined>((resolve) => {
    channel?.addEventListener('message', ({ data }) => {
      if (String(data).startsWith('revision ')) resolve(data);
    });
  });
  channel?.postMessage('call');
  return withTimeout(answerMs, answer, () => undefined).finally(() => channel?.close());
}

/** A tab of another protocol gets no link, so it counts as frozen, and this tab reads its database. */
export const isRunning = async (node: NodeId, answerMs: number): Promise<boolean> =>
  (await revisionOf(node, answerMs))?.endsWith(ofThisProtocol) ?? false;
