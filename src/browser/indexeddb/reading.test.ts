import { expect, test } from 'vitest';
import { readRecords, unreadable } from './reading.ts';

class LateRequest extends EventTarget {
  readyState = 'pending';
  error: DOMException | null = null;
  #result: unknown;

  get result(): unknown {
    if (this.readyState === 'pending') throw new DOMException('the request has not finished', 'InvalidStateError');
    return this.#result;
  }

  answer(record: unknown): void {
    this.readyState = 'done';
    if (record instanceof DOMException) this.error = record;
    else this.#result = record;
    this.dispatchEvent(new Event(this.error ? 'error' : 'success'));
  }
}

/** Answers after the transaction's `complete` event, as Chromium does for a large record. An exception stands for a lost file. */
function lateDatabase(records: Readonly<Record<string, unknown>>): IDBDatabase {
  function transaction() {
    const events = new EventTarget();
    const answers: (() => void)[] = [];
    function get(key: string): LateRequest {
      const request = new LateRequest();
      answers.push(() => request.answer(records[key]));
      return request;
    }
    function commit(): void {
      for (const step of [() => events.dispatchEvent(new Event('complete')), ...answers]) setTimeout(step);
    }
    return Object.assign(events, { objectStore: () => ({ get }), commit });
  }
  return { transaction } as unknown as IDBDatabase;
}

const read = (records: Readonly<Record<string, unknown>>): Promise<unknown[]> =>
  readRecords(
    lateDatabase(records),
    Object.keys(records).map((key) => ['values', key]),
  );

test('[STO-14] a record that arrives after the end of its transaction is not damaged', async () => {
  expect(await read({ photo: 'bytes', missing: undefined, note: 'text' })).toEqual(['bytes', undefined, 'text']);
});

test('[STO-14] a read that fails after the end of its transaction costs only its own record', async () => {
  const photo = new DOMException('the file is gone', 'NotReadableError');
  expect(await read({ photo, note: 'text' })).toEqual([unreadable, 'text']);
});
