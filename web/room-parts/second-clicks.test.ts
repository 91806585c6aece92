// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { ignoreSecondClicks } from './second-clicks.ts';

/** As a browser does it: a cancelled `pointerdown` is followed by a click, but by no other mouse event. */
function click(target: Element, detail: number): void {
  const init = { bubbles: true, cancelable: true, detail };
  const isAllowed = target.dispatchEvent(new PointerEvent('pointerdown', { ...init, pointerType: 'mouse' }));
  for (const type of isAllowed ? ['mousedown', 'mouseup', 'click'] : ['click'])
    target.dispatchEvent(new MouseEvent(type, init));
}

test('[APP-30] after a double click on an element, a button of the application that cancels pointerdown gets its click', () => {
  const pressed: string[] = [];
  const buttonOf = (name: string) => {
    const button = document.body.appendChild(document.createElement('button'));
    button.addEventListener('click', () => pressed.push(name));
    return button;
  };
  const [element, bold] = [buttonOf('element'), buttonOf('bold')];
  ignoreSecondClicks(element);
  bold.addEventListener('pointerdown', (event) => event.preventDefault());

  click(element, 1);
  click(element, 2);
  click(bold, 1);
  expect(pressed).toEqual(['element', 'bold']);
});
