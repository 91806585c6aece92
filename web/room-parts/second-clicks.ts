/**
 * The second click of a double click does nothing else. Most buttons change their meaning, or put something else under the
 * pointer. A button with the attribute `data-repeats`, such as +, gets the second click, even if the first one has moved it.
 * If a checkbox, or any other element that is not a button, is still under the pointer, it gets the second click.
 *
 * The templates have the same rule in src/double-click.js.
 */

/** In px. Browsers also count quick taps on two neighbouring buttons as a double tap. */
const samePlace = 24;
/** Safari on iOS does not count taps. */
const doubleTapMs = 300;

/** Follows the last first click, until the user presses anything anew. */
let following: AbortController | undefined;

/** Applies to each double click that begins within `surface`, wherever its second click lands. */
export function ignoreSecondClicks(surface: EventTarget): void {
  surface.addEventListener('click', follow, { capture: true });
}

/** A click on a label is one on its control. */
function controlOf(event: Event): EventTarget | undefined {
  const path = event.composedPath();
  return path.find((part) => part instanceof HTMLLabelElement)?.control ?? path[0];
}

function follow(first: Event): void {
  // A click by the keyboard or by a script has the count 0.
  if (!(first instanceof MouseEvent) || first.detail === 0) return;
  const button = first
    .composedPath()
    .find((part): part is HTMLElement => part instanceof HTMLElement && part.matches('button, a, summary'));
  const control = controlOf(first);
  let clickedAt = first.timeStamp;
  let isQuickTap = false;
  let isSecond = false;

  const touch = ({ pointerType, timeStamp }: PointerEvent): void => {
    isSecond = false; // no mousedown follows if the page cancels this event
    isQuickTap = pointerType === 'touch' && timeStamp - clickedAt < doubleTapMs;
  };
  const press = ({ detail, clientX, clientY }: MouseEvent): void => {
    isSecond = (detail > 1 || isQuickTap) && Math.hypot(clientX - first.clientX, clientY - first.clientY) < samePlace;
    if (!isSecond) following?.abort();
  };
  const ignore = (event: MouseEvent): void => {
    if (!isSecond || event.detail === 0) return;
    // A double click on text still selects a word.
    if (!button && (event.type !== 'click' || controlOf(event) === control)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.type !== 'click') return;
    clickedAt = event.timeStamp;
    if (button?.hasAttribute('data-repeats') && button.checkVisibility()) button.click();
  };

  following?.abort();
  following = new AbortController();
  const options = { capture: true, signal: following.signal };
  addEventListener('pointerdown', touch, options);
  addEventListener('mousedown', press, options);
  for (const type of ['mousedown', 'mouseup', 'click', 'dblclick'] as const) addEventListener(type, ignore, options);
}
