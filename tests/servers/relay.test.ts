/** Nodes outside of a browser, with the relay that the signaling server names. */
import { expect, test } from 'vitest';
import { Turn } from '../../e2e/support/turn.ts';
import { startServer } from '../../signaling-server/server.ts';
import { json } from '../../src/index.ts';
import { openNode } from '../../src/node/open-node.ts';

test('[NET-6] two nodes in Node that may only use a relay meet through coturn', async ({ skip }) => {
  const lack = Turn.unavailable();
  if (lack !== undefined) return skip(lack);
  await using turn = await Turn.start();
  const server = await startServer({ turn: turn.options });
  try {
    const options = { codec: json<number>(), iceTransportPolicy: 'relay' } as const;
    await using first = await openNode(`${server.url}/#/r/kitchen`, options);
    await using second = await openNode(`${server.url}/#/r/kitchen`, options);
    expect((await first.put('key', 1)).quorum).toBe('met');
    expect((await second.get('key')).values).toEqual([1]);
  } finally {
    await server.close();
  }
});
