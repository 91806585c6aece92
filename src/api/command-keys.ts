/** The keys in which the pages of a room command each other. They are no data of the room, so no view shows them. */

/** The prefix of all keys of commands, and of no other keys. */
export const commandKeys = '~control/';

export const isCommandKey = (key: string): boolean => key.startsWith(commandKeys);
