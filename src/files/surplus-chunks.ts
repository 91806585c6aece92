/**
 * Devices that undo different deletions of a file store its chunks as different versions ([BACK-3]). Each tab that has such a chunk keeps
 * the same version, in a write that carries its bytes. So the tabs need not agree on who does it.
 */
import { fileOf } from '../core/file-keys.ts';
import { decodeToken } from '../wire/token.ts';
import { read, type Transfer } from './transfer.ts';

const isSame = (one: Uint8Array, other: Uint8Array): boolean =>
  one.length === other.length && one.every((byte, at) => byte === other[at]);

export async function freeSurplusChunks(transfer: Transfer, id: string): Promise<void> {
  const { port, signal } = transfer;
  for (const key of port.chunks().filter((each) => fileOf(each) === id)) {
    const { values, context } = await read(transfer, key, 'everywhere');
    const [state, [bytes, ...others]] = [decodeToken(context, key), values];
    if (!state || !bytes || others.length === 0 || !others.every((other) => isSame(other, bytes))) continue;
    await port.putCopyLocally(key, bytes, { seen: state.seen, live: state.live.slice(0, 1) }, signal);
  }
}
