/** Changes that one member makes for all, with their arguments checked ([CFG-1], [MEM-9], [SEC-3]). */

import type { NodeId, NodeView, RingConfig } from '../api/api.ts';
import { MemberError, StorageError } from '../api/errors.ts';
import { isReplaced } from '../api/link-replaced.ts';
import { describeValue } from '../api/options.ts';
import type { TransportPort } from '../api/ports.ts';
import { anySuccessorOf } from '../room/revocation/successor.ts';
import { isSealed, partsOf, withNewDataKey } from '../room/secret/sealed-secret.ts';
import type { Driver } from '../runtime/driver.ts';
import type { KeyRecords } from './edge/key-records.ts';
import { refusalError } from './keeper/keeper-errors.ts';
import { expectReply } from './requests/answers.ts';
import { changed } from './ring-config.ts';

/** Rejects with a StorageError that says what is wrong, since the alarms of a store that does not open are never seen. */
export async function joinRing(driver: Driver, hasHistory: boolean): Promise<void> {
  try {
    expectReply(await driver.request({ kind: 'join', time: Date.now() }), 'done');
  } catch (error) {
    const alarm = driver.alarms().find(({ code }) => ['storage-full', 'storage-failed', 'storage-lost'].includes(code));
    if (!(error instanceof StorageError) || alarm === undefined) throw error;
    const reason = alarm.code === 'storage-full' ? 'full' : undefined;
    // The node has data to show, and writes its join when there is space ([STO-30]).
    if (reason === 'full' && hasHistory) return;
    throw new StorageError(alarm.message, { cause: error, reason });
  }
}

export async function configureRing(driver: Driver, { ring }: NodeView, change: Partial<RingConfig>): Promise<void> {
  expectReply(await driver.request({ kind: 'configure', config: changed(change, ring.config) }), 'done');
}

export async function removeMember(driver: Driver, { members }: NodeView, node: NodeId): Promise<void> {
  const isMember = members.some(({ id, status }) => id === node && status !== 'left');
  if (!isMember)
    throw new MemberError(`${describeValue(node)} is not a member of this ring: view() lists the members' ids`);
  expectReply(await driver.request({ kind: 'remove', node }), 'done');
}

const withoutSecret = 'this room has no secret to replace';

const successorAt = async (transport: TransportPort): Promise<string> =>
  transport.successor?.() ?? anySuccessorOf(transport.secret?.() ?? '');

/** Resolves with the new secret of the room. TypeError if the room has none, or the store has only a keeper's. */
export async function rotateSecret(transport: TransportPort): Promise<string> {
  if (transport.rotate === undefined) throw new TypeError(withoutSecret);
  // A new secret would make a second room of this device's part.
  if (isReplaced(transport)) throw refusalError('replaced');
  const present = transport.secret?.() ?? '';
  const secret = await successorAt(transport);
  await transport.rotate(secret);
  // Of several rotations at once, a sealed room skips those that are not the greatest ([SEAL-4]).
  return isSealed(present) ? (transport.secret?.() ?? secret) : secret;
}

/** As `rotateSecret`, but no peer gets the new secret. In a sealed room, it has a new data key ([SEAL-8]). */
export async function revokeSecret(
  transport: TransportPort,
  hasKeeper: boolean,
  unsynced: Pick<ReadonlySet<string>, 'has'>,
  records?: KeyRecords,
): Promise<string> {
  if (transport.revoke === undefined) throw new TypeError(withoutSecret);
  const storeRecord = (secret: string): Promise<void> | undefined =>
    records?.storeUnder(partsOf(secret)?.dataKey ?? '', (name) => hasKeeper && unsynced.has(name));
  const proposed = withNewDataKey(await successorAt(transport));
  // Without a server the call mostly fails, and its record would stay as an unsynced write.
  const isOnline = transport.signaling() === 'open';
  if (isOnline) await storeRecord(proposed);
  const secret = await transport.revoke(proposed, hasKeeper);
  if (!isOnline) await storeRecord(secret);
  return secret;
}
