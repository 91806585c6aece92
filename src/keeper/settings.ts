/** The keeper's settings, from the environment ([KEEP-4]). If a value is wrong, the server does not start. */

export interface KeeperSettings {
  /** The most kept rooms, and the most that are open at a time. */
  readonly rooms: number;
  readonly openRooms: number;
  /** The most bytes of a room's database. */
  readonly roomBytes: number;
  /** For how many days a room's snapshots stay; undefined without `--keep-days`. */
  readonly days: number | undefined;
  /** New rooms from one address: in an hour, and at once. */
  readonly roomsPerHour: number;
  /** A room is closed after this long without tabs. If it is undefined, that depends on the room's size. */
  readonly idleMs: number | undefined;
  /** A room is forgotten after this long without tabs; undefined for never. */
  readonly unusedMs: number | undefined;
  /** If set, a new room needs a token that was made with it. */
  readonly secret: string | undefined;
}

type Environment = Readonly<Record<string, string | undefined>>;

const dayMs = 86_400_000;
const daysMax = 366;
const secretLength = 16;

/** Throws a RangeError that names the variable. */
export function keeperSettings(environment: Environment): KeeperSettings {
  const count = (name: string, standard: number, least: number): number => {
    const text = environment[name]?.trim();
    if (!text) return standard;
    if (/^\d{1,15}$/.test(text) && Number(text) >= least) return Number(text);
    throw new RangeError(`${name} must be a whole number of at least ${least}, not "${text}"`);
  };
  return {
    rooms: count('TABRING_KEEPER_ROOMS', 100_000, 0),
    openRooms: count('TABRING_KEEPER_OPEN_ROOMS', 500, 1),
    roomBytes: count('TABRING_KEEPER_ROOM_BYTES', 50_000_000, 100_000),
    days: daysOf(environment.TABRING_KEEPER_DAYS?.trim()),
    roomsPerHour: count('TABRING_KEEPER_ROOMS_PER_HOUR', 100, 1),
    idleMs: environment.TABRING_KEEPER_IDLE_MS?.trim() ? count('TABRING_KEEPER_IDLE_MS', 0, 0) : undefined,
    unusedMs: unusedMsOf(environment.TABRING_KEEPER_UNUSED_DAYS?.trim()),
    secret: secretOf(environment.TABRING_KEEPER_SECRET),
  };
}

function daysOf(days: string | undefined): number | undefined {
  if (!days) return undefined;
  if (/^\d+$/.test(days) && Number(days) <= daysMax) return Number(days);
  throw new RangeError(`--keep-days or TABRING_KEEPER_DAYS must be a whole number from 0 to ${daysMax}, not "${days}"`);
}

function unusedMsOf(days: string | undefined): number | undefined {
  if (!days) return undefined;
  if (/^\d*\.?\d+$/.test(days) && Number(days) > 0) return Number(days) * dayMs;
  throw new RangeError(
    `TABRING_KEEPER_UNUSED_DAYS must be a number above 0, not "${days}": leave it out to keep rooms forever`,
  );
}

/** An empty secret is refused too: it is most likely a variable that a script has failed to fill. */
function secretOf(secret: string | undefined): string | undefined {
  if (secret === undefined || secret.length >= secretLength) return secret;
  throw new RangeError(
    `TABRING_KEEPER_SECRET must have at least ${secretLength} characters: make one with "openssl rand -hex 32"`,
  );
}
