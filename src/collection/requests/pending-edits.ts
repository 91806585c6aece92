/** The edits of a collection that have not ended, as their callers wait for them. The invariant: each ends once, and then ends its call. */
import type { Receipt } from '../../api/api.ts';
import type { Call } from '../../store/requests/call.ts';
import type { Writes } from '../../store/requests/writes.ts';

/** Undefined if there was nothing to write. */
export type Outcome = Receipt | undefined;

export class PendingEdit {
  readonly id: string;
  readonly call: Call;
  readonly promise: Promise<Outcome>;
  resolve: (outcome: Outcome | Promise<Outcome>) => void = ignore;
  reject: (error: unknown) => void = ignore;
  /** Call it if the edit fails after it has shown. */
  forget: (() => void) | undefined;
  /** Runs when the edit has succeeded, and makes the caller's result. */
  finish: ((receipt: Receipt) => Outcome | Promise<Outcome>) | undefined;
  /** Whether another edit has made this one, and reports its failure. */
  isInner = false;
  /** The edits whose place this one has taken. They end as it does. */
  replaced: readonly Call[] | undefined;

  constructor(id: string, call: Call) {
    this.id = id;
    this.call = call;
    this.promise = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
  }
}

interface Events {
  /** The first edit has begun. The returned function is called when none is left. */
  busy(): () => void;
  ended(): void;
  failed(edit: PendingEdit, error: unknown): void;
}

export class PendingEdits {
  readonly #writes: Writes;
  readonly #events: Events;
  readonly #edits = new Map<Call, PendingEdit>();
  readonly #waits = new Set<{ readonly calls: Set<Call>; readonly isForShowing: boolean; resolve(): void }>();
  #idle = ignore;

  constructor(writes: Writes, events: Events) {
    this.#writes = writes;
    this.#events = events;
  }

  get size(): number {
    return this.#edits.size;
  }

  add(id: string, call: Call): PendingEdit {
    const edit = new PendingEdit(id, call);
    if (this.#edits.size === 0) this.#idle = this.#events.busy();
    this.#edits.set(call, edit);
    return edit;
  }

  succeed(call: Call, receipt: Outcome): void {
    const edit = this.#edits.get(call);
    for (const replaced of edit?.replaced ?? []) this.succeed(replaced, receipt);
    if (edit === undefined) return;
    this.#end(call);
    edit.resolve(receipt && edit.finish ? edit.finish(receipt) : receipt);
  }

  fail(call: Call, error: unknown): void {
    const edit = this.#edits.get(call);
    for (const replaced of edit?.replaced ?? []) this.fail(replaced, error);
    if (edit === undefined) return;
    edit.forget?.();
    this.#end(call);
    edit.reject(error);
    this.#events.failed(edit, error);
  }

  /** The edit no longer waits for a schema or for other nodes. */
  shown(call: Call): void {
    this.#pass(call, true);
  }

  /** Resolves when the edits made so far have ended; undefined if there are none. */
  whenEnded(): Promise<void> | undefined {
    return this.#waitFor([...this.#edits.keys()], false);
  }

  /** Resolves when the edits made so far show, or have ended; undefined if all do. */
  whenShown(): Promise<void> | undefined {
    return this.#waitFor(
      [...this.#edits.keys()].filter(({ stage }) => stage === 'called'),
      true,
    );
  }

  #waitFor(calls: readonly Call[], isForShowing: boolean): Promise<void> | undefined {
    if (calls.length === 0) return undefined;
    return new Promise((resolve) => this.#waits.add({ calls: new Set(calls), isForShowing, resolve }));
  }

  #end(call: Call): void {
    this.#edits.delete(call);
    if (this.#edits.size === 0) this.#idle();
    this.#writes.end(call);
    this.#pass(call, false);
    this.#events.ended();
  }

  #pass(call: Call, hasOnlyShown: boolean): void {
    for (const wait of this.#waits) {
      if (wait.isForShowing || !hasOnlyShown) wait.calls.delete(call);
      if (wait.calls.size === 0 && this.#waits.delete(wait)) wait.resolve();
    }
  }
}

function ignore(): void {}
