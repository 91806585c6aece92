/** Many large values at once, over links with a limited speed and limited buffers ([NET-1], [VER-4]). */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Store, Versions } from '../../../src/api/api.ts';
import { raw } from '../../../src/api/codec.ts';
import type { TransportPort } from '../../../src/api/ports.ts';
import { openStore } from '../../../src/store/open-store.ts';
import { nobody, optionsOn, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';
import { FrameReader, FrameWriter } from '../../../src/wire/frames.ts';

const tickMs = 5;
const againMs = 3000;

/** Links as in a browser: they carry frames at a limited speed, and break for a moment if a lane overflows. */
class NarrowLinks {
  readonly #hub: MemoryHub;
  readonly #bytesPerMs: number;
  isNarrow = false;
  overflows = 0;

  constructor(hub: MemoryHub, bytesPerMs: number) {
    this.#hub = hub;
    this.#bytesPerMs = bytesPerMs;
  }

  transport(): TransportPort {
    const port = this.#hub.transport();
    const send = port.send.bind(port);
    const writers = new Map<string, FrameWriter | 'closed'>();
    port.send = (peer, message, lane) => {
      if (!this.isNarrow) return send(peer, message, lane);
      const writer = writers.get(peer) ?? this.#drained((bytes) => send(peer, bytes, 'control'));
      if (writer === 'closed') return;
      writers.set(peer, writer);
      if (writer.push(message.slice(), lane)) return;
      this.overflows++;
      writers.set(peer, 'closed');
      setTimeout(() => writers.delete(peer), againMs);
    };
    return port;
  }

  /** A writer whose messages arrive whole, at the speed of the link. */
  #drained(receive: (message: Uint8Array) => void): FrameWriter {
    const [writer, reader] = [new FrameWriter(), new FrameReader()];
    let room = 0;
    const drain = (): void => {
      for (room = Math.min(room, 0) + tickMs * this.#bytesPerMs; room > 0;) {
        const frame = writer.next();
        if (frame === undefined) break;
        room -= frame.length;
        const received = reader.accept(frame, 0);
        if (Array.isArray(received)) for (const { bytes } of received) receive(bytes);
      }
      timer = setTimeout(drain, tickMs);
    };
    let timer = setTimeout(drain, tickMs);
    onTestFinished(() => clearTimeout(timer));
    return writer;
  }
}

/** Four tabs, and this many values of which the last tab keeps none. */
async function album(count: number, size: number, bytesPerMs: number) {
  const hub = new MemoryHub();
  const links = new NarrowLinks(hub, bytesPerMs);
  const opened: Store<Uint8Array>[] = [];
  while (opened.length < 4) {
    const { ports, ...options } = optionsOn(hub);
    const given = { ...options, join: 'now', codec: raw, ports: { ...ports, transport: links.transport() } } as const;
    const store = await within(openStore(given));
    onTestFinished(() => store.close());
    opened.push(store);
  }
  await until(() => new Set(opened.map((store) => store.view().ring.hash)).size === 1);
  const [writer = nobody(), , , reader = nobody()] = opened;
  const isKept = (key: string): boolean =>
    writer.explain(key).walk.some(({ node, role }) => role === 'primary' && node === reader.view().self.id);
  const names = Array.from({ length: 10 * count }, (_, at) => `photo ${at}`);
  const keys = names.filter((key) => !isKept(key)).slice(0, count);
  for (const key of keys) await within(writer.put(key, new Uint8Array(size), { w: 3 }));
  links.isNarrow = true;
  return { links, reader, keys };
}

/** Reads all keys, and counts the answers of each kind. */
async function read(reader: Store<Uint8Array>, keys: readonly string[]): Promise<Record<string, number>> {
  const counts: Record<string, number> = {};
  const count = ({ found, quorum }: Versions<Uint8Array>): void => {
    const answer = `${found}, ${quorum}`;
    counts[answer] = (counts[answer] ?? 0) + 1;
  };
  for await (const outcome of reader.getMany(keys)) {
    if (outcome.status === 'rejected') throw outcome.reason;
    count(outcome.value);
  }
  return counts;
}

test('[VER-4] [NET-1] 100 values of 1 MB are read at once, and no link breaks', async () => {
  const { links, reader, keys } = await album(100, 1_000_000, 50_000);
  expect(await within(read(reader, keys))).toEqual({ 'value, met': 100 });
  expect(links.overflows).toBe(0);
});

test('[VER-4] [REQ-1] 200 values of 100 kB are read over links of 1 MB a second', async () => {
  const { reader, keys } = await album(200, 100_000, 1000);
  expect(await within(read(reader, keys))).toEqual({ 'value, met': 200 });
});

test('[VER-4] [WATCH-1] 40 watchers are shown values of 1 MB, and no link breaks', async () => {
  const { links, reader, keys } = await album(40, 1_000_000, 50_000);
  const shown = new Set<string>();
  const watch = async (key: string): Promise<void> => {
    for await (const { found } of reader.watch(key)) if (found === 'value') shown.add(key);
  };
  for (const key of keys) void watch(key);
  await until(() => shown.size === 40);
  expect(links.overflows).toBe(0);
});

test('getMany asks for as many long values as fit in 16 MiB, until some are taken', async () => {
  const store = await within(openStore<Uint8Array>({ ...optionsOn(new MemoryHub()), codec: raw }));
  onTestFinished(() => store.close());
  const decode = vi.spyOn(raw, 'decode');
  onTestFinished(() => decode.mockRestore());
  const keys = Array.from({ length: 40 }, (_, at) => `photo ${at}`);
  for (const key of keys) await within(store.put(key, new Uint8Array(1_048_576)));
  const outcomes = store.getMany(keys)[Symbol.asyncIterator]();
  await within(outcomes.next());
  await vi.advanceTimersByTimeAsync(1000);
  expect(decode).toHaveBeenCalledTimes(16);
  for (const _ of keys.slice(1)) expect((await within(outcomes.next())).value).toMatchObject({ status: 'fulfilled' });
  expect(await outcomes.next()).toEqual({ done: true, value: undefined });
});
