/**
 * Tells whether a socket was admitted by the deployment that runs now. Cloudflare keeps the sockets of a hibernating object through a
 * deployment, which may have brought a login. The invariant: in doubt, a socket counts as an earlier deployment's ([EDGE-23]).
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** Of attachments. A socket with another one is closed and its tab connects again, so they need no migration. */
const format = 2;

/** The part that each attachment has, whatever its format. */
export interface Stamp {
  readonly format: number;
  readonly admittedBy: string;
}

/** A deployment with other code never shares an isolate with the previous one. Workers cannot make random values at their start. */
let isolate: string | undefined;
/** The runtime loads the Worker's main module for its objects too, so they know the hook. */
let moduleHook: unknown;

export function noteHook(admit: unknown): void {
  moduleHook = admit ?? moduleHook;
}

export const isReadable = (stamp: Stamp): boolean => stamp.format === format;

const digestOf = (text: string): string => bytesToHex(sha256(utf8ToBytes(text))).slice(0, 32);

export class Deployment {
  /** Undefined if the Worker's configuration has no binding for the version metadata. */
  readonly #version: string | undefined;
  readonly #variables: object;
  #current: Stamp | undefined;

  constructor(environment: object, variables: object) {
    const { id }: { id?: unknown } = Object(Reflect.get(environment, 'CF_VERSION_METADATA'));
    this.#version = typeof id === 'string' && id !== '' ? id : undefined;
    this.#variables = variables;
  }

  /** The name that a Worker with this hook gives to the object. While a deployment spreads, the two may be of different ones. */
  workerName(admit?: unknown): string {
    return this.#version ?? digestOf(String(admit));
  }

  /** For a socket that the Worker of this name has admitted. */
  stamp(worker = ''): Stamp {
    if (this.#version !== undefined) return { format, admittedBy: worker };
    isolate ??= crypto.randomUUID();
    // A deployment that changes only variables or secrets may keep the isolate.
    return { format, admittedBy: digestOf(JSON.stringify([worker, isolate, this.#variables])) };
  }

  hasAdmitted(stamp: Stamp): boolean {
    this.#current ??= this.stamp(this.workerName(moduleHook));
    return isReadable(stamp) && stamp.admittedBy === this.#current.admittedBy;
  }
}
