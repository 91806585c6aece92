/**
 * The one message that a node sends to a peer in a round ([ROUND-1]): its own questions, and its answers to the peer's earlier ones. An answer
 * names no key, since it follows the order of its question.
 */

import type { KeyState, Version, VersionMetadata } from '../dynamo/version/state.ts';
import type { Actor } from '../ids.ts';

export interface RoundMessage {
  readonly type: 'round';
  /** Writes of keys that the receiver owns. It takes them before the gets. */
  readonly puts?: {
    readonly id: number;
    readonly states: readonly (KeyState<Version> & { readonly key: string })[];
    readonly strict: boolean;
  };
  readonly gets?: {
    readonly id: number;
    readonly keys: readonly (readonly [key: string, withValues: boolean])[];
    /** For each key, as in `fetch`. */
    readonly writers?: readonly (readonly Actor[])[];
  };
  /** Set if the receiver may leave the puts and gets to its next round. */
  readonly mayWait?: true;
  /** The first `count` puts of `id` are on the sender's disk. It wants the others one by one. */
  readonly acks?: { readonly id: number; readonly count: number };
  /** The states for the gets of `id`, from the one at `first` on. `false`: the sender wants that get alone. */
  readonly answers?: {
    readonly id: number;
    readonly first: number;
    readonly states: readonly (KeyState<VersionMetadata & Partial<Pick<Version, 'value'>>> | false)[];
  };
}

export type RoundPart<Name extends keyof RoundMessage> = NonNullable<RoundMessage[Name]>;
