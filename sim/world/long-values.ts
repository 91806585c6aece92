/** The long values that a message carries, for checkers and scenarios that count them. */
import type { Message, Told } from '../../src/core/message.ts';

const LONG_BYTES = 4096;

/** The answers to gets name no key. */
export type LongValue = Told & { readonly key: string | undefined };

function statesOf(message: Message): readonly object[] {
  if (message.type !== 'round') return 'states' in message ? message.states : [message];
  return [...(message.puts?.states ?? []), ...(message.answers?.states.filter((state) => state !== false) ?? [])];
}

export function longValuesIn(message: Message): LongValue[] {
  if (message.type === 'relay') return longValuesIn(message.message);
  return statesOf(message).flatMap(({ key, live = [] }: { key?: string; live?: readonly Told[] }) =>
    live.flatMap((version) => (version.value && version.size >= LONG_BYTES ? [{ ...version, key }] : [])),
  );
}
