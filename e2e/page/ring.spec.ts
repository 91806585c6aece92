/** The page of the ring: which tab keeps what, and what a write has done. */
import { expect, type Page } from '@playwright/test';
import type { TraceEvent } from '../../src/index.ts';
import type { Picture } from '../../web/picture/picture.ts';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openPanel, openRing } from '../support/ring.ts';
import { nameOf, type Tab } from '../support/tab.ts';

const addHoney = (page: Page) => page.getByRole('button', { name: 'Add Honey' }).click();

test('the ring and its sentence fit one screen, and the address keeps the selection after a reload and Back', async ({
  cluster,
}) => {
  const tabs = await cluster.open(4);
  await cluster.agreed();
  const { page, id } = nth(tabs, 0);
  await page.setViewportSize({ width: 1280, height: 800 });
  await addHoney(page);
  await expect(page.getByTestId('receipt')).toContainText('Saved on 3 tabs');
  await openRing(page);
  const sentence = page.getByTestId('ring-sentence');
  await expect(sentence).toHaveText(/^cart\/main belongs to .+, .+, and .+\.$/);
  for (const part of [sentence, page.locator('tb-picture')]) await expect(part).toBeInViewport({ ratio: 1 });
  const holders = page.getByTestId('keys').getByRole('listitem').getByTestId('holders');
  await expect(holders.locator('.node')).toHaveCount(4);
  const devices = page.getByTestId('devices');
  await expect(devices.getByRole('listitem')).toHaveText([/this device/, /connected/, /connected/, /connected/]);
  await expect(devices).toBeInViewport({ ratio: 1 });
  // Beside the four tabs: five links to details, the cart's key, and the handle of the drawer.
  await expect(page.locator('tabring-inspector').locator('a, button, input, select')).toHaveCount(4 + 7);
  await openPanel(page, 'Key');
  await expect(page.getByTestId('walk')).toContainText('1 version');

  // The picture numbers the owners in the order of the store.
  const nodes = page.getByRole('group', { name: 'Tabs' });
  const owners = (await nth(tabs, 0).owners(['cart/main']))[0] ?? [];
  expect(owners).toHaveLength(3);
  for (const [at, owner] of owners.entries()) {
    await expect(nodes.locator(`[data-node="${owner}"]`)).toHaveAccessibleName(new RegExp(`keeps copy ${at + 1}$`));
  }
  const spare = tabs.find((tab) => !owners.includes(tab.id));
  await expect(nodes.locator(`[data-node="${spare?.id}"]`)).toHaveAccessibleName(/up(, you)?$/);

  // The chosen view is in the address, too, but adds no step to the browser's history.
  const walk = page.getByRole('group', { name: 'Walk' });
  await walk.getByRole('button', { name: 'Next' }).click();
  await openPanel(page, 'Tabs');
  await page.getByRole('button', { name: 'All owners' }).click();
  await page.reload();
  await expect(page.getByRole('button', { name: 'All owners', pressed: true })).toBeVisible();
  await page.goBack();
  await expect(page.getByTestId('walk-stop')).toContainText('From partition');

  // Arrow keys go round the ring, from this tab's node on.
  const self = nodes.locator(`[data-node="${id}"]`);
  await self.focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  const chosen = nodes.getByRole('button', { pressed: true });
  await expect(chosen).toBeFocused();
  await expect(chosen).not.toHaveAccessibleName(/you/);
  const name = (await chosen.getAttribute('aria-label')) ?? '';
  await expect(page.getByTestId('chosen-node')).toContainText('open');
  await page.reload();
  await expect(chosen).toHaveAccessibleName(name);
  await expect(page.getByTestId('chosen-node')).toBeVisible();
  await page.goBack();
  await expect(chosen).toHaveCount(0);
  await expect(page.getByTestId('walk')).toContainText('cart/main');
});

test('[RING-3] for twenty keys, the picture, the table and the store name the same owners', { tag: '@ci' }, async ({
  cluster,
}) => {
  // Three tabs of one browser are one zone.
  const [tab] = await cluster.open(1);
  // The bare pages then own data at once, as the shop does.
  await tab.page.evaluate(() => tabring.configure({ probationMs: 0 }));
  await Promise.all([1, 2].map(() => cluster.openIn(tab.page.context(), { url: cluster.bare })));
  await cluster.open(1, { url: cluster.bare });
  await cluster.agreed();
  const { page } = tab;
  await openRing(page, 'Key');
  const keys = Array.from({ length: 20 }, (_, at) => `key ${at}`);
  const owners = await tab.owners(keys);
  const drawn = () =>
    page.locator('tb-picture [data-node]').evaluateAll((all) =>
      all
        .map((node) => ({ id: node.getAttribute('data-node'), label: node.getAttribute('aria-label') ?? '' }))
        .map(({ id, label }) => ({ id, name: label.split(',')[0], copy: Number(/keeps copy (\d)$/.exec(label)?.[1]) }))
        .filter(({ copy }) => copy > 0)
        .toSorted((a, b) => a.copy - b.copy),
    );
  // The table also has rows for the tabs that the walk skips, which are marked with a cross.
  const ownerRows = page
    .getByTestId('walk')
    .locator('tbody tr')
    .filter({ has: page.locator('.stop', { hasText: /^\d$/ }) });
  const look = async (key: string) => {
    await page.evaluate((key) => {
      location.hash = location.hash.replace(/\?.*|$/, `?show=key&key=${encodeURIComponent(key)}`);
    }, key);
    await expect(page.getByTestId('walk')).toContainText(`${key} is in`);
  };
  for (const [at, key] of keys.entries()) {
    await look(key);
    await expect.poll(async () => (await drawn()).map(({ id }) => id)).toEqual(owners[at]);
    const shown = await drawn();
    const named = await ownerRows.locator('th').allTextContents();
    expect(named.map((text) => text.trim())).toEqual(shown.map(({ name }) => name));
  }

  // Arrow keys go along the walk of a key, stop by stop, and a button goes back. Each stop has its reason, and the
  // picture shows the walk up to it.
  const walks = await Promise.all(keys.map(async (key) => ({ key, walk: (await tab.explain(key)).walk })));
  const passing = walks.find(({ walk }) => walk.some(({ role }) => role === 'skipped'));
  if (!passing) throw new Error('a key whose walk passes a node over');
  const { key, walk } = passing;
  await look(key);
  const stops = walk.slice(0, walk.findLastIndex(({ role }) => role === 'primary') + 1);
  const bar = page.getByRole('group', { name: 'Walk' });
  const said = page.getByTestId('walk-stop');
  await bar.getByRole('button', { name: 'Next' }).press('Enter');
  await expect(said).toContainText('From partition');
  const told: string[] = [];
  let met = 0;
  for (const { role } of stops) {
    if (role === 'primary') met += 1;
    await page.keyboard.press('ArrowRight');
    await expect(said).toContainText(`${told.length + 1} of ${stops.length}`);
    await expect(said).toContainText(
      role === 'primary'
        ? `is owner ${met} of 3`
        : /is skipped for now: (same browser as|already has) copy|already skipped/,
    );
    await expect.poll(drawn).toHaveLength(met);
    told.push((await said.textContent()) ?? '');
  }
  for (const before of told.slice(0, -1).reverse()) {
    await bar.getByRole('button', { name: 'Back' }).click();
    await expect(said).toHaveText(before);
  }
  await expect.poll(drawn).toHaveLength(stops[0]?.role === 'primary' ? 1 : 0);
});

test('[RING-4] before a weight changes or a tab leaves, the page predicts what moves, within two points', async ({
  cluster,
}) => {
  const tab = await cluster.openShopWith(4);
  const first = nth(cluster.tabs, 1);
  await cluster.agreed();
  const { page, id } = tab;
  const keys = await tab.keyOfEachPartition();
  await first.putAll(keys.map((key) => [key, key]));
  await openRing(page);
  const nodes = page.getByRole('group', { name: 'Tabs' });
  await nodes.locator(`[data-node="${id}"]`).click();

  const kept = async () => {
    await cluster.expectHeld(keys);
    return cluster.all(async (tab) => [tab.id, new Set((await tab.held()).map(({ key }) => key))] as const);
  };
  /** For each node, how many percentage points the predicted share is above the real one. */
  const errors = async (before: Awaited<ReturnType<typeof kept>>, effects: string) => {
    const said = new Map([...effects.matchAll(/(\d+)% to (\w+ \d+)/g)].map(([, part, name]) => [name, Number(part)]));
    expect(said.size).toBeGreaterThan(0);
    const had = new Map(before);
    return (await kept()).map(([node, has]) => {
      const gained = keys.filter((key) => has.has(key) && !had.get(node)?.has(key)).length;
      return Math.abs((said.get(names.get(node)) ?? 0) - (100 * gained) / keys.length);
    });
  };
  const names = new Map(
    await nodes
      .locator('[data-node]')
      .evaluateAll((all) =>
        all.map((node) => [node.getAttribute('data-node') ?? '', node.ariaLabel?.split(',')[0]] as const),
      ),
  );
  const effects = page.locator('tb-plan').getByTestId('effects');

  const atFirst = await kept();
  await page.getByRole('combobox', { name: 'Weight' }).selectOption('2');
  const heavier = await effects.innerText();
  await page.getByRole('button', { name: 'Yes, change it' }).click();
  const weight = async () => (await first.view()).members.find((member) => member.id === id)?.weight;
  await expect.poll(weight).toBe(2);
  expect(Math.max(...(await errors(atFirst, heavier)))).toBeLessThanOrEqual(2);

  const heavy = await kept();
  await page.getByRole('button', { name: 'Leave the ring' }).click();
  const gone = await effects.innerText();
  await page.getByRole('button', { name: 'Yes, leave' }).press('Enter');
  await expect(page.getByTestId('health')).toContainText('has left the room');
  cluster.forget(tab);
  expect(Math.max(...(await errors(heavy, gone)))).toBeLessThanOrEqual(2);
  // The tab has left the ring, and can join it again.
  await expect(page.locator('tabring-inspector')).toHaveCount(0);
  await page.getByTestId('left').getByRole('button', { name: 'Reload' }).click();
  await expect(page.getByTestId('health')).toContainText(/^5 tabs connected/);
});

test('[MEM-3] the ring shows that a killed tab is out of reach, in the picture and in the details of its link', async ({
  cluster,
}) => {
  const [{ page }, victim] = await cluster.open(2);
  await cluster.agreed();
  const name = await nameOf(victim.page);
  await openRing(page);
  const node = (state: string) => page.getByRole('button', { name: new RegExp(`^${name}, ${state}`) });
  await node('up').click();
  const details = page.getByTestId('chosen-node');
  await expect(details).toContainText(/Link\s*open.*Round trip\s*[0-9]/s);
  await cluster.crash(victim);
  await expect(details).toContainText(/Link\s*no answer.*Round trip\s*–/s);
  await expect(page.locator(`tb-picture [data-node="${victim.id}"]`)).toHaveAccessibleName(/suspect|unreachable/);
});

test('the legend explains the marks in the picture, and no others', async ({ page, server }) => {
  for (const [scene, seen, said] of [
    ['ring-three', ['all'], []],
    ['visitors', ['all', 'some'], ['hidden: a background tab, which works but may answer late', 'an owner is away']],
    ['ring-away', ['some', 'stand-ins'], ['an owner is away', 'all owners are away']],
  ] as const) {
    await page.goto(`${server.url}/#/states/${scene}`);
    await expect(page.locator(`tb-gallery[data-shown="${scene}"]`)).toBeAttached();
    await openPanel(page, 'Key');
    const band = page.locator('tb-picture .health');
    const healths = () => band.evaluateAll((all) => all.map((run) => run.getAttribute('data-health')));
    await expect.poll(async () => [...new Set(await healths())].toSorted()).toEqual(seen);
    await expect(page.locator('tb-ring .legend span')).toHaveText(said);
  }
});

test('[RING-3] the ring names the rules by which a walk skips tabs', async ({ page, server }) => {
  await page.goto(`${server.url}/#/states/ring-walk`);
  await expect(page.getByTestId('walk').getByRole('row', { name: 'skipped for now' })).toContainText(
    'same browser as copy 1',
  );
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await openPanel(page, 'Key');
  await expect(page.getByTestId('walk-stop')).toHaveText('Clockwise: other browsers first');
});

test('a closed tab cannot be chosen to be cut off, paused or killed', async ({ page, server }) => {
  await page.goto(`${server.url}/#/states/visitors`);
  const rows = page.getByTestId('members').locator('tr[data-node]');
  const kill = page.getByTestId('members').getByRole('button', { name: 'Kill for 15 s' });
  await rows.nth(1).getByRole('button').first().click();
  await expect(kill).toBeVisible();
  await page.getByRole('button', { name: 'All tabs' }).click();
  await rows.filter({ hasText: 'tab closed' }).getByRole('button').first().click();
  await expect(page.getByTestId('chosen-node')).toContainText('Last heard');
  await expect(rows.filter({ hasText: 'tab closed' })).toHaveAttribute('aria-current', 'true');
  await expect(kill).toHaveCount(0);
});

test('in a window of 1280 names cover neither nodes nor each other: 3, 8, 16 and 24 nodes', async ({
  page,
  server,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(`${server.url}/#/states/ring-twenty-four`);
  const picture = page.locator('tb-picture');
  await expect(picture.locator('.name')).toHaveCount(24);
  const all = await picture.evaluateHandle((picture: Picture) => picture.nodes);
  for (const count of [24, 16, 8, 3]) {
    const drawn = await picture.evaluate(
      async (picture: Picture, { all, count }) => {
        picture.nodes = all.slice(0, count);
        await picture.updateComplete;
        const boxOf = (element: Element): DOMRect => {
          const range = document.createRange();
          range.selectNodeContents(element);
          return range.getBoundingClientRect();
        };
        const card = picture.closest('.card');
        const names = [...picture.renderRoot.querySelectorAll('.name')].map(boxOf);
        const discs = [...picture.renderRoot.querySelectorAll('.disc .face')].map((disc) =>
          disc.getBoundingClientRect(),
        );
        const doMeet = (a: DOMRect, b: DOMRect): boolean =>
          a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        /** The distance from the disc's edge to the text. */
        const gap = (text: DOMRect, { x, y, width }: DOMRect): number => {
          const middle = x + width / 2;
          const down = y + width / 2;
          const aside = Math.max(text.left - middle, middle - text.right, 0);
          return Math.hypot(aside, Math.max(text.top - down, down - text.bottom, 0)) - width / 2;
        };
        const room = card?.getBoundingClientRect() ?? new DOMRect();
        return {
          names: names.length,
          covered: names.filter((text) => names.some((other) => other !== text && doMeet(text, other))).length,
          gap: Math.min(...names.flatMap((text) => discs.map((disc) => gap(text, disc)))),
          outside: [...names, ...discs].filter(
            (box) => box.left < room.left || box.right > room.right || box.top < room.top || box.bottom > room.bottom,
          ).length,
        };
      },
      { all, count },
    );
    expect(drawn).toEqual({ names: count, covered: 0, gap: expect.any(Number), outside: 0 });
    expect(drawn.gap, `${count} nodes`).toBeGreaterThan(0);
  }
});

test('no part of the ring view scrolls by itself, and none is wider than a phone', async ({ page, server }) => {
  const view = page.locator('tabring-inspector');
  const scrolling = () =>
    view.locator('*').evaluateAll((all) =>
      all
        .filter((part) => /auto|scroll/.test(getComputedStyle(part).overflow))
        .filter((part) => part.scrollHeight > part.clientHeight || part.scrollWidth > part.clientWidth)
        .map((part) => `${part.localName}.${part.className}`),
    );
  for (const [scene, panels] of [
    ['links-twenty-four', ['Links', 'Tabs', 'Faults', 'Settings']],
    ['ring-requests', ['Log']],
    ['ring-long-names', ['Key', 'Write', 'Tabs', 'Links', 'Faults']],
  ] as const) {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${server.url}/#/states/${scene}`);
    await expect(page.locator(`tb-gallery[data-shown="${scene}"]`)).toBeAttached();
    for (const panel of panels) {
      await openPanel(page, panel);
      expect(await scrolling(), panel).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), panel).toBeLessThanOrEqual(
        0,
      );
    }
  }
});

/** Records what the store of this tab reports from now on. */
const overhear = ({ page }: Tab) =>
  page.evaluateHandle(() => {
    const events: TraceEvent[] = [];
    void (async () => {
      for await (const event of tabring.trace()) events.push(event);
    })();
    return events;
  });

test('the ring shows the write of the receipt, even if another tab has written since', async ({ cluster }) => {
  await cluster.open(3);
  await cluster.agreed();
  const { page } = nth(cluster.tabs, 0);
  const other = nth(cluster.tabs, 1);
  await addHoney(page);
  await expect(page.getByTestId('receipt')).toContainText('Saved on 3 tabs');
  await other.page.getByRole('button', { name: 'Add Lemons' }).click();
  await expect(page.getByTestId('line-lemon')).toBeVisible();
  await page.getByRole('link', { name: 'Watch this change on the ring' }).click();
  const steps = page.getByTestId('life').getByRole('listitem');
  await expect(steps.first()).toContainText('This tab saves cart/main');
  await other.page.getByRole('button', { name: 'Add Lemons' }).click();
  await page.getByRole('button', { name: 'Watch the last change by any tab' }).click();
  await expect(steps.first()).toContainText('sends a new version');
  // An earlier write can be chosen again.
  await page
    .getByTestId('writes')
    .getByRole('button', { name: await nameOf(page) })
    .click();
  await expect(steps.first()).toContainText('This tab saves cart/main');
});

test('a write is shown step by step as its nodes have traced it, and then nothing moves', {
  tag: '@ci',
}, async ({ cluster }) => {
  const tabs = await cluster.open(5);
  await cluster.agreed();
  // On a busy machine, an owner may be late. The writer would then ask a stand-in as well, which adds steps.
  const patience = { hedgeAfterMs: 30_000, suspectAfterMs: 30_000, requestTimeoutMs: 60_000 };
  await nth(tabs, 0).page.evaluate((patience) => tabring.configure(patience), patience);
  for (const tab of tabs) await expect.poll(async () => (await tab.view()).ring.config).toMatchObject(patience);
  const [owners = []] = await nth(tabs, 0).owners(['cart/main']);
  const keepers = tabs.filter((tab) => owners.includes(tab.id));
  const { page, id } = nth(keepers, 0);
  const other = nth(keepers, 1);
  for (const each of [page, other.page]) await each.emulateMedia({ reducedMotion: 'no-preference' });
  const names = new Map(await cluster.all(async (tab) => [tab.id, await nameOf(tab.page)] as const));
  const heard = await cluster.all(async (tab) => [tab.id, await overhear(tab)] as const);
  await addHoney(page);
  await expect(page.getByTestId('receipt')).toContainText('Saved on 3 tabs');
  // An owner that commits while the ring is shown would report that in a further step.
  const acks = async () =>
    (await new Map(heard).get(id)?.jsonValue())?.filter(
      ({ kind, name, reason }) => kind === 'received' && name === 'stored' && reason === 'put',
    );
  await expect.poll(acks).toHaveLength(2);
  await page.getByRole('link', { name: 'Watch this change on the ring' }).click();
  const steps = page.getByTestId('life').getByRole('listitem');
  await expect(steps.filter({ hasText: 'confirms it' })).toHaveCount(2);

  // The page shows all events of the writer in their order, and no others. Each node that has the write on disk, by
  // these events, reports that itself.
  const traces = new Map(
    await Promise.all(heard.map(async ([tab, events]) => [tab, await events.jsonValue()] as const)),
  );
  const own = traces.get(id)?.filter(({ key }) => key === 'cart/main') ?? [];
  const put = own.find(({ kind, name }) => kind === 'asked' && name === 'put');
  const told = own.filter(
    ({ request, name }) => request === put?.request && ['put', 'store', 'write', 'stored'].includes(name),
  );
  const [dot = ''] = told.find(({ kind }) => kind === 'committed')?.dots ?? [];
  const isAck = ({ kind }: TraceEvent): boolean => kind === 'committed' || kind === 'received';
  const sayings: Partial<Record<TraceEvent['kind'], (event: TraceEvent) => string>> = {
    asked: () => 'This tab saves cart/main',
    sent: ({ to }) => names.get(to) ?? '',
    committed: () => 'It is on the disk of this tab',
    received: ({ from }) => `${names.get(from)} confirms it to this tab`,
    // The receipt waits for this tab's disk, which may be the last of the three.
    answered: (done) => `Done: ${told.filter((event) => isAck(event) && event.seq < done.seq).length} copies saved`,
  };
  const texts = await steps.allTextContents();
  const found = told.map((event) => texts.findIndex((text) => text.includes(sayings[event.kind]?.(event) ?? '?')));
  expect(found).toEqual(found.toSorted((a, b) => a - b));
  expect(new Set(found)).toEqual(new Set(texts.keys()));
  for (const { from } of told.filter(({ kind }) => kind === 'received')) {
    const there = traces.get(from)?.filter(({ key }) => key === 'cart/main') ?? [];
    const committed = there.findIndex(({ kind, dots }) => kind === 'committed' && dots.includes(dot));
    expect(committed).toBeGreaterThan(-1);
    expect(there.findIndex(({ kind, name }) => kind === 'sent' && name === 'stored')).toBeGreaterThan(committed);
  }

  // The replay started by itself, and stays at its last step.
  await expect(steps.last()).toHaveAttribute('aria-current', 'step');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();

  // If the ring is shown during the write, the replay also shows when the other nodes reported their commits.
  await page.getByRole('button', { name: 'Save it again' }).click();
  for (const keeper of keepers.filter((tab) => tab.id !== id)) {
    const committed = steps.filter({ hasText: `It is on the disk of ${names.get(keeper.id)}` });
    await expect(committed).toHaveCount(1);
  }

  // Of another tab's write, this tab sees only the messages that it gets.
  await page.getByRole('button', { name: 'Watch the last change by any tab' }).click();
  await openRing(other.page, 'Write');
  await other.page.getByRole('button', { name: 'Save it again' }).click();
  await expect(steps.first()).toContainText('sends a new version');
  await expect(steps).toHaveCount(3);
  await expect(other.page.getByTestId('life').getByRole('listitem').first()).toContainText('This tab saves');

  // A tab that does not keep the key sends it to the owners itself. The answer of the last owner may come after the receipt.
  const stranger = nth(
    tabs.filter((tab) => !owners.includes(tab.id)),
    0,
  );
  await openRing(stranger.page, 'Write');
  await stranger.page.getByRole('button', { name: 'Save it again' }).click();
  const life = stranger.page.getByTestId('life').getByRole('listitem');
  await expect(life.filter({ hasText: 'Done: ' })).toHaveCount(1);
  await expect(life.filter({ hasText: 'It is on the disk of this tab, as an extra copy' })).toHaveCount(1);
  // That copy counts for no quorum.
  const [before = '', outcome = ''] = (await life.allTextContents()).join('\n').split('Done: ');
  const confirmed = before.split('confirms it').length - 1;
  expect(confirmed).toBeGreaterThanOrEqual(2);
  expect(Number.parseInt(outcome, 10)).toBe(confirmed);
});

test('[AE-1] the ring shows how two tabs found the keys that one of them lacked, and then equal copies', async ({
  cluster,
}) => {
  const tabs = await cluster.open(3);
  await cluster.agreed();
  const { page } = nth(tabs, 0);
  const other = nth(tabs, 1);
  await openRing(page, 'Links');
  await expect(page.getByTestId('compared')).toContainText('All copies were equal');
  // With a second tab on its side, the write is synced. An unsynced one would be sent before a comparison finds it ([SYNC-4]).
  const otherSide = tabs.slice(1);
  await cluster.cut([nth(tabs, 0)], otherSide);
  expect((await other.put('tea', 'green')).quorum).toBe('met');
  await cluster.heal();
  const trees = page.getByTestId('trees');
  await expect(trees.getByRole('listitem')).toHaveText('tea⟵');
  const senders = await Promise.all(otherSide.map((tab) => nameOf(tab.page)));
  await expect(trees).toContainText(new RegExp(senders.join('|')));
  await expect(page.getByTestId('compared')).toContainText('All copies were equal');
  await expect(trees).toBeVisible();
  // The last difference is older than the last comparison.
  await expect(page.getByTestId('differed')).toContainText('ago.');
});

test('the Write view stops saying that a key is empty once it is written', async ({ cluster }) => {
  const tab = nth(await cluster.open(1), 0);
  await openRing(tab.page, 'Write');
  await tab.page.getByRole('button', { name: 'Save it again' }).click();
  const note = tab.page.locator('tb-write').getByText('Nothing is stored under this key yet.');
  await expect(note).toBeVisible();
  await tab.put('cart/main', { entries: [], seen: [] });
  await expect(tab.page.getByTestId('life')).toContainText('This tab saves');
  await expect(note).toHaveCount(0);
});
