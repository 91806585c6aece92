/** Previews a text with and without a restore that has met a concurrent edit, and lets the user choose. */

import { html } from 'lit';
import { openSync, type Store } from '../../src/index.ts';
import { keepsSnapshots } from '../../src/store/extensions/keeper-snapshots.ts';
import { conflictsOf } from '../../src/store/internals.ts';
import type { TextName } from './english.ts';
import { saveBackup } from './save-backup.ts';
import type { Menu, View } from './view.ts';

const ended = (text: TextName): View => ({
  title: 'compareTexts',
  content: ({ words }) => html`<p>${words.say(text)}</p>`,
});

/** Shows the first conflict. The badge's notice stays while there are others. */
export function showConflict(menu: Menu, store: Store<unknown>): void {
  const document = conflictsOf(store).first;
  const conflict = document?.conflicts[0];
  if (!conflict) return;
  const [now, without] = [document.text(), conflict.text()];
  const keep = (): Promise<void> => conflict.dismiss().then(() => menu.show(ended('conflictKept')));
  const goBack = async (signal: AbortSignal): Promise<void> => {
    // The present text must outlast this: in a backup, or in the snapshot that the keeper takes for any restore ([DAY-1]).
    const { saved, saving } = openSync(store).snapshot();
    if (saving || saved !== 'server' || !keepsSnapshots(store)) await saveBackup(menu, store, signal);
    signal.throwIfAborted();
    await conflict.restore();
    menu.show(ended('conflictUndone'));
  };
  menu.show({
    title: 'compareTexts',
    content({ words: { say }, button }) {
      const version = (label: TextName, text: string) =>
        html`<p class="label" aria-hidden="true">${say(label)}</p>
          <div class="version" role="region" aria-label=${say(label)} tabindex="0" dir="auto">${text}</div>`;
      return html`<p>${say('conflictNote')}</p>
        ${version('conflictNow', now)}${version('conflictWithout', without)}
        ${button(say('conflictKeep'), keep)}${button(say('conflictGoBack'), goBack, 'danger')}`;
    },
  });
}
