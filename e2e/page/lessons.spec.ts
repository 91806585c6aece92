/** The lessons, by keyboard, for all who read them, and without the server. */
import { expect, type Page } from '@playwright/test';
import { problemsOf } from '../support/accessibility.ts';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openPanel } from '../support/ring.ts';
import { nameOf } from '../support/tab.ts';

test.use({ serviceWorkers: 'allow' });

const isLessons = (address: URL | string): boolean => /\/learn-[^/]*\.js$/.test(String(address));

test('the first lesson by keyboard, forwards and back; its question can be failed', { tag: '@ci' }, async ({
  page,
  server,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
  });
  await page.goto(`${server.url}/#/learn`);
  await expect(page.getByRole('listitem')).toHaveCount(9);
  expect(await problemsOf(page)).toEqual([]);
  await page.getByRole('link', { name: 'Which tabs hold a key?' }).press('Enter');

  const sentence = page.getByTestId('sentence');
  await expect(sentence).toContainText('Five open tabs');
  const told = [await sentence.textContent()];
  for (let step = 2; step <= 8; step += 1) {
    await page.keyboard.press('ArrowRight');
    await expect(page).toHaveURL(new RegExp(`learn/walk\\?step=${step}$`));
    told.push(await sentence.textContent());
  }
  await expect(page.getByTestId('disk-Ant')).toContainText('apple');
  await expect(page.getByTestId('disk-Elk')).toContainText('nothing');
  await expect(page.getByTestId('technique')).toHaveText(/^Consistent hashing.*§4\.2/);
  const message = page.locator('.said li').first();
  await expect(message).toBeHidden();
  await page.getByText('Messages between the tabs').click();
  await expect(message).toBeVisible();
  expect(await problemsOf(page)).toEqual([]);
  for (const before of told.slice(0, -1).reverse()) {
    await page.keyboard.press('ArrowLeft');
    await expect(sentence).toHaveText(before ?? '');
  }
  await expect(page.getByTestId('disk-Ant')).toContainText('nothing');

  await page.goto(`${server.url}/#/learn/walk?step=9`);
  const verdict = page.getByTestId('verdict');
  const rules = page.getByTestId('rules');
  const turn = (node: string) => page.getByRole('checkbox', { name: node }).press('Space');
  for (const node of ['Ant', 'Dog', 'Elk']) await turn(node);
  await page.keyboard.press('Enter');
  await expect(verdict).toContainText('Not Ant. Start at the pin');
  await turn('Ant');
  await page.getByRole('button', { name: /^Bee/ }).press('Enter');
  await expect(page.getByRole('checkbox', { name: 'Bee' })).toBeChecked();
  await page.getByRole('button', { name: 'Check' }).press('Enter');
  await expect(verdict).toContainText('Yes: Bee, Dog, and Elk.');
  await test.step('a change of the answer on the ring ends its verdict', async () => {
    await page.getByRole('button', { name: /^Bee/ }).press('Enter');
    await expect(verdict).toBeEmpty();
    await page.getByRole('button', { name: /^Bee/ }).press('Enter');
    await page.getByRole('button', { name: 'Check' }).press('Enter');
  });
  await expect(page.getByTestId('disk-Dog')).toContainText('honey');
  for (const [name, said] of [
    ['RING-3', 'preference list starts at'],
    ['src/core/dynamo/ring/preference.test.ts', "test('[RING-3]"],
  ] as const) {
    const address = await rules
      .getByRole('link', { name })
      .first()
      .evaluate((link: HTMLAnchorElement) => link.href);
    expect(await (await page.request.get(address)).text()).toContain(said);
  }
  expect(await problemsOf(page)).toEqual([]);
  expect([complaints, await page.evaluate(() => 'tabring' in globalThis)]).toEqual([[], false]);
});

/** The first guess of a reader, and what the simulated ring answers. */
const answers: Readonly<Record<string, readonly [wrong: string, ...right: string[]]>> = {
  walk: ['Ant', 'Bee', 'Dog', 'Elk'],
  order: ['Dog', 'Ant', 'Bee', 'Cat'],
  quorum: ['Bee', 'Ant', 'Cat'],
  hint: ['Cat', 'Dog', 'Elk'],
  siblings: ['D5', 'apple', 'honey'],
  delete: ['Elk', 'Bee'],
  repair: ['Dog', 'Ant', 'Bee', 'Cat'],
  visits: ['Bee', 'Cat', 'Elk'],
  gossip: ['Bee', 'Cat'],
};

async function answer(page: Page, lesson: string): Promise<void> {
  const [wrong, ...right] = answers[lesson] ?? [''];
  const turn = (choice: string) => page.getByRole('checkbox', { name: choice, exact: true }).press('Space');
  const verdict = page.getByTestId('verdict');
  await turn(wrong);
  await page.keyboard.press('Enter');
  await expect(verdict).toContainText(`Not ${wrong}. `);
  await expect(page.locator('.disks')).toBeHidden();
  await turn(wrong);
  for (const choice of right) await turn(choice);
  await page.keyboard.press('Enter');
  await expect(verdict).toContainText('Yes: ');
  await expect(page.locator('.disks')).toBeVisible();
}

test('each lesson is gone through by keyboard, to its end and back, its question answered; axe finds nothing, in the dark either', async ({
  page,
  server,
}) => {
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await page.goto(`${server.url}/#/learn`);
  const links = page.getByRole('listitem').getByRole('link');
  await expect(links).toHaveCount(9);
  const addresses = await links.evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''));
  for (const address of addresses) {
    await page.goto(`${server.url}/${address}`);
    // The last step is a question.
    const sentence = page.locator('tb-lesson .told > :first-child');
    const next = page.getByRole('button', { name: 'Next', exact: true });
    const told: string[] = [];
    for (let step = 1; step < 40; step += 1) {
      await expect(sentence).toContainText(/./);
      told.push((await sentence.textContent()) ?? '');
      if (await next.isDisabled()) break;
      await page.keyboard.press('ArrowRight');
      await expect(page).toHaveURL(new RegExp(`step=${step + 1}$`));
    }
    expect(told.length, address).toBeGreaterThan(4);
    const on = page.getByRole('link', { name: 'Next lesson' });
    await expect(on).toBeHidden();
    await answer(page, address.split('/').at(-1) ?? '');
    await expect(on).toHaveCount(address === addresses.at(-1) ? 0 : 1);
    expect([address, await problemsOf(page)]).toEqual([address, []]);
    for (const before of told.slice(0, -1).reverse()) {
      await page.keyboard.press('ArrowLeft');
      await expect(sentence).toHaveText(before);
    }
  }
});

test('the five versions of the lesson on siblings are in view, also on a phone', async ({ page, server }) => {
  await page.goto(`${server.url}/#/learn/siblings?step=7`);
  const versions = page.getByTestId('history').getByRole('listitem');
  await expect(versions).toHaveCount(5);
  for (const [width, height] of [
    [1280, 760],
    [360, 640],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (const version of await versions.all()) await expect(version).toBeInViewport({ ratio: 0.99 });
  }
  const [last, controls] = [await versions.last().boundingBox(), await page.locator('.controls').boundingBox()];
  expect((last?.y ?? 0) + (last?.height ?? Number.NaN)).toBeLessThanOrEqual(controls?.y ?? 0);
});

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).press('Enter');
const open = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name }).press('Enter');
const receipt = (page: Page) => page.getByTestId('receipt');
const goal = (page: Page) => page.getByTestId('goal-state');
/** After a cut, links and versions need some seconds to come together. */
const reached = (page: Page) => expect(goal(page)).toHaveText('✓ Reached');
const notYet = (page: Page) => expect(goal(page)).toContainText('Not reached yet');

/** From the end of a lesson into the room. */
async function setOut(page: Page, lesson: string): Promise<void> {
  await page.evaluate((hash) => (location.hash = hash), `#/learn/${lesson}?step=99`);
  await page.getByRole('link', { name: 'Do it in your room' }).press('Enter');
  await expect(page.getByRole('heading', { name: 'The ring', exact: true })).toBeVisible();
  await notYet(page);
}

test('the goal of a lesson follows the user into the room, where two united versions reach it', async ({ cluster }) => {
  await cluster.open(2);
  await cluster.agreed();
  const { page } = nth(cluster.tabs, 0);
  const other = nth(cluster.tabs, 1);
  await page.setViewportSize({ width: 1280, height: 800 });
  await setOut(page, 'siblings');
  await expect(page.getByTestId('ring-sentence')).toBeInViewport({ ratio: 1 });
  expect(await problemsOf(page)).toEqual([]);
  await openPanel(page, 'Faults');
  await press(page, 'Disconnect this tab');
  await open(page, 'Shop');
  await press(page, 'Add Honey');
  await press(other.page, 'Add Lemons');
  await expect(receipt(page)).toContainText('Saved here only');
  await expect(receipt(other.page)).toContainText('Saved here only');
  await press(page, 'Heal the network');
  await expect(page.getByTestId('merge-notice')).toBeVisible();
  await reached(page);
  await expect(page.getByTestId('goal').getByRole('listitem')).toHaveCount(4);

  await page.getByRole('link', { name: 'Back to the lesson' }).press('Enter');
  await expect(page).toHaveURL(/learn\/siblings/);
  await expect(page.getByTestId('goal')).toContainText('Now with your own tabs');
  await expect(goal(page)).toHaveText('✓ Reached');
});

test('the goals of the other lessons can be reached, and none by half of its steps', async ({ cluster }) => {
  await cluster.open(2);
  await cluster.agreed();
  const { page } = nth(cluster.tabs, 0);

  await setOut(page, 'walk');
  await openPanel(page, 'Key');
  await page.getByLabel('Any key, stored or not').fill('Ada');
  await press(page, 'Find');
  await page.getByRole('button', { name: /keeps copy 2$/ }).press('Enter');
  await expect(page.getByTestId('chosen-node')).toBeVisible();
  await notYet(page);
  await page.getByRole('button', { name: /keeps copy 1$/ }).press('Enter');
  await reached(page);

  await setOut(page, 'gossip');
  await page
    .locator('tb-picture')
    .getByRole('button', { name: await nameOf(nth(cluster.tabs, 1).page) })
    .first()
    .press('Enter');
  await reached(page);

  await setOut(page, 'quorum');
  await openPanel(page, 'Faults');
  await press(page, 'Disconnect this tab');
  await open(page, 'Shop');
  await notYet(page);
  await press(page, 'Add Honey');
  await reached(page);
  await press(page, 'Heal the network');
  await expect(receipt(page)).toContainText('Saved on 2 tabs');

  await setOut(page, 'delete');
  await openPanel(page, 'Faults');
  await press(page, 'Disconnect this tab');
  await open(page, 'Shop');
  await press(page, 'Remove Honey');
  await expect(receipt(page)).toContainText('Saved here only');
  await notYet(page);
  await press(page, 'Heal the network');
  await reached(page);

  await setOut(page, 'repair');
  await openPanel(page, 'Faults');
  await press(page, 'Disconnect this tab');
  await open(page, 'Shop');
  await press(page, 'Add Milk');
  await expect(receipt(page)).toContainText('Saved here only');
  await notYet(page);
  await press(page, 'Heal the network');
  await reached(page);

  await setOut(page, 'visits');
  await openPanel(page, 'Faults');
  await press(page, 'Disconnect this tab');
  const other = nth(cluster.tabs, 1).page;
  await press(other, 'Add Lemons');
  await expect(receipt(other)).toContainText('Saved here only');
  await notYet(page);
  await expect(page.getByTestId('goal')).toContainText('press “Reconnect”');
  await page.getByTestId('cut-banner').getByRole('button', { name: 'Reconnect' }).press('Enter');
  await reached(page);

  await cluster.open(2);
  await cluster.agreed();
  await setOut(page, 'hint');
  const [owners = []] = await nth(cluster.tabs, 0).owners(['cart/main']);
  const gone = cluster.tabs.find((tab) => tab.page !== page && owners.includes(tab.id));
  if (!gone) throw new Error('the cart has three owners');
  await gone.page.close();
  cluster.forget(gone);
  await open(page, 'Shop');
  await notYet(page);
  await press(page, 'Add Eggs');
  await reached(page);
});

test('the lessons work without the server, and the node runs on meanwhile', async ({ page, server }) => {
  const loaded = page.waitForEvent('requestfinished', (request) => isLessons(request.url()));
  await page.goto(server.url);
  await loaded;
  await expect(page.getByTestId('health')).toHaveText('5 tabs connected');
  await server.close();
  await page.getByRole('link', { name: 'Lessons' }).click();
  await page.getByRole('link', { name: 'What if an owner is away?' }).click();
  await expect(page.getByTestId('sentence')).toContainText('Ant, Bee and Cat own the cart');
  await page.evaluate(() => globalThis.tabring.put('during', 'the lesson'));
  await page.getByRole('link', { name: 'Shop' }).click();
  await expect(page.getByRole('heading', { name: 'Your cart' })).toBeVisible();
});

test.describe(() => {
  // A worker that has taken the tab over would answer in place of the route.
  test.use({ serviceWorkers: 'block' });

  test('if a lesson cannot be loaded, the page says what to do', async ({ page, server }) => {
    await page.route(isLessons, (route) => route.abort());
    await page.goto(`${server.url}/#/learn/walk`);
    await expect(page.getByRole('alert')).toContainText('reload this page');
  });
});
