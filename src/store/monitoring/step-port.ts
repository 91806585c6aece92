/** Lets the inspector follow the node's steps, from which it records the histories of keys. Without a reader, it does nothing. */

import type { Codec } from '../../api/api.ts';
import { type KeyState, nothing } from '../../core/dynamo/version/state.ts';
import type { Dot } from '../../core/ids.ts';
import type { RingNode } from '../../core/node.ts';
import type { Names } from '../../room/sealed/names.ts';
import type { Cipher } from '../../room/sealed/sealing.ts';
import type { Driver } from '../../runtime/driver.ts';
import type { StoreHost } from '../../runtime/host.ts';
import type { StepReader } from '../../runtime/traces.ts';
import { decodedValue } from '../requests/answers.ts';

export interface StepPort {
  /** Calls the reader until the returned function is called. */
  read(reader: StepReader): () => void;
  /** Steps have stored names. The other functions take the application's name, which this returns if there is one. */
  keyOf(stored: string): string | undefined;
  /** The state of the key at this node. */
  state(key: string): KeyState;
  /** Reads stored values. Called during a step, it gets ahead of that step's write. */
  values(key: string, dots: readonly Dot[]): Promise<readonly (Uint8Array | undefined)[]>;
  /** Whether the stored value is this ASCII text, whatever the codec. */
  isText(key: string, stored: Uint8Array, text: string): boolean;
  /** The value as the application sees it, or its bytes if the codec refuses them. Throws if it cannot be decrypted. */
  decode(key: string, stored: Uint8Array): unknown;
}

interface Parts {
  readonly driver: Driver;
  readonly host: StoreHost;
  readonly cipher: Cipher;
  readonly names: Names;
  readonly startedNode: RingNode | undefined;
}

export function createStepPort(parts: Parts, codec: Codec<unknown>): StepPort {
  const { driver, host, cipher, names } = parts;
  return {
    read(reader) {
      driver.traces.stepReaders.add(reader);
      return () => void driver.traces.stepReaders.delete(reader);
    },
    keyOf: (stored) => names.plain(stored),
    state: (key) => parts.startedNode?.state(names.stored(key)) ?? nothing,
    values: async (key, dots) =>
      (await host.ports.storage.read({ id: 0, key: names.stored(key), dots, withEntry: false })).values,
    isText(key, stored, text) {
      try {
        const isAsLong = stored.length === text.length + cipher.overhead;
        return isAsLong && new TextDecoder().decode(cipher.open(key, stored)) === text;
      } catch {
        return false;
      }
    },
    decode(key, stored) {
      try {
        return decodedValue(key, stored, codec, cipher);
      } catch {
        return cipher.open(key, stored);
      }
    },
  };
}
