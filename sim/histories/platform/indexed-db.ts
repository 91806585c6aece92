/**
 * The IndexedDB of one browser profile: fake-indexeddb, which here also knows tabs and time. The end of a tab aborts its transactions,
 * and a frozen tab keeps them open, unless it has called `commit`.
 */
import { serialize } from 'node:v8';
import * as fake from 'fake-indexeddb';
import { clock } from './clock.ts';
import { callingProgram, outsidePrograms, type Program, runningProgram } from './program.ts';

/** With the private members of fake-indexeddb that this file needs. `_start` runs the next request, or commits. */
interface Transaction extends IDBTransaction {
  _state: string;
  _started: boolean;
  _start(): void;
}

interface Database {
  readonly rawObjectStores: Map<string, { readonly records: { values(): Iterable<unknown> } }>;
}

type Listener = (event: Event) => void;

for (const [name, value] of Object.entries(fake)) if (name.startsWith('IDB')) Reflect.set(globalThis, name, value);

/** A frozen tab gets `upgradeneeded` after fake-indexeddb has dispatched it. In a browser, the transaction is active during the listener. */
function deliver(event: Event, listener: Listener): void {
  const upgrade: Transaction | undefined =
    event.type === 'upgradeneeded' ? Object(event.target).transaction : undefined;
  if (upgrade?._state === 'inactive') upgrade._state = 'active';
  listener(event);
}

// Each listener runs as a step of the tab that has added it.
const target: EventTarget = Object.getPrototypeOf(fake.IDBRequest.prototype);
const { addEventListener, removeEventListener } = target;
const steps = new WeakMap<Listener, Listener>();
Object.assign(target, {
  addEventListener(type: string, listener: Listener, options?: AddEventListenerOptions) {
    const program = runningProgram();
    if (program && !steps.has(listener)) steps.set(listener, (event) => program.step(() => deliver(event, listener)));
    addEventListener.call(this, type, steps.get(listener) ?? listener, options);
  },
  removeEventListener(type: string, listener: Listener, options?: EventListenerOptions) {
    removeEventListener.call(this, type, steps.get(listener) ?? listener, options);
  },
});

interface Connection {
  readonly program: Program;
  readonly writeMs: number;
  readonly transactions: Set<Transaction>;
}

const connections = new WeakMap<IDBDatabase, Connection>();

const { transaction: begin } = fake.IDBDatabase.prototype;
fake.IDBDatabase.prototype.transaction = function (...given: Parameters<typeof begin>) {
  const transaction = outsidePrograms(() => begin.apply(this, given)) as Transaction;
  connections.get(this)?.transactions.add(transaction);
  // fake-indexeddb keeps all finished transactions, and scans them for each new one.
  const database: { transactions: Transaction[] } = Object(this)._rawDatabase;
  database.transactions = database.transactions.filter(({ _state }) => _state !== 'finished');
  return transaction;
};

const transactions = fake.IDBTransaction.prototype as Transaction;
const { _start: advance } = transactions;
transactions._start = function () {
  const connection = connections.get(this.db);
  const isFirst = !this._started;
  const again = (): void => outsidePrograms(() => this._start());
  this._started = true;
  if (isFirst && this.mode === 'readwrite') return clock.after(connection?.writeMs ?? 0, again);
  if (connection?.program.state === 'frozen' && this._state !== 'committing') return connection.program.step(again);
  advance.call(this);
  if (this._state === 'finished') connection?.transactions.delete(this);
};

export class Disk extends fake.IDBFactory {
  declare readonly _databases: Map<string, Database>;
  readonly #writeMs: number;

  constructor(writeMs: number) {
    super();
    this.#writeMs = writeMs;
  }

  /** The size of all records. */
  get bytes(): number {
    // The reserve for a full disk has only noise, and belongs to no room.
    const databases = [...this._databases].flatMap(([name, database]) => (name === 'tabring/reserve' ? [] : database));
    const stores = databases.flatMap(({ rawObjectStores }) => [...rawObjectStores.values()]);
    return serialize(stores.map(({ records }) => [...records.values()])).length;
  }

  override open(name: string, version?: number): IDBOpenDBRequest {
    const program = callingProgram();
    const request = super.open(name, version);
    const adopt = (): void => {
      const { result: database, transaction: upgrade } = request;
      if (connections.has(database)) return;
      const transactions = new Set(upgrade ? [upgrade as Transaction] : []);
      connections.set(database, { program, writeMs: this.#writeMs, transactions });
      program.atEnd(() => {
        for (const each of transactions) if (!['committing', 'finished'].includes(each._state)) each.abort();
        database.close();
      });
    };
    for (const type of ['upgradeneeded', 'success']) addEventListener.call(request, type, adopt);
    return request;
  }
}
