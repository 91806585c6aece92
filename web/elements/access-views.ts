/** The views in which the user invites, shuts devices out, and logs out. The invariant: none destroys a last copy without a warning ([SEC-29]). */
import { html, nothing } from 'lit';
import {
  formatInvitation,
  joinBranches,
  openSync,
  resolveSetAside,
  revocationOf,
  revokeInvitation,
  type Store,
} from '../../src/index.ts';
import { isLoopback, qrCode } from '../room-parts/qr-code.ts';
import type { TextName } from './english.ts';
import { saveBackup } from './save-backup.ts';
import type { Menu, View } from './view.ts';

/** The room's invitation, if it works. Only an open store hears that it was replaced. */
export function validLinkOf({ store, link }: Menu): string | undefined {
  const state = store && openSync(store).snapshot();
  return state && !state.replaced && !state.revoking ? link : undefined;
}

/** `secret`: that of a revocation whose outcome is unknown. The page's address does not have it yet. */
export const invitation = (title: TextName, note: TextName, secret?: string): View => ({
  title,
  content(menu) {
    const { options, button, field, tell } = menu;
    const { say } = menu.words;
    const link =
      secret && options ? formatInvitation({ room: options.room, secret }, location.href) : validLinkOf(menu);
    if (link === undefined) return html`<p>${say('noValidLink')}</p>`;
    const copy = async (): Promise<void> => {
      try {
        await navigator.clipboard.writeText(link);
        tell('copied');
      } catch {
        // Pages have a clipboard only on https and on localhost.
        field()?.focus();
        field()?.select();
        tell('copyYourself');
      }
    };
    const share = () => navigator.share({ title: document.title, url: link });
    return html`${secret ? html`<p part="notice" class="warning">${say('shutOutUnknown')}</p>` : nothing}
      <p>${say(note)} ${isLoopback(link) ? say('localLink') : nothing}</p>
      ${typeof navigator.share === 'function' ? button(say('share'), share, 'primary') : nothing}
      ${button(say('copy'), copy)}
      ${qrCode(link, say('qrCode'))}
      <textarea readonly rows="5" dir="ltr" aria-label=${say('invitation')} .value=${link}></textarea>`;
  },
});

const question = (title: TextName, text: TextName, yes: TextName, act: (menu: Menu) => Promise<void>): View => ({
  title,
  content(menu) {
    const { say } = menu.words;
    return html`<p>${say(text)}</p>${menu.button(say(yes), () => act(menu), 'danger')}`;
  },
});

const result = (title: TextName, text: TextName): View => ({
  title,
  content: ({ words }) => html`<p>${words.say(text)}</p>`,
});

export function showNewInvitation({ show }: Menu, store: Store<unknown>): void {
  const { isConfirmed = true, secret } = revocationOf(store) ?? {};
  show(isConfirmed ? invitation('invite', 'shutOutDone') : invitation('invite', 'unconfirmedNote', secret));
}

export const shutOut = (store: Store<unknown>): View =>
  question('shutOut', 'shutOutQuestion', 'shutOutYes', async (menu) => {
    await revokeInvitation(store).catch((error: unknown) => {
      if (!openSync(store).snapshot().revoking) throw error;
    });
    showNewInvitation(menu, store);
  });

export const setAside = (store: Store<unknown>): View => ({
  title: 'setAside',
  content({ words: { say }, button, show }) {
    const decide = async (decision: 'bring' | 'discard'): Promise<void> => {
      await resolveSetAside(store, decision);
      show(result('setAside', decision === 'bring' ? 'broughtAlong' : 'discarded'));
    };
    const askAgain = question('setAside', 'discardQuestion', 'discard', () => decide('discard'));
    return html`<p>${say('setAsideQuestion')}</p>
      ${button(say('bringAlong'), () => decide('bring'), 'primary')}
      ${button(say('discard'), () => show(askAgain), 'danger')}`;
  },
});

export const branches = (store: Store<unknown>): View =>
  question('branches', 'branchesQuestion', 'branchesYes', async ({ show }) => {
    await joinBranches(store);
    show(openSync(store).snapshot().setAside ? setAside(store) : invitation('invite', 'branchesJoined'));
  });

/** `isElsewhere` holds for the life of the view, so that "Log out" never takes the place of another button. */
export const remove = (isElsewhere: boolean): View => ({
  title: 'remove',
  content(menu) {
    const { store, button } = menu;
    const { say } = menu.words;
    const ownInvitation =
      store &&
      revocationOf(store) &&
      html`<p class="warning">${say('lastInvitation')}</p>${button(say('newInvitation'), () => showNewInvitation(menu, store))}`;
    return html`<p>${say('removeQuestion')} ${say('linkInHistory')}</p>
      ${isElsewhere ? nothing : html`<p class="warning">${say('lastCopy')}</p>`}
      ${store && !isElsewhere ? button(say('backup'), (signal) => saveBackup(menu, store, signal)) : nothing}
      ${ownInvitation ?? nothing}
      ${button(say('removeYes'), () => logOut(menu), 'danger')}`;
  },
});

async function logOut({ store, erase, show }: Menu): Promise<void> {
  try {
    await erase(false);
  } catch (error) {
    if (Object(error).code !== 'unsynced') throw error;
    const force = () => erase(true);
    if (store && openSync(store).snapshot().revoking)
      show(question('remove', 'unconfirmedQuestion', 'unconfirmedYes', force));
    else show(question('remove', 'unsyncedQuestion', 'unsyncedYes', force));
  }
}
