/** The hook by which an application admits the sockets of tabs, on any host. The invariant: only an account admits. */

/** The account that a socket belongs to. */
export interface Account {
  /** The application's id of the account, of 1 to 256 characters. A room belongs to the first account that has it kept. */
  readonly owner: string;
  /** Limits for the rooms that belong to this account. */
  readonly quota?: Quota | undefined;
}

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
export async function askHook(admit: Admit, request: Request): Promise<Account | 403 | 503> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`it has not answered within ${patienceMs / 1000} s`)), patienceMs);
  });
  try {
    const admitted = await Promise.race([admit(request), late]);
    return admitted ? checked(admitted) : 403;
  } catch (error) {
    console.error('Tabring has refused a socket, since the hook "admit" has failed:', error);
    return 503;
  } finally {
    clearTimeout(timer);
  }
}

/** A copy without the application's other fields. */
function checked({ owner, quota }: Account): Account {
  if (typeof owner !== 'string' || owner === '' || owner.length > ownerLength)
    throw new TypeError(`return { owner }, with a string of 1 to ${ownerLength} characters, or false to refuse`);
  if (quota !== undefined && typeof quota !== 'object')
    throw new TypeError('quota must be an object, such as { rooms: 3, roomBytes: 50_000_000 }');
  const count = (name: keyof Quota, least: number): number | undefined => {
    const value = quota?.[name] ?? undefined;
    if (value === undefined || (Number.isSafeInteger(value) && value >= least)) return value;
    throw new RangeError(`quota.${name} must be a whole number from ${least} on, or be left out`);
  };
  return { owner, quota: { rooms: count('rooms', 0), roomBytes: count('roomBytes', leastRoomBytes) } };
}
