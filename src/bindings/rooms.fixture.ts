/** Rooms that open only when a test says so, for tests of edits that are made while a store opens. */
import { act } from 'react';
import { onTestFinished, vi } from 'vitest';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';

/** React renders only between two calls of `act`, so each check has its own call. */
export const until = (check: () => void) =>
  vi.waitFor(
    async () => {
      await act(() => new Promise((resolve) => setTimeout(resolve, 5)));
      check();
    },
    { interval: 1, timeout: 20_000 },
  );

let rooms = 0;

/** A room whose stores open only after `admit` is called. */
export function slowRoom() {
  let admit = (): void => undefined;
  const admitted = new Promise<void>((resolve) => {
    admit = resolve;
  });
  onTestFinished(() => admit());
  const room = `room ${++rooms}`;
  const newOptions = () => {
    const storage = new MemoryStorage();
    const open = storage.open.bind(storage);
    storage.open = (...given) => admitted.then(() => open(...given));
    return { room, signaling: 'ws://127.0.0.1:7420', ports: { transport: new MemoryHub().transport(), storage } };
  };
  return { admit, newOptions, options: newOptions() };
}

export type Room = ReturnType<typeof slowRoom>;
