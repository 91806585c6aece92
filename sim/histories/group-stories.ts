/** Stories of a class whose phones are all open at once. */
import assert from 'node:assert/strict';
import { auditSynced } from './audits.ts';
import type { Page } from './page.ts';
import { clock, sleep } from './platform/clock.ts';
import { kept, type Story } from './story.ts';
import type { World } from './world.ts';

/** In ms, from an edit until all phones that can link show it. */
const withoutServerMs = 10_000;

/** The second phone has no UDP. Returns the pages of the others. */
async function beginLesson(world: World, phones: number): Promise<Page[]> {
  await world.found();
  while (world.devices.length < phones) world.addDevice().connection.hasUdp = world.devices.length !== 2;
  const pages = await Promise.all(world.devices.map((device, at) => sleep(300 * at).then(() => world.open(device))));
  await sleep(15_000);
  return pages.filter(({ tab }) => tab.device.connection.hasUdp);
}

const serverDies = (phones: number, isSilent: boolean): Story =>
  kept(async (world) => {
    const { server } = world;
    const pages = await beginLesson(world, phones);
    if (isSilent) server.connection.state = 'silent';
    server.program?.kill();
    const until = clock.now + withoutServerMs;
    const authors = pages.slice(-2);
    for (const page of authors) void page.add();
    const behind = () => pages.filter(({ items }) => items.size <= authors.length).map(({ tab }) => tab.name);
    while (behind().length > 0 && clock.now < until) await sleep(100);
    assert.deepEqual(behind(), []);
    server.connection.state = 'up';
    await server.start();
    for (const page of authors) await world.synced(page);
    await world.pass(1);
    await auditSynced(world);
  });

export const groupStories: Readonly<Record<string, Story>> = {
  '[GROUP-7] seven phones go on when the server falls silent in mid-lesson': serverDies(7, true),
  '[GROUP-7] fourteen phones go on when the server dies in mid-lesson': serverDies(14, false),
};
