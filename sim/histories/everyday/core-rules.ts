/**
 * The invariants of sim/checkers, under the same ids, for the cores of an everyday room. Those checkers look into simulated disks.
 * Here the disks are IndexedDB and SQLite, so these checks go by the batches that each core has had committed.
 */
import { defaultOptions } from '../../../src/core/config.ts';
import { joinSeen, type Seen } from '../../../src/core/dynamo/version/seen.ts';
import { type Dot, dotName, type NodeId } from '../../../src/core/ids.ts';
import type { Input, Ready } from '../../../src/core/ready.ts';
import type { ReapedShard, WriteBatch } from '../../../src/core/storage.ts';
import { AdmissionChecker } from '../../checkers/admission.ts';
import { covers, forgottenBefore, has, isReaped, same } from '../../world/oracle.ts';
import type { KeyChange } from '../key-changes.ts';
import type { TappedNode } from '../wiretap.ts';
import type { World } from '../world.ts';

/** The writes that each node has ever committed, and the reaped set of each run. */
class Commits {
  readonly #batches = new WeakMap<TappedNode, Map<number, WriteBatch>>();
  readonly #shards = new WeakMap<TappedNode, Map<number, ReapedShard>>();
  readonly #seen = new Map<string, Map<NodeId, Seen>>();

  stepped(node: TappedNode, input: Input, { writes }: Ready): void {
    if (input.type === 'opened') for (const each of [this.#batches, this.#shards]) each.set(node, new Map());
    const shards = [...((input.type === 'opened' && input.opened.reaped) || []), ...(writes?.reaped ?? [])];
    for (const shard of shards) this.#shards.get(node)?.set(shard.shard, shard);
    if (writes) this.#batches.get(node)?.set(writes.id, writes);
    if (input.type === 'written') this.#committed(node.id, this.#batches.get(node)?.get(input.id));
    // A killed tab may not have heard of its last commit.
    if (input.type === 'opened') for (const [key, { seen }] of input.opened.entries) this.#add(node.id, key, seen);
    if (input.type === 'entries') for (const [key, { seen }] of input.entries) this.#add(node.id, key, seen);
  }

  #committed(node: NodeId, batch: WriteBatch | undefined): void {
    for (const write of batch?.writes ?? [])
      if (write.kind === 'key') this.#add(node, write.key, write.entry?.seen ?? []);
  }

  #add(node: NodeId, key: string, seen: Seen): void {
    const byNode = this.#seen.get(key) ?? new Map<NodeId, Seen>();
    this.#seen.set(key, byNode.set(node, joinSeen(byNode.get(node) ?? [], seen)));
  }

  nodesWith(key: string, dot: Dot): NodeId[] {
    return [...(this.#seen.get(key) ?? [])].flatMap(([node, seen]) => (covers(seen, dot) ? [node] : []));
  }

  hasReaped(node: TappedNode, key: string, dot: Dot): boolean {
    return isReaped([...(this.#shards.get(node)?.values() ?? [])], key, dot);
  }
}

export function checkCoreRules(world: World): void {
  const commits = new Commits();
  const admission = new AdmissionChecker(world.log);
  // The changes of a step are judged with the reaped set of that step.
  world.wiretap.listeners.unshift((node, input, ready) => commits.stepped(node, input, ready));
  world.wiretap.listeners.push((node, input) => admission.stepped(node, input));
  checkReceipts(world, commits);
  world.keyChanges.listeners.push((change) => {
    for (const check of [checkVersions, checkValues, checkForgotten]) check(world, change, commits);
  });
}

const placeOf = (dot: Dot, { key, node }: KeyChange): string => `${dotName(dot)} of ${key} on ${node.name}`;

const outnumberedBefore = (seen: Seen): number | undefined =>
  forgottenBefore(
    seen.map(([, at]) => at),
    defaultOptions.limits.writersMax,
  );

/** S3: a version goes only if a write has replaced it. S5: it stays beside that write only if the key may have forgotten it. */
function checkVersions({ keyChanges, log }: World, change: KeyChange): void {
  const { key, before, entry } = change;
  if (entry === undefined) return;
  for (const { dot } of before.live)
    if (!has(entry.live, dot) && !keyChanges.isReplaced(key, dot))
      log.report('S3', `${placeOf(dot, change)} is discarded, but nothing replaces it`);
  if (outnumberedBefore(entry.seen) !== undefined) return;
  for (const { dot } of entry.live)
    if (!keyChanges.isDeleted(key, dot) && entry.live.some((other) => covers(keyChanges.pastOf(key, other.dot), dot)))
      log.report('S5', `${placeOf(dot, change)} lies beside a version that replaces it`);
}

/** STO-8: an entry reaches the disk with the values of its versions. */
function checkValues({ log }: World, change: KeyChange): void {
  const { before, entry, values, drop } = change;
  for (const { dot, size } of entry?.live ?? []) {
    const stays = has(before.live, dot) && !drop.some((other) => same(other, dot));
    if (size > 0 && !stays && !values.some(([other]) => same(other, dot)))
      log.report('STO-8', `${placeOf(dot, change)} is stored without its value`);
  }
}

/** REAP-1, S8: a write leaves a disk only for the reaped set, or with a key that another node has. S11: surplus writers do leave. */
function checkForgotten({ log }: World, change: KeyChange, commits: Commits): void {
  const { node, key, before, entry } = change;
  const { seen = [], live = [] } = entry ?? {};
  for (const [writer, , spans] of before.seen) {
    const dot: Dot = [writer, spans.at(-1) ?? 0];
    if (covers(seen, dot) || commits.hasReaped(node, key, dot)) continue;
    if (entry) log.report('REAP-1', `${placeOf(dot, change)} is forgotten without a record in the reaped set`);
    else if (commits.nodesWith(key, dot).every((other) => other === node.id))
      log.report('S8', `${placeOf(dot, change)} is given up, but no other node has committed it`);
  }
  const keptFrom = outnumberedBefore(seen) ?? Number.NEGATIVE_INFINITY;
  if (seen.some(([writer, at]) => at < keptFrom && !live.some(({ dot }) => dot[0] === writer)))
    log.report('S11', `${key} on ${node.name} has writers that it should have forgotten`);
}

/** S7: a receipt names only nodes that have committed the write. L2: no put is refused for lack of nodes or storage. */
function checkReceipts({ wiretap, log }: World, commits: Commits): void {
  const named = new Map<string, { readonly key: string; readonly dots: readonly Dot[] }>();
  wiretap.listeners.push(({ name }, _input, { notices, replies }) => {
    const namings = notices.filter((notice) => notice.kind === 'named');
    for (const [request, ofRequest] of Map.groupBy(namings, (notice) => notice.request))
      named.set(`${name} ${request}`, { key: ofRequest[0]?.key ?? '', dots: ofRequest.map(({ dot }) => dot) });
    for (const { id, reply } of replies) {
      const put = named.get(`${name} ${id}`);
      if (put === undefined || reply.kind !== 'put') continue;
      const { outcome } = reply;
      log.count('receipt checked');
      if (!outcome.ok && ['quorum', 'storage'].includes(outcome.error))
        log.report('L2', `${name} refuses a put of ${put.key}: ${outcome.error}`);
      for (const dot of put.dots)
        if (!outcome.acks.every((node) => commits.nodesWith(put.key, dot).includes(node)))
          log.report('S7', `a receipt of ${name} names a node that has not committed ${dotName(dot)} of ${put.key}`);
    }
  });
}
