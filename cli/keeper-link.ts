/** `tabring keeper-link`: the link of a sealed room without the part that can read ([SEAL-3]). */
import { text } from 'node:stream/consumers';
import { formatInvitation, keeperSecretOf } from '../src/node/index.ts';
import { readInvitation } from '../src/node/invitation.ts';
import { readArguments, unusedArgument } from './arguments.ts';

export const help = `Usage: tabring keeper-link [LINK]

Prints a link that lets "tabring keep" store a sealed room without being able to read its values.
Run this command on your own machine, and copy only its output to the machine that keeps the room.
It contacts no server. You can also pass LINK in the environment variable TABRING_LINK or on
standard input.`;

export async function run(args: readonly string[]): Promise<void> {
  const { positionals } = readArguments({ args: [...args], options: {}, allowPositionals: true });
  const [given = process.env.TABRING_LINK || undefined, further] = positionals;
  if (further !== undefined) throw unusedArgument(further, 'this command takes one link, in quotes');
  if (given === undefined && process.stdin.isTTY) console.error('Paste the invitation link, press Enter, then Ctrl+D:');
  const { page, room, secret = '' } = readInvitation(given ?? (await text(process.stdin)));
  console.log(formatInvitation({ room, secret: keeperSecretOf(secret) }, page));
}
