/** The named errors of the public API. Each has a stable `code`, and says what to do. */
import type { ServerTrouble } from './server-trouble.ts';

abstract class TabringError extends Error {
  abstract override readonly name: string;
  abstract readonly code: string;
}

abstract class HalfReadError extends TabringError {
  /** Names the versions that the failed get has seen. */
  readonly context: string;
  /** The values that could be read. */
  readonly values: readonly unknown[];
  constructor(message: string, context: string, values: readonly unknown[], options?: ErrorOptions) {
    super(message, options);
    this.context = context;
    this.values = values;
  }
}

/** The encoded value has more than 1,048,576 bytes ([KEY-1]). Nothing was sent. */
export class ValueTooLargeError extends TabringError {
  override readonly name = 'ValueTooLargeError';
  readonly code = 'value-too-large';
}

/** The key is not well-formed text of 1 to 1,024 bytes in UTF-8 ([KEY-1]). Nothing was sent. */
export class KeyError extends TabringError {
  override readonly name = 'KeyError';
  readonly code = 'key';
}

/** The context does not come from a get or put of this key. Nothing was sent. */
export class ContextError extends TabringError {
  override readonly name = 'ContextError';
  readonly code = 'context';
}

/** The node to remove is not a member of the ring. Nothing was changed. */
export class MemberError extends TabringError {
  override readonly name = 'MemberError';
  readonly code = 'member';
}

/**
 * The codec could not decode a value, or a value of a sealed room does not decrypt. Another application, or another version of this
 * one, may have written it. A put with this `context` replaces all versions that were read.
 */
export class DecodeError extends HalfReadError {
  override readonly name = 'DecodeError';
  readonly code = 'decode';
}

/**
 * The versions of a key have more than 67,108,864 bytes, or did not all arrive in time ([VER-18]). `values` has some of them. A put with
 * this `context` replaces them all.
 */
export class SiblingsTooLargeError extends HalfReadError {
  override readonly name = 'SiblingsTooLargeError';
  readonly code = 'siblings-too-large';
}

/** Fewer than W nodes have committed the write. It stays where it is stored, and may still spread ([PUT-4]). */
export class QuorumError extends TabringError {
  override readonly name = 'QuorumError';
  readonly code = 'quorum';
  readonly mayHaveApplied = true;
  /** The nodes that have committed the write. */
  readonly acks: readonly string[];
  /** W: how many nodes should have committed it. */
  readonly needed: number;
  constructor(message: string, acks: readonly string[], needed: number) {
    super(message);
    this.acks = acks;
    this.needed = needed;
  }
}

/**
 * No node has confirmed the write, and at least one did not answer: the write may be stored, now or later. Read the key, or put
 * again with the same context ([PUT-6]).
 */
export class UnknownOutcomeError extends TabringError {
  override readonly name = 'UnknownOutcomeError';
  readonly code = 'unknown-outcome';
  readonly mayHaveApplied = true;
}

/**
 * A delete without a context has found no version of its key, and nodes that may have one are out of reach ([DEL-4]). Nothing was
 * written. Delete the key again later, or pass the context of an earlier get. A script in memory also gets it if it reaches no
 * node from which to load data, or to which to hand its own.
 */
export class UnreachableError extends TabringError {
  override readonly name = 'UnreachableError';
  readonly code = 'unreachable';
}

/** Too many requests wait ([OVR-1]), or the key has too many unmerged versions ([VER-6]). Nothing was written. */
export class OverloadedError extends TabringError {
  override readonly name = 'OverloadedError';
  readonly code = 'overloaded';
}

/**
 * No node could store the write: each reachable disk is closed or has refused it. A refused write may still be stored together with
 * a later write of the same key.
 */
export class StorageError extends TabringError {
  override readonly name = 'StorageError';
  readonly code = 'storage';
  /**
   * The cause, if it is known. 'full': the device has no space left. 'forbidden': the browser lets this site store nothing. 'newer': a
   * newer release has written the database.
   */
  declare readonly reason?: 'full' | 'forbidden' | 'newer';

  constructor(message?: string, { reason, ...options }: ErrorOptions & { reason?: StorageError['reason'] } = {}) {
    super(message, options);
    if (reason) this.reason = reason;
  }
}

/** The store was closed, has left the ring, or had to stop, for example because another tab has its node ([ID-4]). */
export class ClosedError extends TabringError {
  override readonly name = 'ClosedError';
  readonly code = 'closed';
  /** Set for a put that had begun: the write may be stored, now or later ([PUT-6]). */
  declare readonly mayHaveApplied?: true;

  constructor(message: string, { mayHaveApplied, ...options }: ErrorOptions & { mayHaveApplied?: true } = {}) {
    super(message, options);
    if (mayHaveApplied) this.mayHaveApplied = mayHaveApplied;
  }
}

/** The signaling server does not admit this tab ([SIG-3]). The message says why, and what to do. Nothing was opened. */
export class SignalingError extends TabringError {
  override readonly name = 'SignalingError';
  readonly code = 'signaling';
  /**
   * 'full': the room or the server has no place left. 'silent': the server accepts connections and does not answer. 'taken': another page
   * is connected as the same node. 'refused': any other reason.
   */
  readonly reason: 'refused' | 'full' | 'silent' | 'taken';
  /** As in the sync state. For 'login', offer `goToLogin`. */
  readonly server?: ServerTrouble;
  constructor(reason: 'refused' | 'full' | 'silent' | 'taken', message: string, server: ServerTrouble = 'refused') {
    super(message);
    this.server = server;
    this.reason = reason;
  }
}

/** `keep()` or `revokeInvitation` has failed, or the room's keeper has not confirmed `rotate()` ([KEEP-4]). The message says what to do. The store goes on. */
export class KeepError extends TabringError {
  override readonly name = 'KeepError';
  readonly code = 'keep';
  /**
   * 'no-keeper': the server keeps no rooms. 'token': the token is missing, wrong, expired or used. 'full': the keeper has too many
   * rooms. 'rate': this address has kept too many new rooms. 'too-large': the room has too much data. 'failed': the keeper cannot
   * store the room. 'unreachable': the server or its node does not answer.
   */
  readonly reason: 'no-keeper' | 'token' | 'full' | 'rate' | 'too-large' | 'failed' | 'unreachable';
  /** The room's new secret, if `rotate()` has replaced it and the keeper has not confirmed that. It is not enumerable, so logs omit it. */
  declare readonly secret?: string;
  constructor(reason: KeepError['reason'], message: string, secret?: string) {
    super(message);
    this.reason = reason;
    if (secret !== undefined) Object.defineProperty(this, 'secret', { value: secret });
  }
}

/**
 * A call has deleted nothing, since it might have ended the only copy of some data or of the room's new invitation: `eraseRoom`,
 * `leave()` ([XFER-6]), or the `close()` of a script without a folder. Each takes `{ force: true }`.
 */
export class UnsyncedError extends TabringError {
  override readonly name = 'UnsyncedError';
  readonly code = 'unsynced';
  /** The number of keys with such a write or delete. */
  readonly unsynced: number;
  constructor(unsynced: number, message?: string) {
    const changes = unsynced === 1 ? '1 change is' : `${unsynced} changes are`;
    super(message ?? `${changes} only on this device, and would be lost: let the room sync first, or erase it anyway`);
    this.unsynced = unsynced;
  }
}

/** This browser lacks a feature that a store needs. The message says what to do. Nothing was opened. */
export class UnsupportedError extends TypeError {
  override readonly name = 'UnsupportedError';
  readonly code = 'unsupported';
  /** The name of the feature, such as `RTCPeerConnection`. */
  readonly missing: string;
  constructor(missing: string, message: string) {
    super(message);
    this.missing = missing;
  }
}
