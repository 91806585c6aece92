/**
 * The calls of one writer for one key take turns, since each is checked against the result of those before it. An edit's turn ends when
 * it shows, and a plain call's when it ends. The invariant: a value never waits behind a change that asks other nodes.
 */
import { ByWriterAndKey, type Call } from './call.ts';

interface Turn {
  readonly call: Call;
  /** Runs again if a value has passed the call. */
  readonly start: () => void;
  /** The earlier changes that this value has passed. */
  passed?: Turn[];
}

interface Queue {
  current: Turn | undefined;
  behind: Turn[];
  /** Whether the current call waits for other nodes. */
  isAsking: boolean;
  isStarting: boolean;
}

export class Turns {
  readonly #queues = new ByWriterAndKey<Queue>();

  /** Calls `start` when the earlier calls have had their turns. */
  add(call: Call, start: () => void): void {
    const queue =
      this.#queues.get(call) ??
      this.#queues.set(call, { current: undefined, behind: [], isAsking: false, isStarting: false });
    if (queue.current === undefined && queue.behind.length === 0) {
      queue.current = { call, start };
      return start();
    }
    queue.behind.push({ call, start });
    if (call.kind === 'value' && queue.isAsking && queue.current) this.ask(queue.current.call);
  }

  /**
   * A change lacks its item. Returns the calls that wait while it asks other nodes, or none if it must not ask because a value is behind it.
   * If that value has `initial`, the change starts again at once, and uses it. Otherwise the value passes, and the change starts again after it.
   */
  ask(call: Call): readonly Call[] {
    const queue = this.#queues.get(call);
    if (queue?.current?.call !== call) return [];
    const { current, behind } = queue;
    const value = behind.find((turn) => turn.call.kind === 'value');
    queue.isAsking = value === undefined;
    if (value === undefined) return [call, ...behind.map((turn) => turn.call)];
    if (value.call.initial && behind.find((turn) => turn.call.kind !== 'change') === value) {
      call.initial = value.call.initial;
      current.start();
    } else {
      value.passed ??= [];
      value.passed.push(current);
      this.end(call);
    }
    return [];
  }

  /** Whether this call, or the one before it, waits for other nodes. */
  isAsking(call: Call): boolean {
    return this.#queues.get(call)?.isAsking ?? false;
  }

  /** The other nodes have answered. Returns false if the change no longer waits for that. */
  answered(call: Call): boolean {
    const queue = this.#queues.get(call);
    if (queue?.current?.call !== call || !queue.isAsking) return false;
    queue.isAsking = false;
    return true;
  }

  /** The value that has its turn replaces the changes that it has passed. Returns them: they get no further turn. */
  replace(value: Call): readonly Call[] {
    const turn = this.#queues.get(value)?.current;
    return turn?.call === value && turn.passed ? turn.passed.splice(0).map(({ call }) => call) : [];
  }

  /** Ends the call's turn, if it has it. A call that has ended before its turn gets none. */
  end(call: Call): void {
    const queue = this.#queues.get(call);
    if (queue?.current?.call !== call) return;
    const { passed } = queue.current;
    if (passed) queue.behind = [...passed, ...queue.behind];
    queue.current = undefined;
    queue.isAsking = false;
    // Most turns end within `start`. A loop keeps the stack flat.
    if (queue.isStarting) return;
    queue.isStarting = true;
    while (queue.current === undefined && queue.behind.length > 0) startNext(queue);
    queue.isStarting = false;
    if (queue.current === undefined) this.#queues.delete(call);
  }
}

function startNext(queue: Queue): void {
  const turn = queue.behind.shift();
  if (turn === undefined || turn.call.stage === 'ended') return;
  queue.current = turn;
  turn.start();
}
