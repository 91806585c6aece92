// Most buttons put something else under the pointer, which the second click of a double click must not press.
// A button with the attribute data-repeats gets the second click, even if the first one has moved it.
// If a checkbox, or any other element that is not a button, is still under the pointer, it gets the second click.
let first;
let button;
let control;
let clickedAt;
let isQuickTap = false;
let isSecond = false;

const listen = (type, listener) => addEventListener(type, listener, { capture: true });

// Safari on iOS does not count taps.
listen('pointerdown', ({ pointerType, timeStamp }) => {
  isSecond = false; // no mousedown follows if the page cancels this event
  isQuickTap = pointerType === 'touch' && timeStamp - clickedAt < 300;
});

// Other browsers also count quick taps on two neighbouring buttons.
listen('mousedown', ({ detail, x, y }) => {
  isSecond = (detail > 1 || isQuickTap) && Math.hypot(x - first?.x, y - first?.y) < 24;
});

for (const type of ['mousedown', 'mouseup', 'dblclick']) {
  listen(type, (event) => {
    if (isSecond && button) ignore(event); // a double click on text still selects a word
  });
}

listen('click', (event) => {
  if (event.detail === 0) return; // by the keyboard, or by a script
  clickedAt = event.timeStamp;
  if (isSecond && (button || controlOf(event) !== control)) {
    ignore(event);
    if (button?.hasAttribute('data-repeats') && button.checkVisibility()) button.click();
  } else {
    first = event;
    button = event.composedPath().find((part) => part.matches?.('button, a, summary'));
    control = controlOf(event);
  }
});

/** A click on a label is one on its control. */
function controlOf(event) {
  const path = event.composedPath();
  return path.find((part) => part instanceof HTMLLabelElement)?.control ?? path[0];
}

function ignore(event) {
  event.preventDefault();
  event.stopImmediatePropagation();
}
