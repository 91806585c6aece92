/** The keys in which Tabring describes a room, such as its name. An application meets them only if it asks for their prefix. */

export const roomKeys = 'tabring.room/';

/** The stored prefix of the records of a sealed room's data keys. Applications never meet them. */
export const keyRecords = `${roomKeys}keys/`;

/** Whether a listing or a watch of this prefix leaves the key out. */
export const isHidden = (key: string, prefix = ''): boolean => key.startsWith(roomKeys) && !prefix.startsWith(roomKeys);

/** An option of `keys` by which an export gets the whole room. The symbol is registered, since the inspector exports with its own copy of the package. */
export const withRoomKeys: unique symbol = Symbol.for('tabring.with-room-keys');
