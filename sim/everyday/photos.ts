/** The photos of an everyday room: long values under keys of their own, which tabs put, read and hold beside their list. */
import type { ClientSession } from '../load/session.ts';
import type { World } from '../world/world.ts';
import type { PhotoUse } from './calendar.ts';

export const photoPrefix = 'photo/';

export class Photos {
  readonly #world: World;
  /** The keys of each photo. */
  readonly #photos: string[][] = [];

  constructor(world: World) {
    this.#world = world;
  }

  use(session: ClientSession, use: PhotoUse): void {
    if (use.kind === 'hold') this.#world.ask(session.host, { kind: 'hold', prefix: photoPrefix }, () => undefined);
    else if (use.kind === 'put') this.#put(session, use.chunks, use.chunkBytes);
    else for (const key of this.#photos.at(-1) ?? []) session.get(key, 0);
  }

  #put(session: ClientSession, chunks: number, chunkBytes: number): void {
    const keys = Array.from({ length: chunks }, (_, chunk) => `${photoPrefix}${this.#photos.length}/${chunk}`);
    this.#photos.push(keys);
    this.#world.note(`a photo of ${chunks} times ${chunkBytes} bytes is put`);
    for (const key of keys) session.put(key, (index) => String(index).padEnd(chunkBytes), {});
  }
}
