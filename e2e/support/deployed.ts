/** Tests with `tabring serve` as a process, of this build or of the last release. */
import { test as base } from '../../src/testing/playwright.ts';
import { type Deployment, prepareDeployment } from '../../tests/releases/deployment.ts';

export const test = base.extend<object, { deployment: Deployment }>({
  deployment: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) => {
      await using deployment = await prepareDeployment();
      await use(deployment);
    },
    { scope: 'worker' },
  ],
});
