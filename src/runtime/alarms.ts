/** The alarms of the driver and its host, by code. An alarm keeps the time at which it was first raised. */
import type { Alarm, AlarmCode } from '../core/monitoring/alarms.ts';
import type { Deadlines } from './deadlines.ts';

export class DriverAlarms {
  readonly #raised = new Map<AlarmCode, Alarm>();
  readonly #clock: Pick<Deadlines, 'now'>;
  readonly #onRaise: (alarm: Alarm) => void;

  constructor(clock: Pick<Deadlines, 'now'>, onRaise: (alarm: Alarm) => void) {
    this.#clock = clock;
    this.#onRaise = onRaise;
  }

  /** If the alarm is raised already, it goes on with this message. */
  raise(code: AlarmCode, message: string): void {
    const known = this.#raised.get(code);
    if (known?.message === message) return;
    const alarm = { code, message, since: known?.since ?? this.#clock.now() };
    this.#raised.set(code, alarm);
    this.#onRaise(alarm);
  }

  /** Raises each code that has a message, and clears the others. */
  update(messages: Readonly<Partial<Record<AlarmCode, string | undefined>>>): void {
    for (const [code, message] of Object.entries(messages) as [AlarmCode, string | undefined][]) {
      if (message === undefined) this.clear(code);
      else this.raise(code, message);
    }
  }

  clear(...codes: readonly AlarmCode[]): void {
    for (const code of codes) this.#raised.delete(code);
  }

  list(): readonly Alarm[] {
    return [...this.#raised.values()];
  }
}
