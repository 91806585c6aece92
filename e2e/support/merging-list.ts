/** The model of bare-page/merging.ts for `ring.play`. */
import type { RingTab } from '../../src/testing/playwright.ts';
import type { Model } from '../../src/testing/search/index.ts';

export const mergingList: Model<RingTab, string[]> = {
  actions: {
    async add({ page }, { id }) {
      await page.getByLabel('New item').fill(`item ${id}`);
      await page.keyboard.press('Enter');
    },
  },
  read: ({ page }) => page.getByRole('listitem').allTextContents(),
  check(items, { acknowledged }) {
    const lost = acknowledged.find(({ id }) => !items.includes(`item ${id}`));
    if (lost) throw new Error(`item ${lost.id} is lost`);
  },
};
