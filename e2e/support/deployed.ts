/** Tests with `tabring serve` as a process, of this build or of the last release. */
import { findNewerNode, withoutNewerNode } from '../../scripts/newer-node.mjs';
import { test as base } from '../../src/testing/playwright.ts';
import { type Deployment, prepareDeployment } from '../../tests/releases/deployment.ts';
import { skip } from './fixtures.ts';

export const test = base.extend<object, { deployment: Deployment }>({
  deployment: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) => {
      const node = findNewerNode();
      if (node === undefined) return skip(withoutNewerNode);
      await using deployment = await prepareDeployment(node);
      await use(deployment);
    },
    { scope: 'worker' },
  ],
});
