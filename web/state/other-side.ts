/**
 * Opens a window on the other side of a split. The window is a new node, since a closed tab's node has a side already, and that
 * side's data.
 */
import { newNodeNote } from '../../src/browser/identity/identity.ts';
import { remember } from '../../src/browser/identity/web-storage.ts';
import { randomId } from '../../src/runtime/random-id.ts';
import { sideMarks } from './network-partition.ts';

/** In px. */
const width = 480;

/** If the screen has no space to the right of this window, the new one stands to its left, or covers its left edge: the cart is on the right. */
export function openOtherSide(ownSide: number): void {
  const url = new URL(location.href);
  url.search = sideMarks[1 - ownSide] ?? '';
  const screenStart = Number(Reflect.get(screen, 'availLeft') ?? 0);
  const right = screenX + outerWidth;
  const left = right + width <= screenStart + screen.availWidth ? right : Math.max(screenStart, screenX - width);
  window.open(url, '_blank', `noopener,popup,left=${left},top=${screenY},width=${width},height=${innerHeight}`);
}

/** Call it in each page before its store opens. */
export function takeSideFromUrl(): void {
  const mark = sideMarks.find((each) => location.search === `?${each}`);
  if (mark) remember(() => sessionStorage, newNodeNote, mark + randomId().slice(mark.length));
}

/** Call it when the store has opened: in other rooms, this tab is a node like any other. */
export function forgetSide(): void {
  try {
    sessionStorage.removeItem(newNodeNote);
  } catch {
    // Storage is forbidden here, so there is no note.
  }
}
