/** A teacher's room: its two links, commands that only the teacher gives, the teacher's view, and the projector. */
import { expect, type Page } from '@playwright/test';
import type { Cluster } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openPanel, openRing } from '../support/ring.ts';
import { invitation, openDetails, type Tab } from '../support/tab.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name });
const visit = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).click();
const bar = (page: Page) => page.getByTestId('class');
const banner = (page: Page) => page.getByTestId('cut-banner');

async function openClass(cluster: Cluster): Promise<readonly [teacher: Tab, pupil: Tab]> {
  const page = await (await cluster.newContext()).newPage();
  await page.goto(cluster.address);
  await button(page, 'Open a teacher’s room').click();
  await expect(bar(page)).toContainText('You are the teacher');
  const teacher = await cluster.adopt(page);
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  await page.keyboard.press('Enter');
  // A teacher who sends the address bar gives nothing away.
  expect(page.url()).toBe(await invitation(teacher));
  const pupil = await cluster.openIn(await cluster.newContext(), { url: page.url() });
  await cluster.agreed();
  return [teacher, pupil];
}

test('only the teacher splits the room and sets N, R and W; pupils see who did it, and can follow the view', {
  tag: '@ci',
}, async ({ cluster }) => {
  const [{ page }, pupil] = await openClass(cluster);
  await openDetails(pupil.page);
  await pupil.page.getByRole('checkbox', { name: 'Follow the teacher’s view' }).check();
  await pupil.page.reload();
  await openRing(page, 'Faults');
  await expect(button(pupil.page, 'Disconnect this tab')).toBeVisible();
  for (const name of ['Split in two halves', 'Pause others', 'Kill others']) {
    await expect(button(page, name)).toBeVisible();
    await expect(button(pupil.page, name)).toBeHidden();
  }
  await openPanel(page, 'Settings');
  await expect(pupil.page.getByLabel('A save waits for (W)')).toBeDisabled();
  await page.getByLabel('A save waits for (W)').fill('3');
  await button(page, 'Apply').click();
  await expect(bar(pupil.page)).toContainText('Ada (teacher) set N, R and W to 3, 2 and 3.');

  // From the console, a pupil gives the commands that work in other rooms.
  const changed = await pupil.page.evaluate(async () => {
    const nodes = tabring.view().members.map(({ id }) => id);
    const command = { id: `${tabring.view().self.id}.1.1`, at: Date.now() + 5000 };
    await tabring.put('~control/partition', { ...command, type: 'split', halves: nodes.map((node) => [node]) });
    await tabring.put('~control/outage', { ...command, type: 'kill', nodes });
    await tabring.configure({ w: 1 });
    return tabring.view().ring.config.version;
  });
  // The change is undone later than a page would follow the commands.
  await expect.poll(async () => (await pupil.view()).ring.config.version).toBeGreaterThan(changed);
  await openPanel(page, 'Tabs');
  for (const each of [page, pupil.page]) {
    await expect(each.getByTestId('figures')).toContainText('3 / 2 / 3');
    await expect(each.getByTestId('health')).toHaveText('2 tabs connected');
  }

  await openDetails(page);
  await visit(page, 'Projector view');
  await expect(page.getByRole('heading', { name: '2 tabs connected' })).toBeVisible();
  await button(page, 'Split in two halves').click();
  await expect(banner(pupil.page)).toContainText('cut off from Ada until the teacher reconnects');
  await expect(bar(pupil.page)).toContainText('Ada (teacher) split the room.');
  await expect(button(pupil.page, 'Reconnect')).toHaveCount(0);
  await button(page, 'Reconnect').click();
  await expect(banner(pupil.page)).toBeHidden();
  await expect(bar(pupil.page)).toContainText('Ada (teacher) reconnected the room.');
  await visit(page, 'Lessons');
  await expect(pupil.page.getByRole('heading', { name: 'How it works' })).toBeVisible();
  await openRing(page, 'Faults');
  await button(page, 'Pause others').click();
  await expect(pupil.page.getByTestId('health')).toHaveText('This tab is paused');
  await expect(bar(pupil.page)).toContainText('Ada (teacher) paused');
});

test('the teacher’s link works in another browser and after a reload, and one that was cut says so', async ({
  cluster,
}) => {
  const page = await (await cluster.newContext()).newPage();
  await page.goto(cluster.address);
  await button(page, 'Open a teacher’s room').click();
  await expect(bar(page)).toContainText('You are the teacher');
  await openDetails(page);
  await page.getByText('The two links').click();
  const link = await page.getByLabel('For you only').inputValue();
  const { page: other } = await cluster.openIn(await cluster.newContext(), { url: link.slice(0, -20) });
  await expect(other.getByText('The teacher’s link is damaged')).toBeVisible();
  await openDetails(other);
  await expect(other.getByRole('alert')).toContainText('key in this link is cut short or damaged');
  await expect(bar(other)).toContainText('Only the teacher can');
  await other.goto(link);
  await expect(bar(other)).toContainText('You are the teacher');
  await other.reload();
  await expect(bar(other)).toContainText('You are the teacher');
});

test('a pupil whose tab is killed reads who did it', async ({ cluster }) => {
  const [{ page }, pupil] = await openClass(cluster);
  await openRing(page, 'Faults');
  await button(page, 'Kill others').click();
  await expect(pupil.page.getByTestId('killed')).toContainText('The teacher is demonstrating a crash');
  await button(pupil.page, 'Start it now').click();
  await expect(bar(pupil.page)).toContainText('Ada (teacher) killed the tab of');
});
