/** The options of `openStore` in Node.js. */
import type { Store, StoreOptions } from '../../api/api.ts';
import type { SignalingFunction } from '../../api/signaling-function.ts';

/** The options of a page's `openStore`, and those that only Node.js needs. */
export interface NodeStoreOptions<T> extends Omit<StoreOptions<T>, 'room' | 'signaling' | 'join' | 'zone' | 'ports'> {
  /**
   * The signaling server, as `ws://`, `wss://`, `http://` or `https://` address, or as a host name alone. Default: the server of the
   * link's page. The store calls a function before each new socket, so it can renew a token.
   */
  signaling?: string | URL | SignalingFunction;
  /**
   * The folder for the node's data, with one SQLite file for each room. The next `openStore` with this folder is the same node.
   * Without a folder, the data is in memory, and `close()` hands it over.
   */
  folder?: string | URL;
  /** When this node becomes a member, as in a page. Default: 'visit' in memory, and 'now' with a folder. */
  join?: 'now' | 'auto' | 'visit';
  /** The failure domain, at most 256 characters. Default: this machine. */
  zone?: string;
  /**
   * What a store in memory does without other nodes. 'warn', the default: it opens, with a warning if its invitation was replaced.
   * 'reject' is for a job that can run again: the opening rejects with an UnreachableError. So does a `close()` whose data no other
   * node takes, and the store closes all the same.
   */
  whenAlone?: 'warn' | 'reject';
  /**
   * How long a new node waits for the signaling server before it rejects with a SignalingError; default 10,000. `Infinity`: for ever.
   * In memory, a collection, a document or the list of files waits as long for a lost member, but at most a minute, and then
   * fails with an UnreachableError.
   */
  signalingTimeoutMs?: number;
  /**
   * The page that this node names to the signaling server, which admits only known pages ([SIG-10]). Default: the origin of the link, or
   * that of the server.
   */
  origin?: string;
  /** The UDP ports of this node's links, for a firewall, both ends included. Default: the system chooses one for each link. */
  udpPorts?: { readonly first: number; readonly last: number };
}

/** Names a room without an invitation link. The tabs must use the same `room`, `app` and `secret`, and the same server. */
export interface RoomAddress {
  /** The name of the room, 1 to 128 characters. */
  room: string;
  /** As in `NodeStoreOptions`. */
  signaling: string | URL | SignalingFunction;
}

/** A store in Node.js. */
export interface ScriptStore<T> extends Store<T> {
  /**
   * Closes the store. Without a folder, it first hands the data in memory over. If no other node takes that, it rejects with an
   * UnsyncedError, and the store stays open.
   */
  close(): Promise<void>;
  /** With `force`, the store also closes if no other node takes its data, which is then lost. */
  close(options: { force?: boolean | undefined }): Promise<void>;
}
