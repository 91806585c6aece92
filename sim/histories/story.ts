import type { World } from './world.ts';

/** A scripted history. */
export interface Story {
  readonly hasKeeper: boolean;
  play(world: World): Promise<void>;
}

export const kept = (play: Story['play']): Story => ({ hasKeeper: true, play });
export const unkept = (play: Story['play']): Story => ({ hasKeeper: false, play });
