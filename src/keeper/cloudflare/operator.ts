/** The operator's calls that involve several objects: for `keeperOf`, and for the command `tabring`. */

import { labelOf } from '../../room/revocation/successor.ts';
import type { KeptRoom } from '../../server/admit.ts';
import * as v from '../../wire/validation/valibot.ts';
import { invitationIdOf } from '../invitation-id.ts';
import type { OperatorCalls } from '../operator-calls.ts';
import { isRoomId, recordSchema } from '../record.ts';
import { nameAtServer } from '../same-room.ts';
import { possibleTombstonesOf, tombstonesOf } from '../tombstones.ts';
import { fingerprintOf } from './calls.ts';
import { problemsOf } from './health.ts';
import { logFailure, type Objects } from './objects.ts';

/** A room's figures take a request of its object, and Cloudflare limits the requests that one call of a Worker makes. */
const roomsWithFigures = 400;

export async function* listRooms(objects: Objects, owner: string | undefined): AsyncGenerator<KeptRoom> {
  let count = 0;
  for (let after: string | undefined = ''; after !== undefined;) {
    const rooms: KeptRoom[] = await objects.of('ledger').list({ owner, after });
    for (const room of rooms) {
      const found = count++ < roomsWithFigures && (await objects.of('room', room.id).describe().catch(logFailure));
      yield found
        ? { ...room, invitationId: invitationIdOf(found.record), bytes: found.bytes, usedAt: found.record.usedAt }
        : room;
    }
    after = rooms.at(-1)?.id;
  }
}

export function operatorOf(objects: Objects): OperatorCalls {
  const ledger = objects.of('ledger');
  return {
    list: ledger.list,
    tombstones: ledger.tombstones,
    addTombstones: ledger.addTombstones,
    problems: () => problemsOf(objects),

    async restore(backup) {
      const { id, record } = backup;
      if (!isRoomId(id) || !v.is(recordSchema, record)) throw new Error("the backup's record is damaged");
      const [{ app, room, owner, token, secret }, name] = [record, nameAtServer(record)];
      const row = { id, app, room, owner, token, fingerprint: fingerprintOf(name, secret), label: labelOf(name) };
      const label = await ledger.enter(row);
      await ledger.removeTombstones(possibleTombstonesOf(record));
      await objects.of('label', label).restore(backup);
    },

    async forget(id) {
      if (!isRoomId(id)) return false;
      const found = await objects.of('room', id).describe();
      const tombstones = found?.isTwin ? [] : tombstonesOf(found?.record);
      if (tombstones.length > 0) await ledger.addTombstones(tombstones);
      return ledger.forget(id);
    },
  };
}
