/** Starts a store's node, lets it join the ring, and then starts the parts that need a running node. open-store.ts cleans up if that fails. */
import type { WaitsFor } from '../api/api.ts';
import type { Stored } from '../api/ports.ts';
import type { NodeOptions } from '../core/config.ts';
import { foldHistory } from '../core/dynamo/ring/fold.ts';
import { keeperZone } from '../core/dynamo/ring/kept.ts';
import { primariesOf } from '../core/dynamo/ring/preference.ts';
import { limits } from '../core/limits.ts';
import { RingNode } from '../core/node.ts';
import type { SyncView } from '../core/view.ts';
import { inherit } from '../runtime/inherit.ts';
import { LateStart } from '../runtime/late-start.ts';
import { OrphanHandoff } from '../runtime/orphan-handoff.ts';
import { uncutOrphans } from '../runtime/uncut-orphans.ts';
import { OtherTabs } from './device/other-tabs.ts';
import { SetAside } from './device/set-aside.ts';
import { KeeperCare, type KeepWish } from './keeper/keeper-care.ts';
import { joinRing } from './ring-changes.ts';
import { nodeOptionsOf, type StoreSettings } from './settings.ts';
import { storageErrorOf } from './shutdown.ts';
import type { StoreParts } from './store-parts.ts';

/** How long a node that was the only member waits for the signaling server, in ms. */
const aloneWaitMs = 1000;

/**
 * Joins the ring. Rejects with StorageError, SignalingError, or ClosedError if the store is closed meanwhile.
 * Returns false if this node has no history and would found a ring alone, while a node with a history has become free:
 * that one is to be opened instead ([ID-1]).
 */
export async function enterRoom(
  parts: StoreParts,
  settings: StoreSettings,
  zone: string,
  waitsFor: (what: WaitsFor) => void,
): Promise<boolean> {
  const { driver, host } = parts;
  const stored = await driver.open().catch((error: unknown) => {
    throw storageErrorOf(error);
  });
  const hasHistory = stored.history.length > 0;
  const options = nodeOptionsOf(stored.storeId, host, { ...settings, zone });
  parts.opened = {
    storeId: stored.storeId,
    self: options.self,
    synced: stored.alive?.synced,
    note: stored.alive,
  };
  parts.shutdown.leavesNothing = !hasHistory && stored.entries.length === 0 && stored.rest === undefined;
  driver.closed.throwIfAborted();
  followVisibility(parts);
  if (host.painted && !host.copies?.areThere && mayStartLate(stored)) {
    waitsFor('ring');
    // If the disk refuses a change of the ring, an alarm says so, and the node writes it again.
    joinRing(driver, hasHistory).catch(() => undefined);
    driver.postpone(
      new LateStart(driver.deadlines, host.painted, stepsOf(parts, options, stored, settings.keep)),
      stored,
    );
    return true;
  }
  startNode(parts, new RingNode(options));
  const { otherTabs } = parts;
  if (!hasHistory && !(await otherTabs?.beginWithCopied()) && !(await otherTabs?.beginWithFrozen())) {
    waitsFor('introducer');
    const others = await driver.introduced();
    if (others.length === 0 && (await host.isHistoryFree?.())) return false;
  }
  waitsFor('ring');
  driver.closed.throwIfAborted();
  // From here on, other nodes may know this one as a member.
  parts.shutdown.leavesNothing = false;
  await joinRing(driver, hasHistory);
  await host.copies?.moveTo((prefix, states) => parts.hold({ kind: 'hold', prefix, states, was: 'watched' }));
  if (hasHistory) await introductionIfAlone(parts);
  driver.closed.throwIfAborted();
  startCare(parts, settings.keep);
  return true;
}

/** The node has a list to show, and joins without a peer. A history that is nearly full might refuse it ([RING-9]). */
const mayStartLate = ({ history, alive }: Stored): boolean =>
  Boolean(alive?.holds?.length) && history.length > 0 && history.length < limits.historyEvents / 2;

/** The steps of a late start. All but the last only compute: the node finds its ring in the memo of the fold. */
function stepsOf(parts: StoreParts, options: NodeOptions, { history }: Stored, wish: KeepWish): (() => unknown)[] {
  let made: RingNode | undefined;
  const node = (): RingNode => (made ??= new RingNode(options));
  return [() => primariesOf(foldHistory(history)), node, () => parts.withLateEvents(() => resume(parts, node(), wish))];
}

/** Starts a node whose store is open already. So its requests wait for the signaling server, in place of the opening. */
function resume(parts: StoreParts, node: RingNode, wish: KeepWish): void {
  startNode(parts, node);
  if (parts.driver.closed.aborted) return;
  parts.introduction = introductionIfAlone(parts);
  if (parts.introduction) parts.driver.pauseRequests(parts.introduction);
  startCare(parts, wish);
}

/** A node that was alone needs no links, but its answers are `under` until the signaling server has confirmed that ([PUT-16]). */
const introductionIfAlone = ({ node, driver }: StoreParts): Promise<void> | undefined =>
  node.env.ring.members.size === 1 ? driver.introducedWithin(aloneWaitMs) : undefined;

function startNode(parts: StoreParts, node: RingNode): void {
  const { driver, host } = parts;
  parts.startedNode = node;
  const orphans = uncutOrphans(host, driver.cuts);
  parts.otherTabs = orphans && new OtherTabs(driver, orphans, node);
  if (!driver.closed.aborted) host.starts?.();
  driver.start(node.env.self, node);
}

function followVisibility(parts: StoreParts): void {
  parts.host.onHidden?.((hidden) => {
    parts.driver.hidden(hidden);
    if (!hidden) parts.otherTabs?.shown();
  }, parts.driver.closed);
}

/** Starts the parts that need a node in the ring. */
function startCare(parts: StoreParts, wish: KeepWish): void {
  parts.keeperCare = careForKeeper(parts, wish);
  parts.changeEvents.alarms();
  becomeHeir(parts);
}

function careForKeeper(parts: StoreParts, wish: KeepWish): KeeperCare {
  const isKeeper = ({ zone, isReached }: SyncView['others'][number]): boolean => isReached && zone === keeperZone;
  const host = {
    transport: parts.host.ports.transport,
    now: () => parts.driver.deadlines.now(),
    reachesKeeper: () => parts.node.syncView().others.some(isKeeper),
    needsKeeper: () => parts.node.syncView().by !== 'devices',
    refusedCopies: () => parts.node.syncView().keeperRefusals,
    closed: parts.driver.closed,
    unsynced: () => parts.attachments.unsynced().size,
    lost: (isWanted: boolean) => void parts.driver.request({ kind: 'keeper-lost', isWanted }).catch(() => undefined),
    changed: () => parts.sync.changed(),
  };
  const care = new KeeperCare(host, wish);
  parts.attachments.unsynced().listen((_, isUnsynced) => {
    if (isUnsynced && host.unsynced() === 1 && host.transport.keeper?.()?.state === 'offered')
      queueMicrotask(() => parts.lookAround());
  });
  return care;
}

/** Makes the store the heir of closed tabs of its profile, if its host knows of any ([ID-2]). */
function becomeHeir(parts: StoreParts): void {
  const orphans = uncutOrphans(parts.host, parts.driver.cuts);
  checkSync(parts);
  parts.orphanHandoff =
    orphans &&
    new OrphanHandoff({
      orphans,
      deadlines: parts.driver.deadlines,
      closed: parts.driver.closed,
      after: () => parts.node.env.times.heirAfter,
      async inherit(node, orphan) {
        await parts.keyRecords?.completeNow();
        await inherit(node, orphan, (request) => parts.driver.request(request), orphans.loans);
      },
      changed: () => parts.changeEvents.membership(),
      scanned: () => void parts.otherTabs?.look(),
    });
  const { setAside: nodes } = parts.host;
  nodes?.noteWriter(parts.node.view().self.actor);
  parts.setAside =
    nodes &&
    new SetAside({
      nodes,
      driver: parts.driver,
      node: parts.node,
      inheritAll: async () => parts.orphanHandoff?.takeOverAll(),
      recordDataKeys: async () => parts.keyRecords?.completeNow(),
      changed: () => parts.sync.changed(),
    });
}

function checkSync(parts: StoreParts): void {
  const { node } = parts;
  // The node answers this request when it has read all its entries.
  const read = node.isReading && parts.driver.request({ kind: 'unsynced', states: [] });
  const told = parts.otherTabs?.check();
  if (read || told) void Promise.allSettled([read, told]).then(() => parts.sync.checked());
  else parts.sync.checked();
}
