/**
 * A store's host in a page: the browser's implementations of all ports that are not given. The store reaches
 * the browser only through this module.
 */
import type { StoreOptions } from '../api/api.ts';
import { type FaultPort, openingEvent } from '../api/fault-port.ts';
import type { Ports, TransportPort } from '../api/ports.ts';
import { abortable } from '../async/abortable.ts';
import { nextTask } from '../async/next-task.ts';
import { withTimeout } from '../async/timeout.ts';
import type { NodeId } from '../core/ids.ts';
import { namespaceOf } from '../network/namespace.ts';
import { type RoomOptions, transportOf } from '../network/room-transport.ts';
import { refuseLoggedOut } from '../room/invitations/logged-out.ts';
import { BorrowingStorage } from '../runtime/borrowing-storage.ts';
import { type NodeClaim, type Orphans, randomSeed, type StoreHost } from '../runtime/host.ts';
import { clockOfHost } from './clock.ts';
import { editGuardOf } from './edit-guard.ts';
import { isFirefox } from './engine.ts';
import { awaitEviction } from './evictions.ts';
import { type CopyWatch, watchForCopy } from './identity/copied-profile.ts';
import { cutNoticesOf } from './identity/cut-notices.ts';
import { withHome } from './identity/home.ts';
import {
  browserApis,
  type ClaimedNode,
  claimNode,
  hasWebLocks,
  holdAgain,
  isCopied,
  isHistoryFree,
  nodeOf,
  nodesAmong,
  profileOf,
  surveyProfile,
} from './identity/identity.ts';
import {
  abandoned,
  inherit,
  isBlocked,
  lendersOf,
  nodesOf,
  peekAt,
  silentFor,
  unsyncedOf,
} from './identity/orphans.ts';
import { answerRollCalls, isRunning, revisionOf } from './identity/roll-call.ts';
import { remember } from './identity/web-storage.ts';
import { copiesOf } from './indexeddb/migrations/collection-caches.ts';
import { IdbStorage } from './indexeddb/storage.ts';
import { resumeOffline } from './offline-note.ts';
import type { Room } from './room.ts';
import { presumeRoom } from './rooms.ts';
import { setAsideNodesOf } from './set-aside-nodes.ts';

export interface BrowserHost extends StoreHost {
  /** The prefixes of the room's databases, the present one first. Missing if the storage was given. */
  readonly prefixes?: () => readonly string[];
}

/** TypeError if the browser lacks a feature that is needed. */
export async function browserHost(options: StoreOptions<unknown>): Promise<BrowserHost> {
  const { ports: given = {} } = options;
  // Until something is open, there is nothing to close: a caller that gives up may open it again at once.
  await abortable(shown(), options.signal);
  if (given.storage !== undefined) {
    // The storage itself names the node, which stays the same when the room's secret is replaced. So does the token.
    const { secret: _, ...open } = options;
    const { token } = await abortable(profileOf(namespaceOf(open).prefix, browserApis), options.signal);
    const { starts, ...others } = clockAndRandom(given);
    const ports = { ...others, transport: transportOf(options, () => token), storage: given.storage };
    return { ports, starts, onHidden, exposeFaults, guardEdits: editGuardOf() };
  }
  refuseLoggedOut(options);
  let copyWatch: CopyWatch | undefined;
  const { room, transport, claimed, resumeHere } = await findNode({ ...options, onTaken: () => copyWatch?.taken() });
  const { namespace } = room;
  const { clock, random, starts } = clockAndRandom(given);
  room.entered?.();
  const { node, database, fresh, zone, lost, databaseNames } = claimed;
  closedHere.delete(node);
  const here = () => ({ prefixes: room.namespace.prefixes, app: options.app, room: options.room });
  const { evicted, closed, onHurry, checkMark } = awaitEviction(database, here);
  const stopAnswering = answerRollCalls(node, () => own.keyCommits);
  const cutNotices = cutNoticesOf(node);
  const released = new AbortController();
  copyWatch = watchForCopy(database, fresh, released.signal);
  const copiedNodes = nodesAmong(databaseNames, namespace.prefixes)
    .filter((name) => isCopied(name))
    .map(nodeOf);
  const release = (): void => {
    released.abort();
    cutNotices.end();
    stopAnswering();
    closedHere.add(node);
    closed();
    claimed.release();
  };
  const copies = copiesOf(room.namespace.prefixes, databaseNames);
  const beforeReopen: typeof holdAgain = async (...reopening) => {
    checkMark();
    return holdAgain(...reopening);
  };
  const own = new IdbStorage(database, beforeReopen);
  const storage = new BorrowingStorage(
    own,
    lendersOf(() => room.namespace, database),
  );
  const ports = { clock, random, transport, storage };
  // Another node needs links of its own, and there is only the one transport that was given.
  const others =
    given.transport === undefined
      ? {
          painted: paints() ? painted : undefined,
          isHistoryFree: () => isHistoryFree(namespace, node),
          orphans: { ...orphansOf(room, transport, own), onHurry, loans: storage, copiedNodes },
          ...(room.revoked && { setAside: setAsideNodesOf(room, own) }),
        }
      : {};
  const claim = claimOf(lost);
  const rememberAgain = (): void => {
    claimed.remember();
    resumeHere();
    room.note?.();
  };
  // Missing if the page is not served securely.
  const bucket = globalThis.navigator?.storage ?? undefined;
  return {
    ...others,
    ports,
    node,
    fresh,
    zone,
    claim,
    cutNotices,
    evicted,
    prefixes: () => room.namespace.prefixes,
    copied: copyWatch.copied,
    newZone: copyWatch.newZone,
    bucket,
    persistsWithoutPrompt,
    copies,
    damage: own.damage,
    remember: rememberAgain,
    release,
    starts,
    onHidden,
    exposeFaults(port) {
      resumeOffline(node, port, released.signal);
      exposeFaults(port);
    },
    guardEdits: editGuardOf(database),
  };
}

/** Finds the room on this device, and claims one of its nodes. The disk is asked first, and the socket opens while it answers. */
async function findNode(options: RoomOptions) {
  const { signal, ports: { transport: given } = {} } = options;
  const housed = await abortable(withHome(options), signal);
  const survey = surveyProfile();
  const { presumed, found } = presumeRoom(housed, survey.databases);
  let room = presumed;
  let claimed: ClaimedNode | undefined;
  /** For when the tab is loaded again. */
  const resumeHere = (): void => {
    if (claimed) remember(browserApis.session, room.namespace.prefix, claimed.node);
  };
  const connect = (): TransportPort => given ?? room.transport(() => claimed?.token, resumeHere);
  let transport = connect();
  try {
    room = await abortable(found(), signal);
    if (room !== presumed && !given) {
      transport.stop();
      transport = connect();
    }
    claimed = await claimNode(room.namespace, browserApis, survey);
    return { room, transport, claimed, resumeHere };
  } catch (error) {
    if (!given) transport.stop();
    throw error;
  }
}

/** Only Firefox asks its user, unless the user has agreed before. */
async function persistsWithoutPrompt(): Promise<boolean> {
  if (!isFirefox()) return true;
  const permission = await navigator.permissions?.query({ name: 'persistent-storage' }).catch(() => undefined);
  return permission?.state === 'granted';
}

const exposeFaults = (detail: FaultPort): void =>
  void globalThis.dispatchEvent?.(new CustomEvent(openingEvent, { detail }));

const paints = (): boolean => globalThis.document?.hidden === false && typeof requestAnimationFrame === 'function';

/** In ms. A frame that is out of sight gets no animation frames. */
const frameMs = 100;

/** An animation frame comes right before the paint, and the next task after it. */
const painted = (): Promise<void> =>
  withTimeout<unknown>(frameMs, new Promise((resolve) => requestAnimationFrame(resolve)), () => undefined).then(
    nextTask,
  );

/** A prerendered page gets no locks, and should be in no room until it is shown. */
const shown = async (): Promise<void> => {
  if (!globalThis.document || !('prerendering' in document) || document.prerendering !== true) return;
  await new Promise((resolve) => document.addEventListener('prerenderingchange', resolve, { once: true }));
};

function clockAndRandom({ clock, random = randomSeed }: Partial<Ports>) {
  if (clock) return { clock, random, starts: () => undefined };
  const own = clockOfHost();
  return { clock: own, random, starts: () => own.addWorker?.() };
}

const withoutWebLocks =
  'This page was loaded over plain http, so anyone on this network can read and change it. Serve it over https. Tabring’s own server ' +
  'does so with "npm start -- --https".';

function claimOf(lost: Promise<void>): NodeClaim {
  return { alarms: hasWebLocks() ? {} : { 'no-web-locks': withoutWebLocks }, lost };
}

/** Nodes that this page has closed, and has not opened again. */
const closedHere = new Set<NodeId>();

/** The nodes of a replaced link count as closed here: no reload is about to open them. */
function orphansOf(room: Room, transport: TransportPort, own: IdbStorage): Orphans {
  const tried = new Set<NodeId>();
  return {
    free: async () => {
      const prefixes = [...(room.replaced ?? [])];
      const leftBehind = prefixes.length > 0 ? await abandoned({ ...room.namespace, prefixes }) : [];
      for (const node of leftBehind) if (!tried.has(node)) closedHere.add(node);
      return abandoned(room.namespace);
    },
    isClosedHere: (node) => closedHere.has(node),
    silentFor: (node) => silentFor(room.namespace, node),
    all: () => nodesOf(room.namespace),
    unsynced: (node) => unsyncedOf(room.namespace, node),
    isRunning: async (node, answerMs, isSilent = false) =>
      mayLink(node, transport, isSilent) && isRunning(node, answerMs),
    revisionOf,
    isBlocked: (node, answerMs) => isBlocked(room.namespace, node, answerMs),
    peek: (node, use) => peekAt(room.namespace, node, use),
    lock: async (node) => {
      // If that fails, the next try is in no hurry.
      closedHere.delete(node);
      tried.add(node);
      const inherited = await inherit(room.namespace, node);
      if (inherited === undefined) return undefined;
      const { database, release, lost } = inherited;
      return { storage: new IdbStorage(database, holdAgain, own), release, lost, isCopied: isCopied(database) };
    },
  };
}

/** On a device without any network, WebRTC has no address by which two of its tabs could link. A link that has died with the network looks open for 5 s. */
const mayLink = (node: NodeId, transport: TransportPort, isSilent: boolean): boolean =>
  globalThis.navigator?.onLine !== false ||
  transport.links().some(({ peer, state }) => peer === node && ((state === 'open' && !isSilent) || state === 'cut'));

/** A page that is left counts as hidden: it may come back, and is shown then. A host without a page, like a worker, is never hidden. */
function onHidden(call: (hidden: boolean) => void, signal: AbortSignal): void {
  if (typeof document === 'undefined') return;
  const report = (): void => call(document.hidden);
  if (document.hidden) report();
  document.addEventListener('visibilitychange', report, { signal });
  addEventListener('pagehide', () => call(true), { signal });
  addEventListener('pageshow', report, { signal });
}
