/** The page that takes the application's place after a logout. */
import { pageButtonStyle } from './styles.ts';
import type { Words } from './words.ts';

export function showRemovedPage({ say }: Words): void {
  const note = Object.assign(document.createElement('p'), { textContent: `${say('removed')} ${say('linkInHistory')}` });
  note.setAttribute('role', 'alert');
  // An installed app has no button that reloads it.
  const next = Object.assign(document.createElement('button'), { textContent: say('continue') });
  next.style.cssText = pageButtonStyle.cssText;
  next.addEventListener('click', () => location.reload());
  // The menu, which would open an invitation from the address bar, goes with the body.
  addEventListener('hashchange', () => location.hash.startsWith('#/r/') && location.reload());
  document.body.replaceChildren(note, next);
  next.focus();
}
