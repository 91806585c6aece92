/** The calls that the demo, the inspector and the Playwright fixture need of a store beyond `store.faults`. It is not public. */
import type { NodeId } from '../core/ids.ts';
import type { Store } from './api.ts';
import type { TransportPort } from './ports.ts';

export interface CutPeer {
  readonly id: NodeId;
  /** Set for the server's keeper, and for a node of `tabring keep`. */
  readonly kept?: 'keeper' | 'node' | undefined;
  /** Set if the question concerns the peer's database in this browser profile. */
  readonly isLocal?: boolean;
  /** The direction of the data, as this node sees it. A rule that ignores it cuts both. */
  readonly way?: 'send' | 'receive';
}

/** A cut that also covers peers that the node has yet to meet. */
export interface CutRule {
  cuts(self: NodeId, peer: CutPeer): boolean;
  /** Either end has called `faults.heal`. If `cuts` still returns true afterwards, the link stays cut. */
  healed?(peer: NodeId): void;
  /** Whether the rule cuts off all peers, although they do not follow it themselves. */
  isolates?(): boolean;
}

/** A fact about the data that enters or leaves a node. */
export type FlowEvent =
  | { readonly kind: 'wrote'; readonly key: string; readonly dot: string }
  /** `peer`: the node that has acknowledged the version. Without it, this node stores the version. */
  | { readonly kind: 'stored'; readonly key: string; readonly dot: string; readonly peer?: NodeId }
  /** `peer`: the sender of a message with the version, even if a relay has passed it on. */
  | { readonly kind: 'received'; readonly key: string; readonly dot: string; readonly peer: NodeId }
  | { readonly kind: 'heard'; readonly peer: NodeId }
  /** The page has called `faults.heal`. */
  | { readonly kind: 'healed'; readonly peers: readonly NodeId[] | undefined };

/** One of several concurrent versions of a key. */
export interface Sibling {
  readonly dot: string;
  /** In bytes. */
  readonly size: number;
  /** The value as UTF-8. Undefined if it is large, or the node has replaced it already. */
  readonly text?: string | undefined;
}

/** A node tells of no more concurrent versions than this, so that a test with many conflicts does not slow down. */
export const mostSiblingEvents = 100;

export type SiblingEvent =
  | { readonly kind: 'siblings'; readonly key: string; readonly versions: readonly Sibling[] }
  /** The name with which the dots of this node's writes begin. */
  | { readonly kind: 'writer'; readonly writer: string };

export interface FaultPort {
  readonly closed: AbortSignal;
  /** It has yet to start when the window gets the port, so the fixture can wrap it. */
  readonly transport: TransportPort;
  /** Empty while the node's own storage has yet to name it. */
  self(): NodeId;
  /** Undefined while the store opens. */
  store(): Store<unknown> | undefined;
  /** Sets the one observer, until the returned function is called. */
  observe(tell: (event: FlowEvent) => void): () => void;
  /** Adds an observer of the concurrent versions that the node stores. */
  observeSiblings(tell: (event: SiblingEvent) => void): void;
  /** Adds the rule. Call it again whenever the rule's answers have changed. */
  follow(rule: CutRule): void;
  unfollow(rule: CutRule): void;
  /** Whether the room's server runs a keeper. Undefined until the server has answered. */
  hasKeeper(): boolean | undefined;
  /** Resolves when the node has the writes of this profile's frozen and closed tabs, for which it otherwise looks every few seconds. */
  readOtherTabs(): Promise<void>;
  /** The stored keys that have a value, without the chunks of files. */
  keys(): string[];
  /** The keys that the node keeps for absent owners. */
  hintedKeys(): string[];
  /** Whether the node holds all keys of the prefix. */
  holds(prefix: string): boolean;
  /** The names of the key's stored versions. Undefined if the node neither owns nor holds the key. */
  versions(key: string): string[] | undefined;
}

/** The window gets this event, with the port as its `detail`, before a store meets any peer. */
export const openingEvent = 'tabring-fault-port';
