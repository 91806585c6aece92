/**
 * Keeps what the user types or pastes into a field from the page. Outside a shadow root, an event's target is the host. So the
 * page cannot see that a field has the focus, and would take the keys for its shortcuts.
 *
 * The invariant: the page gets a key's `keyup` if it has got its `keydown`, since libraries for shortcuts count the keys that are down.
 */

const types = ['keydown', 'keypress', 'keyup', 'paste', 'copy', 'cut', 'beforeinput'];
/** Focus traps and dialogs of the page need them. */
const leavingKeys = ['Tab', 'Escape'];

/**
 * Stops these events at `target`, before any later listener. `isOwn`: whether a field is the caller's.
 * With `capture`, the fields cannot listen for them, and `input` passes.
 */
export function keepTyping(
  target: EventTarget,
  phase: 'capture' | 'bubble',
  isOwn = (_field: Element): boolean => true,
): void {
  const keptDown = new Set<string>();
  const isKept = (event: Event): boolean => {
    const [field] = event.composedPath();
    const isInField = field instanceof Element && field.matches('input, select, textarea') && isOwn(field);
    if (!(event instanceof KeyboardEvent)) return isInField;
    if (event.type === 'keyup') return keptDown.delete(event.code);
    const isTyped = isInField && !leavingKeys.includes(event.key);
    if (event.type === 'keydown' && !isTyped) keptDown.delete(event.code);
    else if (event.type === 'keydown' && !event.repeat) keptDown.add(event.code);
    return isTyped;
  };
  const capture = phase === 'capture';
  for (const type of capture ? types : [...types, 'input'])
    target.addEventListener(type, (event) => isKept(event) && event.stopImmediatePropagation(), capture);
}
