/** Walks a page of the demo by keyboard. */
import type { Page } from '@playwright/test';

/** Presses Tab until the end of the page. Returns the controls that Tab should reach, and did not. */
export async function missedByTab(page: Page): Promise<string[]> {
  const walk = await page.evaluateHandle(() => {
    const below = (root: ParentNode): HTMLElement[] =>
      [...root.querySelectorAll<HTMLElement>('*')].flatMap((one) => [
        one,
        ...(one.shadowRoot ? below(one.shadowRoot) : []),
      ]);
    const left = new Set(
      below(document).filter(
        (one) =>
          one.matches('a[href], button, input, select, summary, [tabindex]') &&
          one.tabIndex >= 0 &&
          !one.matches(':disabled') &&
          one.checkVisibility({ visibilityProperty: true }),
      ),
    );
    let first: Element | undefined;
    /** Whether Tab goes on: the focus is on the page, and not back where it began. */
    const goOn = (): boolean => {
      let element = document.activeElement;
      while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
      if (element === null || element === document.body || element === first) return false;
      first ??= element;
      if (element instanceof HTMLElement) left.delete(element);
      return true;
    };
    return { goOn, left };
  });
  // A scene may have moved the focus.
  await page.locator('button.skip').focus();
  while (await walk.evaluate(({ goOn }) => goOn())) await page.keyboard.press('Tab');
  return walk.evaluate(({ left }) => [...left].map((one) => `${one.localName} ${one.ariaLabel ?? one.textContent}`));
}
