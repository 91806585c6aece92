/**
 * The wall time at which each alarm began. A node's clock stands still while the machine sleeps, so its distance to the wall
 * clock changes. It is taken once for each alarm, when that is first seen. The invariant: the time of a lasting alarm does not change.
 */
import type { Alarm } from '../../core/monitoring/alarms.ts';

export class AlarmTimes {
  /** Wall time at which the node's clock stood at 0, by the present distance of the two clocks. */
  readonly #offset: () => number;
  #began = new Map<string, number>();

  constructor(offset: () => number) {
    this.#offset = offset;
  }

  /** The alarms that are raised now, in wall time. All others are forgotten. */
  onWall(alarms: readonly Alarm[]): Alarm[] {
    const began = new Map<string, number>();
    const shown = alarms.map((alarm) => {
      const name = `${alarm.since} ${alarm.code}`;
      const since = this.#began.get(name) ?? this.#offset() + alarm.since;
      began.set(name, since);
      return { ...alarm, since };
    });
    this.#began = began;
    return shown;
  }
}
