/**
 * Sends the state of a key in one `store` message or in several. Each message
 * is a state of its own, so that they may come in any order ([VER-4]).
 * Scenarios: sim/scenarios/large-values.test.ts.
 */
import type { Environment } from '../environment.ts';
import { type Dot, type NodeId, sameDot } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import { type KeyState, partOf, type VersionMetadata } from '../version/state.ts';
import { partsOf } from './replica.ts';
import type { ValueReader } from './value-reader.ts';

export class StateSender {
  readonly #env: Pick<Environment, 'out' | 'limits'>;
  readonly #values: ValueReader;

  constructor(env: Pick<Environment, 'out' | 'limits'>, values: ValueReader) {
    this.#env = env;
    this.#values = values;
  }

  /**
   * `known`: versions that the receiver has. Each message has an id of its own: if one is answered twice, no other one is taken
   * for stored. `onValueMissing` is called if a message leaves without a value, since that could not be read.
   */
  send(
    key: string,
    state: KeyState,
    to: NodeId,
    { nextId, ...about }: Pick<MessageOf<'store'>, 'reason' | 'strict'> & { readonly nextId: () => number },
    known: readonly Dot[] = [],
    onValueMissing?: () => void,
  ): void {
    const isNews = ({ dot }: VersionMetadata): boolean => !known.some((other) => sameDot(other, dot));
    for (const part of partsOf(state.live.filter(isNews), this.#env.limits.partBytes)) {
      const id = nextId();
      this.#values.read(key, part, (versions) => {
        if (versions.length < part.length) onValueMissing?.();
        const message = { type: 'store', key, id, hintFor: [], ...about, ...partOf(state, versions) } as const;
        this.#env.out.send(to, message);
      });
    }
  }
}
