/** `tabring invitation`: lets members back into a kept room whose newest invitation is lost. */

import { WorkerClient } from '../src/keeper/node/backups/worker-client.ts';
import { damagedRecord, type KeeperFolder } from '../src/keeper/node/folder.ts';
import { listingOf, roomNamed } from '../src/keeper/node/listing.ts';
import type { RoomRecord } from '../src/keeper/record.ts';
import { UsageError } from '../src/node/commands/usage-error.ts';
import { formatInvitation, readInvitation } from '../src/room/invitations/invitation.ts';
import { isClosed } from '../src/room/invitations/invitation-url.ts';
import { isSecret } from '../src/room/secret/keys.ts';
import { recoveredWith } from '../src/room/secret/later-secret.ts';
import { isSealed, rootOf } from '../src/room/secret/sealed-secret.ts';
import { readArguments, unusedArgument } from './arguments.ts';
import { keeperAt, workerHelp } from './keeper-argument.ts';

export const help = `Usage: tabring invitation ROOM [--page URL] [--data DIR]
       tabring invitation RECOVERY_LINK --old LINK

Recovers access to a room on the keeper when its newest invitation is lost. Revoked invitations
stay revoked.

The first form prints a recovery link. A member opens it in a browser that has used the room before.

If the room is sealed and no such browser is left, a member runs the second form on their own machine.
It prints a working invitation without contacting a server. It accepts secrets as well as links.

A recovered invitation of a sealed room reads what the old one could. Values that were written after
a later revocation stay in the room, and only that revocation's invitation reads them.

  --page URL   your application's URL, used as the start of the link
  --data DIR   the folder passed to "tabring serve --keep"
  --data URL   ${workerHelp}
  --old LINK   the newest invitation to the room that the member has`;

export async function run(args: readonly string[]): Promise<void> {
  const options = { page: { type: 'string' }, data: { type: 'string' }, old: { type: 'string' } } as const;
  const { values, positionals } = readArguments({ args: [...args], options, allowPositionals: true });
  const [given, second] = positionals;
  if (given === undefined)
    throw new UsageError('name the room, as "tabring status" prints it, or give a recovery link and --old');
  if (second !== undefined) throw unusedArgument(second, 'this command takes one room, or one link in quotes');
  if (values.old !== undefined) return console.log(renewed(values.old, given, values.page));
  const keeper = keeperAt(values.data);
  printRecoveryLink(
    keeper instanceof WorkerClient ? await recordOn(keeper, given) : recordIn(keeper, given),
    values.page,
  );
}

async function recordOn(worker: WorkerClient, name: string): Promise<RoomRecord> {
  const { id, problem } = await worker.roomNamed(name);
  const record = worker.records.get(id);
  if (record === undefined) throw new Error(`room ${id}: ${problem}`);
  return record;
}

function recordIn(folder: KeeperFolder, name: string): RoomRecord {
  if (!folder.exists) throw new Error(`no server has kept rooms in ${folder.path}: name the right folder with --data`);
  const { id } = roomNamed(name, listingOf(folder).rooms);
  const record = folder.record(id) ?? folder.spareRecord(id);
  if (record === undefined) throw new Error(damagedRecord(folder.recordPath(id)));
  return record;
}

function printRecoveryLink(record: RoomRecord, page: string | undefined): void {
  if (record.secret === undefined) throw new Error('this room has no secret: anyone who knows its name can open it');
  // An application that passes the secret to `openStore` itself may use a name that no link can have.
  console.log(isClosed(record.room) ? formatInvitation(record, page) : record.secret);
  const effect = isSealed(record.secret)
    ? 'makes any old invitation work again, also on a lost phone'
    : 'is the current invitation';
  console.error(`This ${effect}. Give it only to a member you know.`);
}

function renewed(old: string, recovery: string, page = /https?:[^\s#]+/.exec(old)?.[0]): string {
  const [earlier = '', admission = ''] = [old, recovery].map((text) =>
    isSecret(text) ? text : readInvitation(text).secret,
  );
  const secret = recoveredWith(earlier, admission);
  if (!secret || (isSealed(secret) && rootOf(secret) === undefined))
    throw new Error(
      'these two do not belong together: give the recovery link first, and an invitation of the same room after --old',
    );
  if (isSealed(secret) && secret !== earlier)
    console.error(
      'This invitation reads the same values as the old one. If the old one was revoked, the page says how many later values it cannot read, and keeps them. Revoke once more, so that new values get a new key.',
    );
  return isSecret(old) ? secret : formatInvitation({ ...readInvitation(old), secret }, page);
}
