/**
 * Names of fields that go with each request travel as one letter: in full, they would be a sixth of a
 * message with a small value. All others travel as they are. A change of this list needs a new protocol version ([NET-5]).
 */
export const names =
  'type id key seen live dot size time value hintFor reason strict settled told lease dots seq rttMs';

/** From A on. */
const letters = new Map(names.split(' ').map((name, at) => [name, String.fromCharCode(65 + at)]));
const namesByLetter = new Map([...letters].map(([name, letter]) => [letter, name]));

/** The name as it travels. */
export const shortOf = (name: string): string => letters.get(name) ?? name;

/** The full name of a field that has arrived. Throws for an invalid name. */
export function nameOf(travelled: unknown): string {
  if (typeof travelled !== 'string' || travelled === '__proto__') throw new TypeError('this names no field');
  return namesByLetter.get(travelled) ?? travelled;
}
