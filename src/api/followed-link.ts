/** What `pageInvitation` and the elements tell each other about a link that the user has followed. The elements have their own copy of this module. */

const note = 'tabring/followed';

/** The user has chosen this link within the page. The reload that opens it counts as following it. */
export function noteFollowed(link: string): void {
  const hash = /#\/r\/.*/s.exec(link)?.[0];
  try {
    if (hash) sessionStorage.setItem(note, hash);
  } catch {
    // Without storage, the link opens unless a router removes it.
  }
}

/** Returns the hash of that link only once. */
export function takeFollowed(): string | null {
  try {
    const hash = sessionStorage.getItem(note);
    sessionStorage.removeItem(note);
    return hash;
  } catch {
    return null;
  }
}

const key = Symbol.for('tabring.skipped-invitation');
const page: typeof globalThis & { [key]?: boolean } = globalThis;

/** Whether the badge has to tell the user that the page is not in the room of their invitation. */
export const isInvitationSkipped = (): boolean => page[key] === true;

export function setInvitationSkipped(isSkipped: boolean): void {
  page[key] = isSkipped;
}
