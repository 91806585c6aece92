/** The page's statements about receipts and health match the real state. No user is left without an answer. */
import { expect, type Page } from '@playwright/test';
import { problemsOf } from '../support/accessibility.ts';
import { type Cluster, nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import { nameOf } from '../support/tab.ts';

const add = (page: Page, product: string) => page.getByRole('button', { name: `Add ${product}` }).click();
const openShop = (page: Page) => page.getByRole('link', { name: 'Shop', exact: true }).click();
const health = (page: Page) => page.getByTestId('health');
const facts = (page: Page) => page.getByTestId('facts');

/** Waits until the owners have the cart as their own, and all other tabs only hold it. `view().keys` leaves such a key out. */
const expectCartSettled = (cluster: Cluster) =>
  cluster.until(async () => {
    const [owners = []] = await nth(cluster.tabs, 0).owners(['cart/main']);
    for (const tab of cluster.tabs) {
      const [role, keys] = owners.includes(tab.id) ? ['primary', 1] : ['extra', 0];
      expect([await tab.held(), (await tab.view()).keys]).toEqual([[{ key: 'cart/main', role }], keys]);
    }
  });

/** The focused element, also within components; undefined if it is the body. */
const focused = (page: Page): Promise<string | undefined> =>
  page.evaluate(() => {
    let element = document.activeElement;
    while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
    if (element === null || element === document.body) return undefined;
    return `${element.localName} ${element.getAttribute('aria-label') ?? element.textContent?.trim().slice(0, 60) ?? ''}`;
  });

test('[PUT-3] [HINT-1] a stand-in keeps the copy of an owner that is gone, which gets it when it is back', {
  tag: '@ci',
}, async ({ cluster }) => {
  const tabs = await cluster.open(4);
  await cluster.agreed();
  const { page, id } = nth(tabs, 0);
  const owners = (await nth(tabs, 0).owners(['cart/main']))[0] ?? [];
  const gone = tabs.find((tab) => tab.id !== id && owners.includes(tab.id));
  if (gone === undefined) throw new Error('of three owners, another is one');
  const goneName = await nameOf(gone.page);
  const standIn = tabs.find((tab) => !owners.includes(tab.id));
  const keeper = standIn === undefined ? '' : await nameOf(standIn.page);
  await add(page, 'Lemons');
  await expect(page.getByTestId('receipt')).toContainText('Saved on 3 tabs');
  const context = gone.page.context();
  await cluster.closeTab(gone);
  await add(page, 'Lemons');
  await expect(page.getByTestId('receipt')).toContainText('Saved on 3 tabs');
  await expect(page.getByTestId('waiting')).toContainText('1 change still on the way');
  const chip = page.getByTestId('receipt').locator('[data-state=kept]');
  await expect(chip).toContainText(`${keeper} holds it until`);
  await expect(chip).toContainText(goneName);
  await expect(page.getByTestId('receipt')).not.toContainText('no answer from');
  await expect(health(page)).toHaveText(`3 tabs connected · ${goneName} closed`);
  await expect(health(page)).toHaveAttribute('data-level', 'good');
  // Each of the other tabs knows which tab keeps a copy, and for which one.
  const onlooker = nth(
    tabs.filter((tab) => ![id, gone.id, standIn?.id].includes(tab.id)),
    0,
  ).page;
  await openRing(onlooker, 'Links');
  await onlooker.getByTestId('links').getByRole('button', { name: keeper }).click();
  const hints = onlooker.getByTestId('viewpoint').getByTestId('hints');
  await expect(hints).toHaveText(`1 for ${goneName}`);
  const back = await cluster.openIn(context);
  expect(await nameOf(back.page)).toBe(goneName);
  await expect(hints).toHaveText('none');
  await expect(page.getByTestId('receipt')).toContainText('Saved on 3 tabs');
  // The receipt agrees with the disks: the stand-in has handed the cart over.
  await expectCartSettled(cluster);
  await expect(page.getByTestId('receipt').locator('li')).toHaveCount(3);
  await expect(page.getByTestId('receipt').locator('[data-state=stored]')).toHaveCount(3);
});

test('[HOLD-1] a customer who returns alone sees the cart, though only other tabs own it', { tag: '@ci' }, async ({
  cluster,
}) => {
  const tabs = await cluster.open(4);
  await cluster.agreed();
  const [owners = []] = await nth(tabs, 0).owners(['cart/main']);
  const owner = nth(
    tabs.filter(({ id }) => owners.includes(id)),
    0,
  );
  const customer = nth(
    tabs.filter(({ id }) => !owners.includes(id)),
    0,
  );
  await add(owner.page, 'Honey');
  await expectCartSettled(cluster);
  await expect(owner.page.getByTestId('receipt').locator('strong')).toHaveText('Saved on 3 tabs');
  await openRing(owner.page, 'Key');
  await owner.page.getByRole('button', { name: 'Show the other 1' }).click();
  await expect(owner.page.getByTestId('walk').getByText('an extra copy')).toHaveCount(1);
  await cluster.closeTab(customer);
  for (const tab of cluster.tabs.slice()) await cluster.closeTab(tab);

  const { page } = await cluster.openIn(customer.page.context());
  await expect(page.getByTestId('line-honey')).toBeVisible();
  await add(page, 'Honey');
  await expect(page.getByTestId('receipt')).toContainText('Saved here only');
  await expect(page.getByTestId('line-honey').getByRole('spinbutton')).toHaveValue('2');
});

test('[XFER-1] a change is shown as saved even after all owners of the cart have changed', async ({ cluster }) => {
  const weigh = (weight: number) => ({
    content: `try { sessionStorage.setItem('tabring/weight-in/${cluster.room}', '${weight}') } catch {}`,
  });
  const writer = nth(await cluster.open(1, { scripts: [weigh(0.25)] }), 0);
  await writer.page.evaluate(() => tabring.configure({ n: 1, r: 1, w: 1 }));
  await add(writer.page, 'Honey');
  const receipt = writer.page.getByTestId('receipt');
  await expect(receipt).toContainText('Saved on 1 tab');
  // The new tabs have sixteen times the weight, so the cart nearly always moves to one. The receipt is right anyway.
  await cluster.open(2, { scripts: [weigh(4)] });
  await cluster.agreed(60_000);
  await expectCartSettled(cluster);
  const owners = (await writer.owners(['cart/main']))[0] ?? [];
  const owner = cluster.tabs.find(({ id }) => owners.includes(id));
  await expect(receipt.locator('li')).toHaveText([new RegExp(`stored by .*${owner && (await nameOf(owner.page))}`)]);
  await expect(receipt).toContainText('Saved on 1 tab');
});

test('[XFER-1] a cart in two browsers stays saved while two more tabs join at once', async ({ cluster }) => {
  const tabs = await cluster.open(2);
  await cluster.agreed();
  const { page } = nth(tabs, 0);
  await add(page, 'Honey');
  const receipt = page.getByTestId('receipt');
  await expect(receipt).toContainText('Saved on 2 tabs');
  const headlines = await receipt.evaluateHandle((receipt) => {
    const said = new Set<string>();
    const note = () => said.add(receipt.querySelector('strong')?.textContent ?? '');
    new MutationObserver(note).observe(receipt, { subtree: true, characterData: true, childList: true });
    return said;
  });
  await Promise.all(tabs.map((tab) => cluster.openIn(tab.page.context())));
  await cluster.agreed();
  await expectCartSettled(cluster);
  await expect(receipt.locator('strong')).toHaveText('Saved on 3 tabs');
  await expect(receipt.locator('li')).toHaveText([/stored by/, /stored by/, /stored by/]);
  const said = await headlines.evaluate((said) => [...said]);
  expect(said).toContain('Saved on 3 tabs');
  expect(said.filter((text) => !/^Saved on [2-4] tabs/.test(text))).toEqual([]);
});

test('a paused tab says so in one place, and does not invite the user to go on', async ({ cluster }) => {
  const { page } = await cluster.openShopWith(1);
  await cluster.agreed();
  await page.evaluate(() => tabring.faults.cut(tabring.view().members.map(({ id }) => id)));
  await expect(page.getByTestId('moment')).toContainText('You can keep shopping');
  await page.evaluate(() => tabring.faults.pause(60_000));
  await expect(health(page)).toHaveText('This tab is paused');
  await expect(page.getByText('Another tab has briefly paused this one')).toHaveCount(1);
  await expect(page.getByText('You can keep shopping')).toHaveCount(0);
});

test('[MEM-3] a one-way link, a silent tab and a closed tab each have their own word, and none is green', async ({
  cluster,
}) => {
  const [here, other] = await cluster.open(2);
  await cluster.agreed();
  const { page } = here;
  const name = await nameOf(other.page);
  await expect(health(page)).toHaveAttribute('data-level', 'good');
  await page.evaluate((id) => tabring.faults.cut([id], { direction: 'send' }), other.id);
  await expect(facts(page)).toContainText(`${name} does not receive what this tab sends`);
  await expect(facts(page)).toContainText('changes are saved on 1 of 2 tabs');
  await expect(health(page)).toHaveAttribute('data-level', 'degraded');
  await page.evaluate(() => tabring.faults.heal());
  await expect(health(page)).toHaveAttribute('data-level', 'good');

  // A tab that is killed after the end of a cut is out of reach, and not cut off.
  await openRing(page, 'Faults');
  await page.getByRole('button', { name: 'Disconnect this tab' }).click();
  await expect(health(page)).toContainText(`cut off from ${name}`);
  await page.getByTestId('cut-banner').getByRole('button', { name: 'Reconnect' }).click();
  await expect(health(page)).toHaveAttribute('data-level', 'good');
  await cluster.crash(other);
  await expect(health(page)).toContainText(`${name} out of reach`);
  await expect(page.getByTestId('cut-banner')).toHaveCount(0);
});

test('[MEM-3] of three tabs, only the killed one is out of reach, and a one-way link has its direction', async ({
  cluster,
}) => {
  const [here, other, killed] = await cluster.open(3);
  await cluster.agreed();
  const [mine, theirs, gone] = await Promise.all([here, other, killed].map(({ page }) => nameOf(page)));
  await here.page.evaluate((id) => tabring.faults.cut([id], { direction: 'send' }), other.id);
  await expect(facts(here.page)).toContainText(`${theirs} does not receive what this tab sends`);
  // The third tab reaches both, and tells them so when they ask.
  await expect(health(other.page)).toContainText(`no answer from ${mine} right now`);
  await here.page.evaluate(() => tabring.faults.heal());
  for (const { page } of [here, other]) await expect(health(page)).toHaveAttribute('data-level', 'good');

  const said = await Promise.all(
    [here, other].map(({ page }) =>
      page.getByTestId('status-details').evaluateHandle((element) => {
        const texts = [element.textContent ?? ''];
        new MutationObserver(() => texts.push(element.textContent ?? '')).observe(element, {
          subtree: true,
          childList: true,
          characterData: true,
        });
        return texts;
      }),
    ),
  );
  await cluster.crash(killed);
  for (const { page } of [here, other]) await expect(health(page)).toContainText(`${gone} out of reach`);
  for (const texts of said) {
    const all = (await texts.jsonValue()).join('\n');
    expect(all).not.toContain('does not receive');
    expect(all).not.toContain('cut off');
  }
});

test('[SIG-1] if the signaling server is away, or the tab has left, the page says so and what to do', async ({
  cluster,
  server,
}) => {
  const { page, store } = nth(await cluster.open(1), 0);
  await expect(health(page)).toHaveText('Only you');
  await server.close();
  await expect(health(page)).toContainText('the server cannot be reached');
  await expect(facts(page)).toContainText('only tabs of this browser can join for now');
  await expect(health(page)).toHaveAttribute('data-level', 'degraded');
  await store.evaluate((store) => store.leave({ force: true }));
  await expect(health(page)).toContainText('has left the room and saves nothing: reload the page to join again');
  await expect(health(page)).toHaveAttribute('data-level', 'bad');
  await add(page, 'Eggs');
  await expect(page.getByTestId('receipt')).toContainText('Reload this page to join again.');
});

test('receipts, and changes by other tabs, are announced', async ({ cluster }) => {
  const [mine, theirs] = (await cluster.open(2)).map(({ page }) => page);
  if (mine === undefined || theirs === undefined) throw new Error('two tabs');
  await cluster.agreed();
  await add(mine, 'Honey');
  await expect(mine.getByRole('status')).toContainText('Saved on 2 tabs.');
  await expect(theirs.getByRole('status')).toContainText('In another tab: 1 Honey.');
  await theirs.getByRole('button', { name: 'Remove Honey' }).click();
  await expect(mine.getByRole('status')).toContainText('In another tab: Honey removed.');
});

test('on a phone each press of Add shows its receipt without scrolling', async ({ cluster }) => {
  const { page } = await cluster.openShopWith(1);
  await cluster.agreed();
  await page.setViewportSize({ width: 390, height: 844 });
  const receipt = page.getByTestId('receipt').locator('summary');
  const buttons = page.getByRole('button', { name: /^Add / });
  const count = await buttons.count();
  expect(count).toBeGreaterThan(10);
  for (let at = 0; at < count; at++) {
    await buttons.nth(at).scrollIntoViewIfNeeded();
    const before = await page.evaluate(() => scrollY);
    await buttons.nth(at).click();
    await expect(receipt).toHaveText('Saved on 2 tabs');
    await expect(receipt).toBeInViewport({ ratio: 1 });
    await expect(page.getByTestId('item-count')).toContainText(`${at + 1} item`);
    expect(await page.evaluate(() => scrollY)).toBe(before);
  }
});

test('[KEY-1] wrong addresses and keys that are too long are reported, and open nothing', async ({
  browser,
  server,
  cluster,
}) => {
  const page = await browser.newPage();
  for (const hash of [
    '#/x',
    '#/r',
    '#/r/kitchen/nowhere',
    `#/r/${'x'.repeat(200)}`,
    `#/r/kitchen/cart/${'x'.repeat(2000)}`,
  ]) {
    await page.goto(`${server.url}/${hash}`);
    await expect(page.getByTestId('wrong-address')).toContainText('There is no page at this URL');
    expect(await page.evaluate(() => [location.hash, 'tabring' in globalThis])).toEqual([hash, false]);
  }
  expect(await problemsOf(page)).toEqual([]);
  await page.getByRole('link', { name: 'Open a new room' }).click();
  await expect(health(page)).toHaveText('5 tabs connected');
  await page.goto(`${server.url}/#/states/nothing`);
  await expect(page.getByRole('alert')).toContainText('There is no state “nothing”');
  await page.close();

  const tab = nth(await cluster.open(1), 0);
  await openRing(tab.page, 'Key');
  const field = tab.page.getByRole('textbox', { name: 'Any key, stored or not' });
  await field.fill('k'.repeat(1030));
  await field.press('Enter');
  const problem = 'Keys are limited to 1024 bytes, and this one is 1030. Shorten it.';
  await expect(field).toHaveAccessibleDescription(problem);
  await expect(field).toBeFocused();
  await expect(tab.page.getByRole('status').filter({ hasText: problem })).toHaveCount(1);
  await field.fill('k'.repeat(1024));
  await field.press('Enter');
  await expect(tab.page.getByTestId('walk')).toContainText('owner');
  await expect(tab.page.getByTestId('key-problem')).toBeHidden();
  await tab.page.goto(`${cluster.address.replace('/cart/main', '/ring')}?node=nobody`);
  await expect(tab.page.getByTestId('no-such-node')).toContainText('choose one below');
});

test('news do not disturb a user who types a quantity, and a wrong quantity is refused with what to type', async ({
  cluster,
}) => {
  const [mine, theirs] = (await cluster.open(2)).map(({ page }) => page);
  if (mine === undefined || theirs === undefined) throw new Error('two tabs');
  await cluster.agreed();
  await add(mine, 'Pears');
  const field = mine.getByRole('spinbutton', { name: 'Quantity of Pears' });
  await field.focus();
  await mine.keyboard.press('ControlOrMeta+a');
  await mine.keyboard.type('4');
  await add(theirs, 'Honey');
  await expect(mine.getByTestId('line-honey')).toBeVisible();
  await mine.keyboard.type('2');
  await expect(field).toHaveValue('42');
  await mine.keyboard.press('Enter');
  await expect(theirs.getByRole('spinbutton', { name: 'Quantity of Pears' })).toHaveValue('42');
  await field.fill('1000');
  await field.press('Enter');
  await expect(mine.getByTestId('problem')).toContainText('type a whole number from 0 to 999');
  await expect(field).toHaveValue('42');
});

/** Pages on which the pressed control goes away. */
const scenes = [
  'merged',
  'ring-states',
  'removed',
  'settings-applied',
  'unsaved',
  'failed',
  'alone',
  'late-return',
  'ring-isolated',
];

for (const name of scenes) {
  test(`no press moves the focus to the body: ${name}`, async ({ page, server }) => {
    const address = `${server.url}/#/states/${name}`;
    const pressable = page.locator('tb-app').getByRole('button').or(page.locator('tb-app').getByRole('link'));
    const open = async (): Promise<void> => {
      await page.goto('about:blank');
      await page.goto(address);
      await expect(page.locator(`tb-gallery[data-shown="${name}"]`)).toBeAttached();
      await expect(page.getByRole('button', { name: /^Theme/ })).toBeVisible();
    };
    await open();
    const labels = async (): Promise<string[]> => [
      ...new Set(
        await pressable.evaluateAll((all) =>
          all.map((one) => one.getAttribute('aria-label') ?? one.textContent?.trim() ?? ''),
        ),
      ),
    ];
    const tried = new Set<string>();
    for (
      let next = (await labels())[0];
      next !== undefined;
      next = (await labels()).find((label) => !tried.has(label))
    ) {
      tried.add(next);
      const label = next;
      // Skips controls whose kind is tested already, and those that change all labels or lead to another page.
      if (/^(Add |Open another tab|Replay|DE|More about|cart\/|notes|profile|menu|counter)/.test(label)) continue;
      // Keeps the element itself, since its label may change meanwhile.
      const [control] = await pressable
        .and(page.getByLabel(label, { exact: true }).or(page.getByText(label, { exact: true })))
        .elementHandles();
      if (!(await control?.isVisible()) || !(await control?.isEnabled())) continue;
      await control?.focus();
      await page.keyboard.press('Enter');
      await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted))));
      expect([label, await focused(page)]).toEqual([label, expect.any(String)]);
      await page.keyboard.press('Escape');
    }
    expect(tried.size).toBeGreaterThan(name === 'failed' ? 2 : 10);
  });
}

test('a line that another tab removes does not take the focus with it', async ({ cluster }) => {
  const [mine, theirs] = (await cluster.open(2)).map(({ page }) => page);
  if (mine === undefined || theirs === undefined) throw new Error('two tabs');
  await cluster.agreed();
  await add(mine, 'Eggs');
  await mine.getByRole('button', { name: 'One Eggs more' }).focus();
  await theirs.getByRole('button', { name: 'Remove Eggs' }).click();
  await expect(mine.getByTestId('line-eggs')).toHaveCount(0);
  expect(await focused(mine)).toContain('Your cart');
  await openRing(mine);
  await expect.poll(() => focused(mine)).toMatch(/^main/);
  await openShop(mine);
  await expect.poll(() => focused(mine)).toMatch(/^main/);
});
