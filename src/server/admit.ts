/** The hook by which an application admits the sockets of tabs, on any host. The invariant: only an account admits. */
import { invitationIdFor } from '../wire/signaling/invitation-id.ts';

/** The account that a socket belongs to. */
export interface Account {
  /** The application's id of the account, of 1 to 256 characters. */
  readonly owner: string;
  /**
   * The account that owns the room with the hook's `invitationId`, even if the room had another owner before. If it is set, other
   * accounts cannot call `rotate()` or `revokeInvitation` there.
   * Default: the first account that has the room kept.
   */
  readonly roomOwner?: string | undefined;
  /** The limits of `roomOwner` if that is set, and otherwise those of `owner`. */
  readonly quota?: Quota | undefined;
}

/** The hook's answer for one socket, with the id that the hook was asked about. */
export interface SocketAccount extends Account {
  readonly invitationId?: string | undefined;
}

/** A socket that has named a room to the hook enters no other. `name`: a room's name at the server. */
export const mayEnter = (account: SocketAccount | undefined, name: string): boolean =>
  account?.invitationId === undefined || account.invitationId === invitationIdFor(name);

export const otherRoom = 'not the room of the URL';

/** Limits of one account. */
export interface Quota {
  /** The most kept rooms. With 0, the account can only use the rooms of other accounts. Default: no limit. */
  readonly rooms?: number | undefined;
  /** The most bytes of each room, from 100,000 on. Default: `TABRING_KEEPER_ROOM_BYTES`. */
  readonly roomBytes?: number | undefined;
}

/** A room in the keeper's list. */
export interface KeptRoom {
  /** It stays when the room's secret is replaced. */
  readonly id: string;
  /** `invitationIdOf` the room's present invitation. On Cloudflare, only the first 400 rooms of a list have it. */
  readonly invitationId?: string | undefined;
  /** These two are the options of `openStore`. */
  readonly app: string;
  readonly room: string;
  /** The account that the room belongs to. */
  readonly owner?: string | undefined;
  /** The size of the room's database, with its snapshots. On Cloudflare, only the first 400 rooms of a list have this and `usedAt`. */
  readonly bytes?: number | undefined;
  /** The wall time in ms at which a tab was last there. It may lag by an hour, and by a day while all tabs are idle. */
  readonly usedAt?: number | undefined;
}

/** An account admits the socket. Each other value refuses it. */
export type Admitted = Account | false | null | undefined;

/** Gets the request of each new WebSocket of a tab, with its address, cookies and other headers. */
export type Admit = (request: Request) => Admitted | Promise<Admitted>;

/** In ms. A socket waits no longer for the hook. */
const patienceMs = 10_000;
const ownerLength = 256;
export const leastRoomBytes = 100_000;

/** The account, or the HTTP status that refuses the socket: 503 if the hook fails, which is logged. Never rejects. */
export async function askHook(
  call: () => ReturnType<Admit>,
  invitationId: string | undefined,
): Promise<SocketAccount | 403 | 503> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`it has not answered within ${patienceMs / 1000} s`)), patienceMs);
  });
  try {
    const admitted = await Promise.race([call(), late]);
    return admitted ? checked(admitted, invitationId) : 403;
  } catch (error) {
    console.error('Tabring refused a socket, because the hook "admit" failed:', error);
    return 503;
  } finally {
    clearTimeout(timer);
  }
}

const isAccountId = (id: unknown): boolean => typeof id === 'string' && id !== '' && id.length <= ownerLength;

/** A copy without the application's other fields. */
function checked({ owner, roomOwner, quota }: Account, invitationId: string | undefined): SocketAccount {
  if (!isAccountId(owner))
    throw new TypeError(`return { owner }, with a string of 1 to ${ownerLength} characters, or false to refuse`);
  if (roomOwner !== undefined && !isAccountId(roomOwner))
    throw new TypeError(`roomOwner must be a string of 1 to ${ownerLength} characters, or be left out`);
  // Such a socket could enter any room, and would change its owner.
  if (roomOwner !== undefined && invitationId === undefined)
    throw new TypeError('this client has named no room: without an invitationId, return false or leave out roomOwner');
  if (quota !== undefined && typeof quota !== 'object')
    throw new TypeError('quota must be an object, such as { rooms: 3, roomBytes: 50_000_000 }');
  const count = (name: keyof Quota, least: number): number | undefined => {
    const value = quota?.[name] ?? undefined;
    if (value === undefined || (Number.isSafeInteger(value) && value >= least)) return value;
    throw new RangeError(`quota.${name} must be a whole number of at least ${least}, or be left out`);
  };
  return {
    owner,
    roomOwner,
    invitationId,
    quota: { rooms: count('rooms', 0), roomBytes: count('roomBytes', leastRoomBytes) },
  };
}
