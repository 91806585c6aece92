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

test('after a double click on an element, a button of the application that cancels pointerdown gets its click', () => {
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

test('each quick click on a checkbox or on its label counts', () => {
  const label = document.body.appendChild(document.createElement('label'));
  const box = label.appendChild(Object.assign(document.createElement('input'), { type: 'checkbox' }));
  const text = label.appendChild(document.createElement('span'));
  let changes = 0;
  box.addEventListener('change', () => changes++);
  ignoreSecondClicks(label);

  for (const [at, target] of [box, box, text, text].entries()) click(target, at + 1);
  expect(changes).toBe(4);
});

test('a second click does not press what the first one has uncovered', () => {
  const backdrop = document.body.appendChild(document.createElement('div'));
  const box = document.body.appendChild(Object.assign(document.createElement('input'), { type: 'checkbox' }));
  let clicks = 0;
  box.addEventListener('click', () => clicks++);
  ignoreSecondClicks(backdrop);

  click(backdrop, 1);
  click(box, 2);
  expect(clicks).toBe(0);
});
