/**
 * The earlier secrets of a room, for a device that was away when they were replaced ([SEC-20]). A new link does not tell which room it
 * continues. So members and the keeper list the key `lineage` of each earlier secret, and a device looks for these in its records.
 *
 * The invariant: only a holder of a secret can name it, so no stranger can join two rooms of a device. Nor can the keeper of sealed rooms.
 */
import type { StoreOptions } from '../../api/api.ts';
import { utf8Of } from '../../core/utf8.ts';
import { deriveKey } from '../../secret/derive.ts';
import { keysOf } from '../../secret/keys.ts';
import { markRevoked } from '../../secret/revocation.ts';
import { rootOf } from '../../secret/sealed-secret.ts';
import { lineageMax } from '../../signaling/protocol.ts';
import { toBase64Url } from '../../wire/base64-url.ts';
import { allRecords, changeRecords, type NamespaceRecord, recordOf } from '../indexeddb/namespaces.ts';
import { type Namespace, serverPartOf } from './namespace.ts';
import { isVouchedFor } from './retired.ts';

type Named = Pick<StoreOptions<unknown>, 'app' | 'room'> & { readonly secret: string };

export const lineageOf = ({ app = '', room, secret }: Named): string => keysOf(secret, app, room).lineage;

/** The newest come last, and stay. */
export const joined = (...lists: readonly (readonly string[])[]): string[] =>
  [...new Set(lists.flat())].slice(-lineageMax);

/** Equal for all secrets that a room can have: they have its name, and in a sealed room its root. */
function familyOf({ app = '', room, secret }: Named): string {
  return toBase64Url(deriveKey(utf8Of(rootOf(secret) ?? ''), 16, 'family', app, room));
}

/** The fields of a record that the prefix of a room with a secret does not tell. */
export function descriptionOf(named: Named, earlier: readonly string[]): Omit<NamespaceRecord, 'former'> {
  const { app = '', room } = named;
  return { names: { app, room }, family: familyOf(named), lineage: lineageOf(named), earlier };
}

/** Writes the description, unless the record has it. */
export async function describeNamespace(
  { prefix, prefixes }: Namespace,
  named: Named,
  earlier: readonly string[],
): Promise<void> {
  const known = await recordOf(prefix);
  if (known?.lineage !== undefined && earlier.every((each) => known.earlier?.includes(each))) return;
  await changeRecords([prefix], (record) => ({
    ...record,
    ...descriptionOf(named, joined(record.earlier ?? [], earlier)),
    former: [...new Set([...record.former, ...prefixes.slice(1)])],
  }));
}

/** The prefixes of these earlier secrets that this device has, and that the namespace lacks. `revoked`: as in a record. */
export async function leftBehind(
  { prefix, prefixes }: Namespace,
  named: Named,
  earlier: readonly string[],
): Promise<{ prefixes: string[]; revoked: string[] }> {
  const family = familyOf(named);
  const isRevoked = ({ lineage = '' }: NamespaceRecord): boolean => earlier.includes(markRevoked(lineage));
  // A namespace with a successor belongs to that one.
  const isFormer = ([at, record]: readonly [string, NamespaceRecord]): boolean =>
    at.startsWith(serverPartOf(prefix)) &&
    record.family === family &&
    record.successor === undefined &&
    (earlier.includes(record.lineage ?? '') || isRevoked(record));
  const revokedOf = ([at, record]: readonly [string, NamespaceRecord]): readonly string[] =>
    isRevoked(record) && !isVouchedFor(at, [lineageOf(named), ...earlier])
      ? [at, ...record.former]
      : (record.revoked ?? []);
  const found = [...(await allRecords())].filter(isFormer);
  const isNew = (each: string): boolean => !prefixes.includes(each);
  return {
    prefixes: found.flatMap(([at, { former }]) => [at, ...former]).filter(isNew),
    revoked: found.flatMap(revokedOf).filter(isNew),
  };
}
