/** Plays histories over a product with a bug, until the check fails that must find it. Without the bug, it must not fail in that seed. */
import { resolve } from 'node:path';
import { Runner } from '../histories/runner.ts';
import { anchored, corePath, coreSources, plant } from './anchor.ts';
import type { HuntResult } from './hunt.ts';
import type { InHistories, Mutant } from './mutant.ts';

export async function huntInHistories(
  mutant: Mutant,
  { check, story, rescues, everyday }: InHistories,
  most: number,
): Promise<HuntResult> {
  const change = anchored(mutant, coreSources());
  const broken = await Runner.start((text, path) =>
    path === resolve(corePath, change.file) ? plant(change, text) : text,
  );
  const sound = await Runner.start();
  const fails = async (runner: Runner, seed: number): Promise<boolean> =>
    (await runner.play({ seed, story, rescues, everyday, endsAt: check })).violations.some(
      (violation) => violation.check === check,
    );
  const seeds = [...new Set([mutant.seed ?? 1, ...Array.from({ length: story ? 1 : most }, (_, at) => at + 1)])];
  try {
    for (const [at, seed] of seeds.entries())
      if ((await fails(broken, seed)) && !(await fails(sound, seed)))
        return { killed: true, seeds: at + 1, seed, by: check };
    return { killed: false, seeds: seeds.length, by: '' };
  } finally {
    await Promise.all([broken.close(), sound.close()]);
  }
}
