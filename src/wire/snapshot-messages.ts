/**
 * The payloads by which a tab reads a room's snapshots from its keeper. The invariant: each question says where to go on, so the
 * keeper remembers nothing, and a question may be repeated on another link.
 * Types and fields say `day` for a snapshot.
 */
import { parseJson } from './validation/parse.ts';
import * as v from './validation/valibot.ts';

/** The bounds of a question's `bytes`. An answer may be longer by two keys, and a payload has at most 64 KiB. */
export const answerBytes = { least: 4000, most: 48_000 };

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** `offset`: the bytes of this value that have come, or the snapshots of the list. */
const place = v.object({ key: v.string(), dot: v.string(), offset: count });

/** Without a `day`, it asks for the list. With a `key`, it asks for that key alone. Otherwise for all keys, of chunks only by name. */
const question = v.object({
  type: v.literal('ask-days'),
  id: count,
  day: v.optional(v.string()),
  key: v.optional(v.string()),
  from: v.optional(place),
  /** The tab is about to restore, so the next change needs a snapshot ([DAY-1]). */
  restores: v.optional(v.boolean()),
  bytes: count,
});

/** A part of a value, in base64url. `data` is missing if the keeper has lost the value. */
const piece = v.object({ key: v.string(), dot: v.string(), data: v.optional(v.string()) });

const answer = v.object({
  type: v.literal('days'),
  id: count,
  /** 'gone' or 'failed'. */
  refusal: v.optional(v.string()),
  days: v.optional(v.array(v.object({ id: v.string(), at: v.number(), bytes: count }))),
  /** In the first answer about all keys: how many values the snapshot had, and how many bytes of them will come. */
  total: v.optional(v.object({ values: count, bytes: count })),
  pieces: v.optional(v.array(piece)),
  next: v.optional(place),
});

export type SnapshotQuestion = v.InferOutput<typeof question>;
export type SnapshotAnswer = Omit<v.InferOutput<typeof answer>, 'type' | 'id'>;
export type SnapshotPiece = v.InferOutput<typeof piece>;

export const parseSnapshotQuestion = (text: string) => parseJson(question, text);
export const parseSnapshotAnswer = (text: string) => parseJson(answer, text);
