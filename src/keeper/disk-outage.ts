/** A sleeping room's database that refuses every write. Finds out without the room's node when that ends ([RETRY-6]). */
import { retryDelay } from '../core/basics/retry-policy.ts';
import type { RoomDisk } from './room-disk.ts';

/** Writes a row, and changes no data. */
const probeSql = "replace into meta select * from meta where name = 'epoch'";

export class DiskOutage {
  /** As the room's last node has reported it. */
  readonly problem: string;
  readonly #disk: RoomDisk;
  #probes = 0;
  /** By `performance.now()`. */
  #nextProbeAt = 0;

  constructor(disk: RoomDisk, problem: string) {
    this.#disk = disk;
    this.problem = problem;
  }

  /** Tries a write if one is due, and returns whether it was committed. The room must be closed. */
  probe(): boolean {
    if (performance.now() < this.#nextProbeAt) return false;
    this.#nextProbeAt = performance.now() + retryDelay(this.#probes++);
    try {
      this.#disk.change(true, (sqlite) => sqlite.exec(probeSql));
      return true;
    } catch {
      return false;
    }
  }
}
