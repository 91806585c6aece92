/** The further parts of Cloudflare's runtime that the keeper uses. */
import type { Environment, HibernatingSocket, ObjectNamespace, ObjectState } from '../../server/cloudflare/platform.ts';

/** The bindings and variables of a Worker with a keeper. */
export interface KeeperEnvironment extends Environment {
  /** The binding of the Durable Object class `KeptRooms`. */
  readonly KEEPER?: ObjectNamespace;
}

export interface BinarySocket extends HibernatingSocket {
  send(data: string | Uint8Array): void;
}

export interface ObjectStorage {
  readonly sql: {
    readonly databaseSize: number;
    exec(query: string, ...values: unknown[]): { toArray(): Record<string, unknown>[] };
  };
  /** Rolls back if `work` throws. The runtime holds back all later messages of the object until the commit is durable. */
  transactionSync<T>(work: () => T): T;
  getAlarm(): Promise<number | null>;
  setAlarm(time: number): Promise<void>;
  deleteAlarm(): Promise<void>;
  deleteAll(): Promise<void>;
}

export interface KeeperState extends ObjectState {
  readonly id: { equals(other: object): boolean };
  readonly storage: ObjectStorage;
  getWebSockets(): BinarySocket[];
}
