/** The picture of the ring by itself, and on the projector. The gallery has both, so these tests open no room. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Picture } from '../../web/picture/picture.ts';
import type { SceneNode } from '../../web/picture/scene.ts';
import { test } from '../support/fixtures.ts';

const family = '👩‍👩‍👧‍👦';

const tabs = (count: number, sideOf: (at: number) => number = () => 0): SceneNode[] =>
  Array.from({ length: count }, (_, at) => ({
    id: `n${at}`,
    name: `Walrus ${10 + at}`,
    slot: at,
    state: sideOf(at) > 0 ? 'cut' : 'up',
    side: sideOf(at),
    isSelf: at === 0,
  }));

/** A picture in a page that has the strict security policy of the demo, and none of its styles. */
async function barePicture(page: Page, url: string): Promise<Locator> {
  await page.goto(`${url}/#/states/projector`);
  await expect(page.locator('tb-gallery[data-shown="projector"]')).toBeAttached();
  await page.evaluate(() => {
    for (const sheet of document.styleSheets) sheet.disabled = true;
    document.addEventListener('securitypolicyviolation', ({ violatedDirective }) => reportError(violatedDirective));
    document.body.replaceChildren(document.createElement('tb-picture'));
  });
  return page.locator('tb-picture');
}

/** Returns whether the picture has begun to move. */
const show = (picture: Locator, nodes: readonly SceneNode[], width = 560, height = 360): Promise<boolean> =>
  picture.evaluate(
    async (picture: Picture, { nodes, width, height }) => {
      Object.assign(picture.style, { width: `${width}px`, height: `${height}px` });
      for (let frame = 0; frame < 600 && picture.size.height !== height; frame++)
        await new Promise(requestAnimationFrame);
      picture.nodes = nodes;
      picture.owners = Array.from({ length: 256 }, (_, at) => `n${at % nodes.length}`);
      const moves: MutationRecord[] = [];
      const watch = new MutationObserver((records) => moves.push(...records));
      watch.observe(picture, { attributeFilter: ['moving'] });
      await picture.updateComplete;
      moves.push(...watch.takeRecords());
      watch.disconnect();
      return moves.length > 0;
    },
    { nodes, width, height },
  );

const boxesOf = (locator: Locator): Promise<DOMRect[]> =>
  locator.evaluateAll((all) => all.map((element) => element.getBoundingClientRect().toJSON()));

/** Asserts that one cut runs between the two sides, with these numbers of discs on its left and its right. */
async function expectHalves(picture: Locator, left: number, right: number): Promise<void> {
  await expect(picture.locator('.cut')).toHaveCount(1);
  await expect(picture).not.toHaveAttribute('moving');
  const [cut = new DOMRect()] = await boxesOf(picture.locator('.cut-line'));
  const near = await boxesOf(picture.locator('[data-side="0"]'));
  const far = await boxesOf(picture.locator('[data-side="1"]'));
  expect(near.map((disc) => disc.right < cut.left)).toEqual(Array(left).fill(true));
  expect(far.map((disc) => disc.left > cut.right)).toEqual(Array(right).fill(true));
}

test('a split parts the ring and healing closes it, in colour, without the styles of the page', async ({
  page,
  server,
}) => {
  const errors: unknown[] = [];
  page.on('pageerror', (error) => errors.push(error));
  const picture = await barePicture(page, server.url);
  await show(picture, tabs(5));
  const fills = await picture
    .locator('.share .part')
    .evaluateAll((all) => all.map((arc) => getComputedStyle(arc).fill));
  expect(new Set(fills).size).toBe(5);
  await expect(picture.locator('.face').first()).toHaveCSS('fill', 'rgb(255, 255, 255)');
  const whole = await boxesOf(picture.locator('[data-node]'));

  const halves = tabs(5, (at) => at % 2);
  await picture.evaluate((picture: Picture) => {
    picture.links = ['n1', 'n2', 'n3', 'n4'].map((to, at) => ({ from: 'n0', to, state: at % 2 ? 'open' : 'cut' }));
  });
  expect(await show(picture, halves)).toBe(true);
  await expectHalves(picture, 3, 2);
  await expect(picture.locator('.link')).toHaveCount(0);
  await expect(picture.getByRole('img')).toHaveAccessibleName(
    /Walrus 10, Walrus 12, and Walrus 14; Walrus 11 and Walrus 13/,
  );
  expect(await show(picture, tabs(5))).toBe(true);
  await expect(picture).not.toHaveAttribute('moving');
  await expect(picture.locator('.cut')).toHaveCount(0);
  expect(await boxesOf(picture.locator('[data-node]'))).toEqual(whole);

  await page.emulateMedia({ reducedMotion: 'reduce' });
  expect(
    await show(
      picture,
      tabs(5, (at) => Math.min(1, at)),
    ),
  ).toBe(false);
  await expectHalves(picture, 1, 4);
  await show(
    picture,
    tabs(6, (at) => at % 3),
  );
  await expect(picture.locator('.cut-line')).toHaveAttribute('d', /^(M[^M]+){3}$/);
  expect(errors).toEqual([]);
});

test('“you” and other names stay in a crowd, emoji stay whole, and a kept node is marked', async ({ page, server }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const picture = await barePicture(page, server.url);
  for (const nodes of [tabs(1), tabs(5), tabs(20), tabs(20, (at) => at % 2)]) {
    await show(picture, nodes, 358, 170);
    await expect(picture.getByText('you', { exact: true })).toBeVisible();
    expect(await picture.locator('.name').count()).toBeGreaterThanOrEqual(Math.min(nodes.length, 6));
    await show(picture, nodes, 800, 600);
    await expect(picture.locator('.name')).toHaveCount(nodes.length);
  }

  const others = [{ name: 'Ada Lovelace' }, { name: family.repeat(16) }, { name: 'Shelf', isKept: true }];
  await show(
    picture,
    tabs(3).map((node, at) => ({ ...node, ...others[at] })),
  );
  await expect(picture.locator('.initials')).toHaveText(['AL', family, 'S']);
  await expect(picture.locator('.name').nth(1)).toHaveText(new RegExp(`^(${family})+…$`));
  await expect(picture.locator('.kept')).toHaveCount(1);
  await expect(picture.getByRole('button', { name: 'Shelf, up, kept node' })).toBeVisible();
});

for (const [scene, count] of [
  ['projector-sixteen', 16],
  ['projector-twenty', 20],
] as const) {
  test(`the projector shows ${count} tabs, the whole cart and the code, also at 1024 × 768`, async ({
    page,
    server,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`${server.url}/#/states/${scene}`);
    await expect(page.locator(`tb-gallery[data-shown="${scene}"]`)).toBeAttached();
    const projector = page.locator('tb-projector');
    const picture = projector.locator('tb-picture');
    // A link to this machine has no code. Nothing opens this one.
    await projector.evaluate((element) => Object.assign(element, { link: 'https://tabring.example/#/r/class' }));
    const expectAllInView = async (button: string): Promise<void> => {
      for (const [width, height] of [
        [1024, 768],
        [1366, 768],
        [1920, 1080],
      ] as const) {
        await page.setViewportSize({ width, height });
        await expect(projector.getByRole('listitem')).toHaveCount(12);
        const parts = [
          projector.getByRole('listitem').last(),
          projector.getByRole('img', { name: 'QR code' }),
          picture,
        ];
        for (const part of [...parts, projector.getByRole('button', { name: button })])
          await expect(part, `${width} × ${height}`).toBeInViewport({ ratio: 0.99 });
        await expect(picture.locator('.name')).toHaveCount(count);
      }
    };
    await expect(projector.getByRole('heading', { level: 1 })).toHaveText(`${count} tabs connected`);
    await expectAllInView('Split in two halves');
    // The gallery's store cuts only the links to members, so the scene with visitors is not split.
    if (scene === 'projector-sixteen') return;

    await projector.getByRole('button', { name: 'Split in two halves' }).click();
    await expect(projector.getByTestId('remark')).toContainText(`Left: ${count / 2} tabs. Right: ${count / 2} tabs.`);
    await expectAllInView('Reconnect');
    await page.setViewportSize({ width: 1280, height: 560 });
    await expect(projector.getByRole('listitem').last()).toBeInViewport({ ratio: 0.99 });
    await expect(() => expectHalves(picture, count / 2, count / 2)).toPass();
  });
}
