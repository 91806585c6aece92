/**
 * Copies of long values on links that take many seconds for one. A copy that is sent again only waits behind the first one,
 * so a node that gives up too soon fills its link for ever ([NET-14]).
 */
import { describe, expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { Cluster } from './cluster.ts';

const photo = 'x'.repeat(1_000_000);

/** The only owner was away for a put. It is back, on a link of so many bytes per ms from the fallback node. */
function withHint(bytesPerMs: number) {
  const cluster = new Cluster(2, { replication: { n: 1, r: 1, w: 1 } });
  const [owner] = cluster.owners('photo') as [Host];
  const [sender] = cluster.others('photo') as [Host];
  cluster.cut([owner], [sender]);
  cluster.until(() => cluster.status(sender, owner) !== 'up', 'the suspicion');
  cluster.put(sender, 'photo', photo);
  return healed(cluster, sender, owner, bytesPerMs);
}

/** One of two owners was away for a put. */
function withDifference(bytesPerMs: number) {
  const cluster = new Cluster(2, { replication: { n: 2, r: 1, w: 1 } });
  const [sender, owner] = cluster.hosts as [Host, Host];
  cluster.cut([owner], [sender]);
  cluster.until(() => cluster.status(sender, owner) !== 'up', 'the suspicion');
  cluster.put(sender, 'photo', photo);
  return healed(cluster, sender, owner, bytesPerMs);
}

function healed(cluster: Cluster, sender: Host, owner: Host, bytesPerMs: number) {
  const since = cluster.world.now;
  cluster.heal();
  cluster.world.network.limit(sender.id, owner.id, bytesPerMs);
  const copies = (): number => cluster.sends('store', since).filter(({ to }) => to === owner.id).length;
  cluster.until(() => copies() > 0, 'the first copy');
  return { cluster, sender, owner, copies };
}

describe.each([
  ['a hint', withHint],
  ['a repair', withDifference],
])('%s of 1 MB', (_, begin) => {
  test('[NET-14] is not sent again while its link stands still for some seconds now and then', () => {
    const { cluster, sender, owner, copies } = begin(15);
    cluster.wait(1000);
    const atFirst = copies();
    for (let stall = 0; stall < 3; stall++) {
      cluster.world.network.slow(sender.id, owner.id, 9000);
      cluster.until(() => cluster.status(sender, owner) !== 'up', 'the suspicion');
      cluster.world.network.slow(sender.id, owner.id, 0);
      cluster.until(() => cluster.status(sender, owner) === 'up', 'the end of the suspicion');
      cluster.wait(10_000);
    }
    expect(copies()).toBe(atFirst);
    cluster.until(() => owner.disk.entry('photo') !== undefined, 'the value', 60_000);
  });

  test('[NET-14] is sent again soon after a cut that has dropped it', () => {
    const { cluster, sender, owner } = begin(1000);
    cluster.cut([owner], [sender]);
    cluster.wait(10_000);
    expect(owner.disk.entry('photo')).toBeUndefined();
    cluster.heal();
    cluster.until(() => owner.disk.entry('photo') !== undefined, 'the value', 5000);
  });
});

test('[NET-14] [HINT-1] a hint is sent once, though it takes over a minute', () => {
  const { cluster, sender, copies } = withHint(12);
  cluster.until(() => sender.disk.entry('photo') === undefined, 'the end of the hint', 600_000);
  expect(copies()).toBe(1);
});

test('[REQ-2] a get waits for a value that three owners send at once, over a reader’s link of 300 kilobits a second', () => {
  const cluster = new Cluster(4);
  const [first] = cluster.owners('photo') as [Host];
  const [outsider] = cluster.others('photo') as [Host];
  cluster.put(first, 'photo', photo, { w: 3 });
  for (const owner of cluster.owners('photo')) cluster.world.network.limit(owner.id, outsider.id, 12.5);
  const asked = cluster.beginGet(outsider, 'photo');
  cluster.until(() => asked.replies.length > 0, 'the answer', 600_000);
  expect(asked.replies).toMatchObject([{ outcome: { quorum: 'met', siblings: [{}] } }]);
});
