/** The functions that a store provides to `tabring/files`, beside its public methods. */
import type { NodeId, Receipt, Versions } from '../../api/api.ts';
import { raw } from '../../api/codec.ts';
import type { KeeperLink, TransportPort } from '../../api/ports.ts';
import type { Context } from '../../api/request-options.ts';
import type { Search } from '../../core/client-requests.ts';
import { keeperZone } from '../../core/dynamo/ring/kept.ts';
import { copiedWrite } from '../../core/dynamo/version/copy.ts';
import type { KeyContext } from '../../core/dynamo/version/state.ts';
import type { RingNode } from '../../core/node.ts';
import type { Driver } from '../../runtime/driver.ts';
import { expectReply } from '../requests/answers.ts';
import type { KeyRequests } from '../requests/key-requests.ts';

/** Its members are closures, so that it also works behind a Proxy such as Vue's. */
export interface FilePort extends Pick<RingNode, 'chunks' | 'hasChunk' | 'unsentOf' | 'isAskedToHold'> {
  /** Resolves when this node's disk has the write ([PUT-17]). Without a value, it deletes. The store keeps the bytes. */
  putLocally(
    key: string,
    value: Uint8Array | undefined,
    context: Context | undefined,
    signal: AbortSignal,
  ): Promise<Receipt>;
  /** Like `putLocally`, for a value that has its dot already: the only live one of `state`. It counts as a restore ([REAP-5]). */
  putCopyLocally(key: string, value: Uint8Array, state: KeyContext, signal: AbortSignal): Promise<Receipt>;
  /** [GET-17] */
  search(key: string, search: Search, signal: AbortSignal): Promise<Versions<Uint8Array>>;
  /** For each node within reach, its first 1,000 keys of the prefix that have a value. Only for files, whose names no room encrypts. */
  keysByNode(prefix: string, signal: AbortSignal): Promise<Map<NodeId, string[]>>;
  waitForFirstLinks(signal: AbortSignal): Promise<void>;
  /** Whether the node is to hold no data, as that of a script whose storage ends with it. */
  isPassing(): boolean;
  /** The wall time in ms by the clock of another device, if one has told it. */
  otherWall(): number | undefined;
  keeper(): KeeperLink | undefined;
  /** Whether this tab has taken over all data of that closed tab ([ID-2]). */
  hasInherited(node: NodeId): boolean;
  /** The peers that answer. */
  reached(): NodeId[];
  reachesKeeper(): boolean;
  /** Calls the listener when the key's owners report other versions, or another quorum. Returns a function that ends this. */
  onChange(key: string, listener: () => void): () => void;
}

export const createFilePort = (
  driver: Driver,
  edge: Pick<Driver, 'watch'>,
  requests: KeyRequests,
  node: () => RingNode,
  transport: TransportPort,
  hasInherited: FilePort['hasInherited'],
): FilePort => ({
  hasInherited,
  putLocally: (key, value, context, signal) =>
    requests.write(key, value ?? new Uint8Array(), value === undefined, { context, signal, isLocal: true }),
  putCopyLocally(key, value, state, signal) {
    const versions = state.live.map(({ dot }) => ({ dot, value }));
    return requests.writeCopy(key, copiedWrite(state, versions), { signal, isLocal: true, isRestore: true });
  },
  search: (key, search, signal) => requests.get(key, { search, signal }, raw),
  async keysByNode(prefix, signal) {
    const { listed } = expectReply(await driver.request({ kind: 'keys', prefix, after: '' }, signal), 'keys');
    return new Map(
      Array.from(listed, ([id, { entries }]) => [
        id,
        entries.flatMap(({ key, live }) => (live.length > 0 ? [key] : [])),
      ]),
    );
  },
  waitForFirstLinks: (signal) => requests.waitForFirstLinks(signal),
  isPassing: () => node().env.options.join === 'visit',
  otherWall: () => node().syncView().otherWall,
  keeper: () => transport.keeper?.(),
  reached() {
    const { reach } = node().env;
    return reach.reached().filter((peer) => reach.isUsable(peer));
  },
  reachesKeeper: () =>
    node()
      .syncView()
      .others.some(({ zone, isReached }) => isReached && zone === keeperZone),
  onChange(key, listener) {
    if (driver.closed.aborted) return () => undefined;
    let last: string | undefined;
    return edge.watch(key, (reply) => {
      if (reply.kind !== 'watch') return;
      const state = JSON.stringify([reply.outcome.siblings.map(({ dot }) => dot), reply.outcome.quorum]);
      if (state !== last) listener();
      last = state;
    });
  },
  chunks: () => node().chunks(),
  hasChunk: (key) => node().hasChunk(key),
  unsentOf: (file) => node().unsentOf(file),
  isAskedToHold: (prefix) => node().isAskedToHold(prefix),
});
