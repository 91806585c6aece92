/** Requests and answers of the core, as the public API has them. */
import type { Codec, Receipt, Versions } from '../../api/api.ts';
import {
  ContextError,
  DecodeError,
  OverloadedError,
  QuorumError,
  SiblingsTooLargeError,
  UnknownOutcomeError,
} from '../../api/errors.ts';
import type { ReplicaState } from '../../api/replica-state.ts';
import type { Context } from '../../api/request-options.ts';
import type { ClientReply, GetOutcome, ReplicaVersions } from '../../core/client-requests.ts';
import { includes, joinSeen, type Seen } from '../../core/dynamo/version/seen.ts';
import { type KeyContext, nothing, type Version } from '../../core/dynamo/version/state.ts';
import { withLastWriters } from '../../core/dynamo/version/writer-limit.ts';
import { dotName } from '../../core/ids.ts';
import { limits } from '../../core/limits.ts';
import type { PutOutcome } from '../../core/message.ts';
import { type Cipher, DecryptionError, plain } from '../../room/sealed/sealing.ts';
import { failure } from '../../runtime/pending-requests.ts';
import { decodeToken, encodeToken } from '../../wire/token.ts';
import { checkSettled } from '../validation.ts';

export function versionsOf<T>(key: string, outcome: GetOutcome, codec: Codec<T>, cipher = plain): Versions<T> {
  const { siblings, context, replicas, quorum, lacksSiblings } = outcome;
  const token = encodeToken(key, context);
  const values = decoded(key, siblings, codec, token, cipher);
  if (lacksSiblings) {
    const message = `${JSON.stringify(key)} has more siblings than could be read: put with the context of this error to replace them`;
    throw new SiblingsTooLargeError(message, token, values);
  }
  return {
    values,
    dots: siblings.map(({ dot }) => dotName(dot)),
    context: token,
    found: values.length > 0 ? 'value' : context.seen.length > 0 ? 'deleted' : 'never',
    replicas: [...replicas],
    quorum,
  };
}

/** Decodes a copy, since the store keeps the bytes. Throws what the cipher or the codec throws, and a TypeError for a promise. */
export function decodedValue<T>(key: string, stored: Uint8Array, codec: Codec<T>, cipher: Cipher): T {
  const value = codec.decode(cipher.open(key, stored));
  checkSettled(value);
  return value;
}

/** Decodes the values. Throws a DecodeError if that fails for one. */
export function decoded<T>(
  key: string,
  siblings: readonly Pick<Version, 'value'>[],
  codec: Codec<T>,
  context: Context,
  cipher = plain,
): T[] {
  const values: T[] = [];
  const causes: unknown[] = [];
  for (const { value } of siblings) {
    try {
      values.push(decodedValue(key, value, codec, cipher));
    } catch (cause) {
      causes.push(cause);
    }
  }
  if (causes.length > 0) throw decodeErrorOf(key, context, values, causes);
  return values;
}

/** `causes`: what the cipher or the codec has thrown, one for each value that is not among `values`. */
export function decodeErrorOf(
  key: string,
  context: Context,
  values: unknown[],
  causes: readonly unknown[],
): DecodeError {
  const what = `${causes.length} of ${values.length + causes.length} values of ${JSON.stringify(key)}`;
  const [cause] = causes;
  const message =
    cause instanceof DecryptionError
      ? `${what} cannot be decrypted. ${cause.message}`
      : `the codec cannot decode ${what}: put with the context of this error to replace them`;
  return new DecodeError(message, context, values, { cause });
}

/** The owners have refused a put for the key's siblings ([VER-6]). To a caller, it is an OverloadedError like any other. */
export class TooManySiblingsError extends OverloadedError {}

/** Throws the named error if the put was refused. */
export function receiptOf(key: string, outcome: PutOutcome): Receipt {
  if (!outcome.ok) throw refusal(key, outcome);
  const { context, acks, hinted, quorum, durable, kept } = outcome;
  return {
    context: encodeToken(key, context),
    acks: [...acks],
    hinted: hinted.map((hint) => ({ for: hint.for, by: hint.by })),
    quorum,
    durable,
    ...(kept && { kept }),
  };
}

function refusal(key: string, outcome: Extract<PutOutcome, { ok: false }>): Error {
  const { error, acks, needed } = outcome;
  switch (error) {
    case 'quorum':
      return new QuorumError(
        `${acks.length} of ${needed} replicas committed the write; it may still reach the others`,
        acks,
        needed,
      );
    case 'siblings':
      return new TooManySiblingsError(
        `${JSON.stringify(key)} has too many, or too large, siblings: get it, merge its values, put the result with the context`,
      );
    case 'unknown':
      return new UnknownOutcomeError(
        `no node has confirmed the write of ${JSON.stringify(key)}, but it may be stored: read the key, or put again with the same context`,
      );
    case 'storage':
    case 'closed':
      return failure(error);
    default:
      return error satisfies never;
  }
}

export function replicaStateOf<T>(
  key: string,
  replica: ReplicaVersions,
  codec: Codec<T>,
  cipher = plain,
): ReplicaState<T> {
  const { node, role, reachable, hintFor, seen } = replica;
  const versions = replica.versions.map((version) => ({
    dot: dotName(version.dot),
    ...seenAs(seen),
    deleted: false,
    bytes: Math.max(0, version.size - cipher.overhead),
    ...('value' in version && readable(key, version, codec, cipher)),
  }));
  const last = versions.length === 0 ? lastOf(seen) : undefined;
  if (last) versions.push({ dot: last, ...seenAs(seen), deleted: true, bytes: 0 });
  return { node, role, reachable, versions, hintFor: [...hintFor] };
}

/** Single writes are named one by one, up to this many. */
const apartMax = 1000;

function seenAs(all: Seen): Pick<ReplicaState['versions'][number], 'context' | 'seen' | 'apart'> {
  const seen: Record<string, number> = {};
  const apart: string[] = [];
  for (const [actor, , spans] of all) {
    const isFromFirst = spans[0] === 1;
    if (isFromFirst) seen[actor] = spans[1] ?? 1;
    for (let at = isFromFirst ? 2 : 0; at < spans.length; at += 2) {
      for (let seq = spans[at] ?? 0; seq <= (spans[at + 1] ?? 0) && apart.length < apartMax; seq++)
        apart.push(dotName([actor, seq]));
    }
  }
  const context = [...Object.entries(seen).map(dotName), ...apart].join(' ');
  return { context, seen, apart };
}

/** The last write of a key without a value: the deletion, unless other nodes wrote within the same second. */
function lastOf(seen: Seen): string | undefined {
  const [first, ...others] = seen;
  if (first === undefined) return undefined;
  const [actor, , spans] = others.reduce((last, next) => (next[1] > last[1] ? next : last), first);
  return dotName([actor, spans.at(-1) ?? 0]);
}

/** `inspect` shows the values that can be decoded. `get` says what is wrong with the others. */
function readable<T>(key: string, { value }: Version, codec: Codec<T>, cipher: Cipher): { value: T } | undefined {
  try {
    return { value: decodedValue(key, value, codec, cipher) };
  } catch {
    return undefined;
  }
}

/** The reply if it is of the kind asked for; requests are answered in kind. */
export function expectReply<K extends ClientReply['kind']>(
  reply: ClientReply,
  kind: K,
): Extract<ClientReply, { kind: K }> {
  if (!isKind(reply, kind)) throw new Error(`a ${kind} was answered by a ${reply.kind}`);
  return reply;
}

const isKind = <K extends ClientReply['kind']>(
  reply: ClientReply,
  kind: K,
): reply is Extract<ClientReply, { kind: K }> => reply.kind === kind;

/** The writes that a context names as seen. */
export function seenIn(context: Context | undefined, key: string): KeyContext {
  if (context === undefined) return nothing;
  const seen = typeof context === 'string' ? decodeToken(context, key) : undefined;
  if (seen === undefined)
    throw new ContextError(
      `this context was not returned for ${JSON.stringify(key)}: pass one from a get or put of that key, or none`,
    );
  return seen;
}

/** Whether the first context has seen all writes of the second. A store that is only made up has contexts of its own: they count as seen. */
export function hasSeen(key: string, context: Context, other: Context): boolean {
  const [one, two] = [decodeToken(context, key), decodeToken(other, key)];
  if (one === undefined || two === undefined) return true;
  // The first context may have left old writers to the reaped set ([VER-5]).
  const seen = joinSeen(one.seen, two.seen);
  return includes(one.seen, withLastWriters({ seen, live: two.live }, limits.writersMax).seen);
}
