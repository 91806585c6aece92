/** The argument of `rooms` on any host. The id of a user whose login has expired is undefined, and must not stand for all accounts. */

/** Undefined only without an argument. Throws a TypeError for anything but a string. */
export function ownerIn(args: readonly unknown[]): string | undefined {
  const [owner] = args;
  if (args.length === 0) return undefined;
  if (typeof owner === 'string') return owner;
  throw new TypeError(
    `rooms: the owner is ${owner === undefined || owner === null ? owner : 'not a string'}: pass it as the hook returned it. For the rooms of all accounts, call rooms() without an argument`,
  );
}
