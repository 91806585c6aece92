/** The message of the alarm `unreadable`, and the way back to its number for pages in other languages ([SEAL-9]). */

export const unreadableMessage = (count: number): string =>
  `This invitation cannot read ${count} of the values that this tab has loaded, since they were written with another one. ` +
  "They stay in the room: open it with a member's newest invitation to read them.";

/** Undefined for any other message. */
export const unreadableCountIn = (message: string): string | undefined =>
  /^This invitation cannot read (\d+)/.exec(message)?.[1];
