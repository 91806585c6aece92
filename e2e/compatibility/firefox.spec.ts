/** A room with one tab in Firefox and one in Chromium. Both are driven in the same way, by scripts in their pages. */
import { expect } from '@playwright/test';
import { limits } from '../../src/core/limits.ts';
import { Firefox } from '../support/firefox.ts';
import { skip, test } from '../support/fixtures.ts';
import { Restartable } from '../support/restartable.ts';

/** Runs in the page: all elements, also those in shadow roots. */
function elementsIn(root: ParentNode): HTMLElement[] {
  const own = [...root.querySelectorAll<HTMLElement>('*')];
  return own.flatMap((element) => [element, ...(element.shadowRoot ? elementsIn(element.shadowRoot) : [])]);
}

/** Calls the function in the tab, with the elements that match the selector. */
const withElements = <R>(
  tab: Restartable,
  selector: string,
  work: (found: HTMLElement[], text: string) => R,
  text = '',
): Promise<R> =>
  tab.evaluate(
    `(${work})((${elementsIn})(document).filter((element) => element.matches(${JSON.stringify(selector)})), ${JSON.stringify(text)})`,
  );

/** Waits for a link or button with this name, and presses it once. */
async function press(tab: Restartable, name: string): Promise<void> {
  const click = (controls: HTMLElement[], name: string): boolean => {
    const control = controls.find((each) => (each.ariaLabel ?? each.textContent)?.trim() === name);
    control?.click();
    return control !== undefined;
  };
  await expect.poll(() => withElements(tab, 'a, button:enabled', click, name), `a control "${name}"`).toBe(true);
}

const expectHealth = (tab: Restartable, text: string): Promise<void> =>
  expect.poll(() => withElements(tab, '[data-testid=health]', ([health]) => health?.textContent ?? '')).toContain(text);

const expectCart = (tab: Restartable, items: readonly string[]): Promise<void> =>
  expect
    .poll(() => withElements(tab, 'li.line', (lines) => lines.map((line) => line.dataset.item).sort()))
    .toEqual(items);

const nodeOf = (tab: Restartable): Promise<string> => tab.evaluate('tabring.view().self.id');

test('[NET-1] [SEC-1] [ID-1] Firefox and Chromium share a cart through a partition, a reload and a restart, and values of 1 MiB', async ({
  server,
}) => {
  const reason = Firefox.unavailable();
  if (reason !== undefined) return skip(reason);
  test.setTimeout(300_000);
  await using firefox = await Restartable.start('Firefox');
  await using chromium = await Restartable.start('Chromium');
  const both: readonly Restartable[] = [firefox, chromium];

  await test.step('Chromium joins by the invitation of Firefox', async () => {
    await firefox.goto(server.url);
    await expectHealth(firefox, '5 tabs connected');
    await chromium.goto(await firefox.evaluate<string>('location.href'));
    for (const tab of both) await expectHealth(tab, '2 tabs connected');
  });

  await test.step('they share a cart', async () => {
    await press(firefox, 'Add Honey');
    for (const tab of both) await expectCart(tab, ['honey']);
  });

  await test.step('both edit it during a partition, and the edits merge', async () => {
    for (const name of ['Ring', 'Faults, settings, files', 'Split in two halves', 'Shop']) await press(firefox, name);
    for (const tab of both) await expectHealth(tab, 'cut off from');
    await press(firefox, 'Add Lemons');
    await press(chromium, 'Add Eggs');
    await press(chromium, 'Remove Honey');
    await expectCart(firefox, ['honey', 'lemon']);
    await expectCart(chromium, ['eggs']);
    await press(firefox, 'Heal the network');
    for (const tab of both) await expectCart(tab, ['eggs', 'lemon']);
  });

  await test.step('each is the same node after a reload, and links again', async () => {
    for (const reloaded of both) {
      const node = await nodeOf(reloaded);
      await reloaded.reload();
      await expectHealth(reloaded, '2 tabs connected');
      for (const tab of both) await expectHealth(tab, '2 tabs connected');
      expect(await nodeOf(reloaded)).toBe(node);
      await expectCart(reloaded, ['eggs', 'lemon']);
    }
  });

  await test.step('the longest value travels whole in both directions', async () => {
    // JSON adds two quotes.
    const length = limits.valueBytes - 2;
    for (const [writer, reader] of [both, both.toReversed()]) {
      if (writer === undefined || reader === undefined) throw new Error('two tabs');
      const key = `from ${await nodeOf(writer)}`;
      // No two pieces are alike, so a frame in the wrong place would show.
      const value = Array.from({ length: length / 2 }, (_, at) => at)
        .join(' ')
        .slice(0, length);
      await writer.call(async ({ key, value }) => void (await tabring.put(key, value)), { key, value });
      const isStoredHere = async (key: string): Promise<boolean> => {
        for await (const held of tabring.held()) if (held.key === key) return true;
        return false;
      };
      await expect.poll(() => reader.call(isStoredHere, key)).toBe(true);
      const values = await reader.call(async (key) => (await tabring.get(key, { r: 1 })).values, key);
      expect(values.map((read) => read === value)).toEqual([true]);
    }
  });

  await test.step('each has the cart by itself after a restart of its browser', async () => {
    const address = await firefox.evaluate<string>('location.href');
    for (const browser of both) await browser.restart('quit');
    for (const browser of both) {
      await browser.goto(address);
      await expectCart(browser, ['eggs', 'lemon']);
      await browser.goto('about:blank');
    }
  });
});
