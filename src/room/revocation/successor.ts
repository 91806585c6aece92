/** Makes the next secret of a room. The invariant: the room keeps its label, and so its server behind a proxy ([SEC-23]). */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { nextTask } from '../../async/next-task.ts';
import { utf8Of } from '../../core/basics/utf8.ts';
import { createSecret, roomNameOf } from '../secret/keys.ts';
import { isSealed, withNextEpoch } from '../secret/sealed-secret.ts';
import type { Named } from './lineage.ts';

/** `name`: the room's name at the server. There are only 4,096 labels, so that the logs of proxies do not reveal that name ([SIG-6]). */
export const labelOf = (name: string): string => bytesToHex(sha256(utf8Of(name))).slice(0, 3);

/** A secret of the same kind, with any label. Throws a TypeError for a keeper's secret. */
export const anySuccessorOf = (secret: string): string => (isSealed(secret) ? withNextEpoch(secret) : createSecret());

/** The page gets a turn after this many tries. */
const triesAtOnce = 128;

export async function successorOf({ app = '', room, secret }: Named): Promise<string> {
  const labelWith = (each: string): string => labelOf(roomNameOf(each, app, room));
  const label = labelWith(secret);
  for (let tries = 1; ; tries++) {
    const successor = anySuccessorOf(secret);
    if (labelWith(successor) === label) return successor;
    if (tries % triesAtOnce === 0) await nextTask();
  }
}
