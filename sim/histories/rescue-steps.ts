/** The steps of which rescues are made. */
import { actions, fork, oneOf, playOne, type Scene, someSteps } from './events.ts';
import type { Page } from './page.ts';
import { sleep, until, within } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import type { Tab } from './platform/tab.ts';
import type { Users } from './users.ts';

export interface Cast {
  readonly users: Users;
  /** Plays ordinary visits, and lets a day pass. */
  occasion(scene: Scene): Promise<void>;
}

export type Rescue = Scene & Cast;

/** In ms. How long a user waits for a call or a state, if nothing is cut off. */
export const waitMs = 60_000;

export const anyDevice = ({ world, random }: Scene): Device => random.pick(world.devices) ?? world.addDevice();

export function openNewest({ world, users }: Rescue, device: Device): Promise<Page> {
  users.invite(device);
  return world.open(device);
}

/** Some of the other devices open the invitation that they have, and do something. They stay until the day ends. */
export async function bystanders(scene: Scene, busy: readonly Device[], share = 0.35): Promise<void> {
  const { world, random } = scene;
  const attend = async (own: Scene, device: Device): Promise<void> => {
    const page = await world.open(device);
    sleep(own.random.int(0, 5000))
      .then(() => (page.isOpen ? playOne(actions, { ...own, page }, page.tab.name) : undefined))
      .catch(world.log.failed);
  };
  const present = world.devices.filter((device) => random.chance(share) && !busy.includes(device));
  await Promise.all(present.map((device) => attend(fork(scene), device)));
}

/** Runs the work. Every other time, a step of the tab or of the server cuts it off. Resolves with undefined if it has not ended. */
export async function perhapsCutOff<T>(
  scene: Scene,
  tab: Tab,
  work: () => Promise<T>,
  steps = 120,
): Promise<T | undefined> {
  const { world, random } = fork(scene);
  const { server, log } = world;
  if (random.chance(0.5)) return within(waitMs, work());
  const [what, cut] = oneOf<[string, () => unknown]>(
    random,
    ['the tab is killed', () => tab.kill()],
    ['the server is killed', () => server.program?.kill()],
    ['the connection goes silent', () => Object.assign(tab.device.connection, { state: 'silent' })],
  );
  const interrupt = (): void => {
    if (tab.state === 'ended') return;
    log.note(`-- ${tab.name} is cut off: ${what}`);
    log.count(`cut off: ${what}`);
    cut();
  };
  if (random.chance(0.6)) tab.afterSteps(random.int(1, steps), interrupt);
  else server.program?.afterSteps(someSteps(random, steps / 2), interrupt);
  return within(oneOf(random, 5000, 15_000), work());
}

/** The user gives the page a moment to compare with the others. */
export const caughtUp = (page: Page): Promise<boolean> => until(() => page.state.freshness === 'current', 4000);

export async function endDay({ world, random }: Scene): Promise<void> {
  await sleep(oneOf(random, 0, 1500, 4000));
  await world.pass(1);
}

export async function wipe(page: Page, isChosen = (): boolean => true): Promise<void> {
  for (const id of [...page.items.keys()]) if (page.isOpen && isChosen()) await page.delete(id);
  // All in one task, since a peer's edit would move the passages.
  if (page.isOpen)
    await Promise.all(
      page.passages
        .reverse()
        .filter(isChosen)
        .map((passage) => page.erase(passage)),
    );
}
