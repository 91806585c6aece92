/** The storage's contract over the IndexedDB of the browser that loads this script, with ./vitest.ts in place of Vitest. */
import { deleteDB } from 'idb';
import { changeRecords, recordOf } from '../../../src/browser/indexeddb/namespaces.ts';
import { IdbStorage } from '../../../src/browser/indexeddb/storage.ts';
import { storageContract } from '../../../src/testing/storage.contract.ts';
import { expect, run, test, titles } from './vitest.ts';

const connections = new Set<IDBDatabase>();
let isFull = false;
let names = 0;

const { open } = IDBFactory.prototype;
IDBFactory.prototype.open = function (...given) {
  const request = open.apply(this, given);
  request.addEventListener('success', () => connections.add(request.result));
  return request;
};

// On a full disk, a request amid the transaction really fails, and the later ones succeed. Only its error is made up.
const { add } = IDBObjectStore.prototype;
IDBObjectStore.prototype.add = function (...given) {
  const request = add.apply(this, given);
  if (!isFull || this.name !== 'entries') return request;
  return Object.defineProperty(add.apply(this, given), 'error', { value: new DOMException('', 'QuotaExceededError') });
};

storageContract('IndexedDB', () => {
  const name = `contract ${++names}`;
  return {
    storage: () => new IdbStorage(name),
    fill() {
      isFull = true;
    },
    free() {
      isFull = false;
    },
    lose() {
      for (const connection of [...connections].filter((each) => each.name === name)) {
        connections.delete(connection);
        connection.close();
        connection.dispatchEvent(new Event('close'));
      }
    },
    wipe: () => deleteDB(name),
  };
});

test('concurrent changes of shared records all count', async () => {
  const changes = ['a', 'b', 'c', 'd'];
  const append = (text: string, prefixes: string[]) =>
    changeRecords(prefixes, ({ former }) => ({ former: [...former, text] }));
  await Promise.all(changes.map((text) => append(text, ['shared', `only ${text}`])));
  expect((await recordOf('shared'))?.former.toSorted()).toEqual(changes);
  for (const text of changes) expect((await recordOf(`only ${text}`))?.former).toEqual([text]);
});

Object.assign(globalThis, { contract: { run, titles } });
