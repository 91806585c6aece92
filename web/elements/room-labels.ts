/** The names under which the menu shows rooms. */
import type { PageRoom } from '../../src/index.ts';

/** They read the same in English and in German. Changing the list renames every unnamed room. */
const nouns =
  'Avocado Bison Dingo Emu Flamingo Gazelle Gecko Giraffe Hamster Jaguar Kiwi Koala Leopard Mango Olive Otter Panda Papaya Pony Puma Tango Tiger Yak Zebra'.split(
    ' ',
  );

/** The name of a room that has got none, such as "Panda 42". It comes from the link's checksum, so members share it without a write. */
export function nicknameOf(link: string): string {
  const [, room = '', checksum] = /#\/r\/([^?]*)(?:\?check=(\w+))?/.exec(link) ?? [];
  if (checksum === undefined) return decodeURIComponent(room);
  const number = Number.parseInt(checksum, 16);
  return `${nouns[number % nouns.length]} ${10 + (Math.floor(number / nouns.length) % 90)}`;
}

type Named = Pick<PageRoom, 'name' | 'link'>;

/** Rooms with the same name also show their nicknames. */
export function labelOf({ name, link }: Named, all: readonly Named[]): string {
  if (!name) return nicknameOf(link);
  return all.some((other) => other.name === name && other.link !== link) ? `${name} (${nicknameOf(link)})` : name;
}
