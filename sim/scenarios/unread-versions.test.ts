/** An owner names a new version to a reader, and loses it before the reader has loaded the value. */
import { expect, test } from 'vitest';
import { Cluster } from './cluster.ts';

const answerBytes = 1000;

/** `besideLongSibling`: the new version is short. The owner only names it since it has missed the delete of a long sibling. */
function lostBeforeLoad({ besideLongSibling = false } = {}) {
  const cluster = new Cluster(3, { limits: { answerBytes }, times: { syncInterval: 1e9 } });
  const [writer, reader, other] = [cluster.host(0), cluster.host(1), cluster.host(2)];
  const long = 'x'.repeat(2 * answerBytes);
  const { context } = cluster.put(writer, 'cart', 'apple', { w: 3 });
  const sibling = besideLongSibling && cluster.put(other, 'cart', long, { w: 3 });
  cluster.settle();

  cluster.isolate(writer);
  if (sibling) cluster.put(other, 'cart', undefined, { context: sibling.context });
  cluster.freeze(writer);
  writer.disk.full = true;
  cluster.begin(writer, 'cart', sibling ? 'apple and pear' : long, { context });
  cluster.wait(50);
  cluster.heal();

  const asked = cluster.beginGet(reader, 'cart', 3);
  cluster.until(() => cluster.sends('load').some(({ to }) => to === writer.id), 'the reader to ask for the value');
  cluster.crash(writer);
  cluster.until(() => asked.replies.length > 0, 'the reply');
  const [reply] = asked.replies;
  if (reply?.kind !== 'get') throw new Error('the get has failed');
  expect(reply.outcome).toMatchObject({ siblings: [], quorum: 'under' });
  return { cluster, writer, reader, outcome: reply.outcome };
}

test('[GET-15] a put after a get without values leaves the earlier version', () => {
  const { cluster, reader, outcome } = lostBeforeLoad();
  cluster.put(reader, 'cart', 'plum', { context: outcome.context });
  expect(cluster.read(reader, 'cart').toSorted()).toEqual(['apple', 'plum']);
});

test('[GET-2] read repair leaves the earlier version if it lacks the value of the new one', () => {
  const { cluster, writer, reader } = lostBeforeLoad({ besideLongSibling: true });
  cluster.wait(1000);
  // The writer's answer had the new version, and lacked only the delete. Another owner would refuse a repair that omits
  // the new version ([VER-26]), so only the messages show whether the reader has sent one.
  const repairs = cluster.sends('store').filter(({ message }) => message.reason === 'repair');
  expect(repairs.map(({ to }) => to)).toEqual([writer.id]);
  expect(cluster.read(reader, 'cart')).toEqual(['apple']);
});
