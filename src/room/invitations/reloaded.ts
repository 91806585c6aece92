/**
 * A reload with the invitation of a logout in the address. The user may have followed it to a login page, which has reloaded. Or
 * the tab's history has kept it from the previous account. A page cannot tell these apart.
 *
 * The invariant: only the user's answer ends the logout.
 */

const questions = {
  en: 'This link leads to a room that was removed from this device. Open that room again?',
  de: 'Dieser Link führt zu einem Raum, der von diesem Gerät entfernt wurde. Den Raum wieder öffnen?',
};

/** It is the browser's own dialog, since `pageInvitation` needs the answer at once, and a page need not have the elements. */
export function userWantsRoom(): boolean {
  const isGerman = /^de\b/i.test(globalThis.document?.documentElement?.lang ?? '');
  return globalThis.confirm?.(questions[isGerman ? 'de' : 'en']) === true;
}
