/** A page script with which a test breaks the databases of its page, below the store. */

declare global {
  var disks: {
    /** Ends every open database, like a browser that has lost its files. */
    close(): void;
    /** From now on, every write transaction fails at its commit, or none does. */
    refuse(refuses: boolean): void;
    /** Keeps each open database busy with one transaction, so that all others wait; or ends that. */
    stall(stalls: boolean): void;
    /** Changes a byte in every second record of rows, and removes every second long value. Returns how many. */
    rot(): Promise<number>;
    /** Write transactions that were made to fail. */
    failed: number;
  };
}

export function breakableDisks(): void {
  const open = new Set<IDBDatabase>();
  let refusing = false;
  let stalling = false;
  const { open: nativeOpen } = IDBFactory.prototype;
  IDBFactory.prototype.open = function (name, version) {
    const request = nativeOpen.call(this, name, version);
    request.addEventListener('success', () => {
      // The store closes the database of the profile as soon as it has read it.
      if (request.result.objectStoreNames.contains('values')) open.add(request.result);
    });
    return request;
  };
  // A disk that refuses a node's writes still opens.
  const openings = new WeakSet<IDBTransaction>();
  const { put } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.put = function (value, key) {
    if (this.name === 'notes' && key === 'storeId') openings.add(this.transaction);
    return put.call(this, value, key);
  };
  const { commit } = IDBTransaction.prototype;
  IDBTransaction.prototype.commit = function () {
    const isWrite = this.mode === 'readwrite' && this.db.objectStoreNames.contains('notes') && !openings.has(this);
    if (!refusing || !isWrite) return commit.call(this);
    disks.failed++;
    this.abort();
  };

  const done = (transaction: IDBTransaction): Promise<void> =>
    new Promise((resolve, reject) => {
      transaction.addEventListener('complete', () => resolve());
      transaction.addEventListener('abort', () => reject(transaction.error));
    });
  globalThis.disks = {
    failed: 0,
    close() {
      for (const database of open) database.close();
      open.clear();
    },
    refuse(refuses) {
      refusing = refuses;
    },
    stall(stalls) {
      stalling = stalls;
      const keepBusy = (store: IDBObjectStore): void => {
        if (stalling) store.count().addEventListener('success', () => keepBusy(store));
      };
      for (const database of open) {
        try {
          keepBusy(database.transaction([...database.objectStoreNames], 'readwrite').objectStore('notes'));
        } catch {
          // The store has closed this connection.
        }
      }
    },
    async rot() {
      let taken = 0;
      for (const database of open) {
        const transaction = database.transaction(['entries', 'values'], 'readwrite');
        const forEverySecond = (store: string, damage: (record: IDBCursorWithValue) => void): void => {
          const cursor = transaction.objectStore(store).openCursor();
          cursor.addEventListener('success', () => {
            if (cursor.result === null) return;
            damage(cursor.result);
            taken++;
            cursor.result.advance(2);
          });
        };
        forEverySecond('values', (record) => record.delete());
        forEverySecond('entries', (record) => {
          const bytes: Uint8Array = record.value;
          record.update(bytes.map((byte, at) => (at === bytes.length >> 1 ? ~byte : byte)));
        });
        await done(transaction);
      }
      return taken;
    },
  };
}
