/**
 * A reload with the invitation of a logout in the address ([INV-8]). The user may have followed it to a login page, which has reloaded. Or
 * the tab's history has kept it from the previous account. A page cannot tell these apart.
 *
 * The invariant: in a tab that has had a room, only the user's answer ends the logout. Any other tab has no such history.
 */
import { withStorage } from './with-storage.ts';

const note = 'tabring/had-room';

function writeNote(): void {
  withStorage((storage) => storage.setItem(note, 'true'), 'sessionStorage');
}

/** The note names no room, so it can outlast a logout. */
export function noteRoomOfTab(): void {
  writeNote();
  // The application's logout may clear the storage.
  globalThis.addEventListener?.('pagehide', writeNote);
}

/** False also if the browser refuses the storage. */
export const isNewTab = (): boolean => withStorage((storage) => !storage.getItem(note), 'sessionStorage') === true;

const questions = {
  en: 'This link leads to a room that was removed from this device. Open that room again?',
  de: 'Dieser Link führt zu einem Raum, der von diesem Gerät entfernt wurde. Den Raum wieder öffnen?',
};

/** It is the browser's own dialog, since `pageInvitation` needs the answer at once, and a page need not have the elements. */
export function userWantsRoom(): boolean {
  const isGerman = /^de\b/i.test(globalThis.document?.documentElement?.lang ?? '');
  return globalThis.confirm?.(questions[isGerman ? 'de' : 'en']) === true;
}
