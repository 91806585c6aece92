/** Counts the platform's work for requests, in the pages. Unlike times, these counts hardly depend on the machine. */
import type { Page } from '@playwright/test';

export interface Costs {
  /** Messages of nodes, and the frames that carry them over data channels. */
  readonly messages: number;
  readonly frames: number;
  readonly bytes: number;
  /** Transactions that write to IndexedDB. */
  readonly commits: number;
}

declare global {
  /** The global that `countCosts` makes in each page. */
  var costs: { -readonly [Name in keyof Costs]: number };
}

/** Runs in each page before its own code. */
export function countCosts(): void {
  globalThis.costs = { messages: 0, frames: 0, bytes: 0, commits: 0 };
  RTCDataChannel.prototype.send = new Proxy(RTCDataChannel.prototype.send, {
    apply(send, channel, [frame]: [Uint8Array]) {
      costs.frames += 1;
      costs.bytes += frame.byteLength;
      // src/wire/frames.ts has the format: a record has a header of four bytes, and the flag 4 if it begins a message.
      for (let at = 0; at < frame.length; at += 4 + 256 * (frame[at + 2] ?? 0) + (frame[at + 3] ?? 0))
        if ((frame[at] ?? 0) & 4) costs.messages += 1;
      Reflect.apply(send, channel, [frame]);
    },
  });
  IDBDatabase.prototype.transaction = new Proxy(IDBDatabase.prototype.transaction, {
    apply(transaction, database, parameters) {
      if (parameters[1] === 'readwrite') costs.commits += 1;
      return Reflect.apply(transaction, database, parameters);
    },
  });
}

/** Starts to count. The returned function gives the costs of all pages since then, divided by the number of requests. */
export async function meter(pages: readonly Page[]): Promise<(requests: number) => Promise<Costs>> {
  const read = () => Promise.all(pages.map((page) => page.evaluate((): Costs => costs)));
  const before = await read();
  return async (requests) => {
    const after = await read();
    const sum = (all: readonly Costs[], name: keyof Costs) => all.reduce((total, each) => total + each[name], 0);
    const each = (name: keyof Costs): number => (sum(after, name) - sum(before, name)) / requests;
    return { messages: each('messages'), frames: each('frames'), bytes: each('bytes'), commits: each('commits') };
  };
}
