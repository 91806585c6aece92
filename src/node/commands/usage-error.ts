/** A mistake in the arguments of a command. The message is followed by a pointer to `--help`. */
export class UsageError extends Error {}
