/** Plays one run after the other, in a process whose globals are the virtual platform's. builds.ts bundles it with a build. */
import '../histories/platform/globals.ts';

import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { defaultOptions } from '../../src/core/config.ts';
import { clock } from '../histories/platform/clock.ts';
import { seedPlatform } from '../histories/platform/globals.ts';
import type { Fact, Run } from './outcome.ts';
import { Play } from './play.ts';
import { Room } from './room.ts';

// A ring with fewer partitions costs less to play. `openStore` does not take this setting.
Object.assign(defaultOptions, { partitions: 16 });

/** A run with more tasks counts as endless. */
const tasksMax = 2_000_000;

let errors = new Set<string>();
const failed = (error: unknown): void => void errors.add(error instanceof Error ? `${error}` : `${error}`.slice(0, 80));

async function play({ program, variant }: Run): Promise<Fact[]> {
  const scratch = mkdtempSync(join(import.meta.dirname, 'run-'));
  errors = new Set();
  seedPlatform(100 * program.seed + variant);
  const room = new Room(program, scratch);
  const playing = new Play(program, room);
  await clock.run(() => playing.run(), tasksMax).catch(failed);
  room.end();
  rmSync(scratch, { recursive: true });
  return [
    ...playing.facts,
    { aspect: 'state', name: 'uncaught errors', value: [...errors].toSorted().join('; ') || 'none' },
  ];
}

console.log = () => undefined;
console.warn = console.log;
console.error = failed;
process.on('uncaughtException', failed);
process.on('message', async (run: Run) => process.send?.(await play(run)));
