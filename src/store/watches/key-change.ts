/** The state of a key as a prefix watch yields it. Its context is made when it is first read: a list edits few of the items that it shows. */

import type { Codec } from '../../api/api.ts';
import type { KeyChange } from '../../api/prefix-changes.ts';
import type { Context } from '../../api/request-options.ts';
import type { KeyContext, KeyState, Version } from '../../core/dynamo/version/state.ts';
import { dotName } from '../../core/ids.ts';
import type { Cipher } from '../../room/sealed/sealing.ts';
import { encodeToken } from '../../wire/token.ts';
import { decodedValue, decodeErrorOf } from '../requests/answers.ts';
import type { Repeats } from '../requests/repeats.ts';

export interface Decoding<T> {
  readonly codec: Codec<T>;
  readonly cipher: Cipher;
  readonly repeats: Pick<Repeats, 'shown'>;
}

/** `checked`: for a state that may be damaged. */
export function changeOf<T>(
  key: string,
  state: KeyState<Version>,
  { codec, cipher, repeats }: Decoding<T>,
  checked?: (state: KeyState<Version>) => KeyContext,
): KeyChange<T> {
  let context: Context | undefined;
  const change: KeyChange<T> = {
    values: [],
    dots: [],
    get context() {
      context ??= encodeToken(key, checked?.(state) ?? state);
      return context;
    },
    set context(other) {
      context = other;
    },
  };
  const causes: unknown[] = [];
  for (const version of repeats.shown(key, state.live)) {
    try {
      change.values.push(decodedValue(key, version.value, codec, cipher));
      change.dots.push(dotName(version.dot));
    } catch (cause) {
      causes.push(cause);
    }
  }
  if (causes.length > 0) change.error = decodeErrorOf(key, change.context, change.values, causes);
  return change;
}
