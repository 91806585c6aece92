/** Rooms with a secret ([SEC-1]) on this device: their records follow the secret, and lead to the databases of earlier ones ([SEC-3], [SEC-20]). */
import type { TransportPort } from '../api/ports.ts';
import { callListener } from '../async/call-listener.ts';
import { withTimeout } from '../async/timeout.ts';
import { homeOf, isServerless, type Namespace, namespaceOf } from '../network/namespace.ts';
import type { RoomOptions, Token } from '../network/room-transport.ts';
import { secretTransportOf } from '../network/secret-transport.ts';
import { joinLineages, keysIn, type Lineage, lineageKeyOf } from '../room/revocation/lineage.ts';
import { RoomSecrets, type SecretDisk } from '../room/revocation/room-secrets.ts';
import { hasEarlierEpoch } from '../room/secret/sealed-secret.ts';
import { evict } from './evictions.ts';
import { contactNotesOf, noteRetired, watchNotes } from './identity/contact-notes.ts';
import {
  announceNamespace,
  changeRecord,
  findNamespace,
  noteNamespace,
  type RoomNow,
  readRecords,
  serverlessPrefixes,
  withFormer,
} from './identity/former-namespaces.ts';
import { descriptionOf, relativesOf } from './identity/lineage.ts';
import { allRecords, recordOf } from './indexeddb/namespaces.ts';
import type { Room, RoomSearch } from './room.ts';

/** In ms. If the disk has not noted a new secret by then, the application is told it all the same. */
const noteMs = 3000;

/** In ms. The keeper and the members have this long to tell the lineage, before the user is asked about strays. */
const lineageMs = 8000;

export function presumeSecretRoom(given: RoomOptions, databases?: Promise<readonly string[]>): RoomSearch {
  // The disk answers while the page derives the room's keys.
  const reading = readRecords();
  const home = homeOf(namespaceOf(given).prefix);
  const presumed = new SecretRoom(given, { ...given, home });
  const found = async (): Promise<Room> => {
    const [now, records] = await Promise.all([findNamespace(given, undefined, reading, databases), reading]);
    const { options, namespace } = now;
    // This device has skipped the secret of the link, and has a later one.
    const isLater = ([at, record]: [string, Lineage]): boolean =>
      isServerless(at) === isServerless(namespace.prefix) && keysIn(record).includes(lineageKeyOf(namedBy(options)));
    const isSkipped = now.record === undefined && [...records].some(isLater);
    if (isSkipped) noteRetired(namespace.prefix);
    const isAsPresumed = !isSkipped && options.secret === given.secret && options.home === home;
    const room = isAsPresumed ? presumed : new SecretRoom(given, options);
    room.load(now, serverlessPrefixes(options, records));
    return room;
  };
  return { presumed, found };
}

class SecretRoom implements Room {
  readonly #given: RoomOptions;
  /** With the newest secret at the opening, and the room's home. */
  readonly #options: RoomOptions;
  readonly #secrets: RoomSecrets;
  /** Whether the room's record said all that this opening knows. */
  #wasNoted = false;
  readonly replaced = new Set<string>();
  /** With the revoked prefixes. */
  #whole: Namespace;
  revoked: readonly string[] = [];
  /** The events since which no node has doubted its witnesses. */
  #lostWitnesses = 0;
  #branches: readonly Lineage[] = [];
  #strays: readonly string[] = [];
  #enteredAt = Number.POSITIVE_INFINITY;
  /** Records are written one after the other. */
  #noted = Promise.resolve();
  /** Whether a `takeAlong` has yet to begin. It covers all that is heard until then. */
  #isDue = false;
  #onMoved = (): void => undefined;

  constructor(given: RoomOptions, options: RoomOptions) {
    this.#given = given;
    this.#options = options;
    this.#whole = namespaceOf(options);
    this.#secrets = new RoomSecrets(namedBy(options), {}, this.#disk());
  }

  load({ namespace, record, revoked }: RoomNow, serverless: readonly string[]): void {
    this.#whole = withFormer(namespace, serverless);
    this.#wasNoted =
      record?.lineage !== undefined && namespace.prefixes.slice(1).every((prefix) => record.former.includes(prefix));
    this.revoked = revoked;
    this.#lostWitnesses = record?.hasLostWitnesses ? 1 : 0;
    this.#secrets.load(record ?? {});
  }

  get namespace(): Namespace {
    return { ...this.#whole, prefixes: this.#whole.prefixes.filter((prefix) => !this.revoked.includes(prefix)) };
  }

  get hasBranch(): boolean {
    return this.#branches.length > 0 || this.#mayTakeStrays;
  }

  get #mayTakeStrays(): boolean {
    if (this.#strays.length === 0 || performance.now() < this.#enteredAt + lineageMs) return false;
    return !contactNotesOf(this.#whole.prefix).isRetired();
  }

  async afterLostWitnesses(doubt: () => Promise<void>): Promise<void> {
    const count = this.#lostWitnesses;
    if (count === 0) return;
    await this.#noted.then(doubt);
    this.#lostWitnesses -= count;
    this.note();
  }

  async joinBranches(): Promise<void> {
    // A member of the other branch may have joined this one to it meanwhile.
    this.#takeAlongSoon();
    await this.#noted;
    if (this.#branches.length > 0) this.#secrets.hear(joinLineages(...this.#branches));
    else if (this.#mayTakeStrays) this.#noted = this.#noted.then(() => tryToWrite(this.#takeStrays()));
    return this.#noted;
  }

  transport(token: Token, moved: () => void): TransportPort {
    this.#onMoved = moved;
    return secretTransportOf({ ...this.#options, token }, this.#secrets);
  }

  entered(): void {
    const { named, record } = this.#secrets;
    if (!this.#wasNoted) this.note();
    this.#enteredAt = performance.now();
    if (keysIn(record).length > 0 || hasEarlierEpoch(named.secret)) this.#takeAlongSoon();
    // This device knew a newer secret.
    if (named.secret !== this.#given.secret) reportSecret(this.#given, named.secret);
  }

  note(): void {
    this.#noted = this.#noted.then(() => tryToWrite(this.#note()));
  }

  #disk(): SecretDisk {
    const prefixOf = (secret: string): string => this.#namespaceWith(secret).prefix;
    return {
      change: (secret, change) => changeRecord(prefixOf(secret), change),
      read: async (secret) => {
        const record = await recordOf(prefixOf(secret));
        return record?.successor === undefined || record.successor === record.intended ? record : undefined;
      },
      watch: watchNotes,
      announce: (secret) => announceNamespace(this.#namespaceWith(secret), secret, this.revoked),
      moved: (secret, { isOwn }) => {
        if (isOwn) this.#lostWitnesses += 1;
        this.#whole = this.#namespaceWith(secret);
        this.#onMoved();
        this.note();
        this.#noted = this.#noted.then(() => reportSecret(this.#given, secret));
        return this.#noted;
      },
      heard: () => this.#takeAlongSoon(),
      // This tab may have been frozen when another one opened the new link.
      stranded: async () => {
        const { prefix } = this.#whole;
        if ((await recordOf(prefix))?.successor !== undefined) evict({ kind: 'replaced', prefixes: [prefix] });
      },
      contactNotes: (secret) => contactNotesOf(prefixOf(secret)),
    };
  }

  #takeAlongSoon(): void {
    if (!this.#isDue) this.#noted = this.#noted.then(() => tryToWrite(this.#takeAlong()));
    this.#isDue = true;
  }

  /** Adds the databases of earlier secrets to the namespace. The store's heir then takes them over, unless they are revoked. */
  async #takeAlong(): Promise<void> {
    this.#isDue = false;
    const { named, record } = this.#secrets;
    const { prefixes, revoked, branches, strays, known } = await relativesOf(this.#whole, named, record);
    // Another tab may have found them first, and have closed since.
    const noted = await recordOf(this.#whole.prefix);
    if (prefixes.length > 0) await this.#noteDataKeysOf(prefixes);
    this.#branches = branches;
    this.#extend([...prefixes, ...(noted?.former ?? [])], [...revoked, ...(noted?.revoked ?? [])]);
    this.#strays = strays.filter((prefix) => !this.#whole.prefixes.includes(prefix));
    if (prefixes.length === 0) return;
    // The member who has made the present secret may not have known the earlier ones.
    for (const each of known) this.#secrets.hear(each);
    if (known.some(({ wasKept }) => wasKept)) this.#secrets.noteKept();
    await this.#retire(prefixes);
  }

  /** No device knows whether their secrets were revoked, or when. So their databases are set aside, and the lineage gets no guess. */
  async #takeStrays(): Promise<void> {
    const strays = this.#strays;
    this.#strays = [];
    await this.#noteDataKeysOf(strays);
    this.#extend(strays, strays);
    await this.#retire(strays);
  }

  /** The room may lack the data keys of these databases, as it does those of another branch. It must get them before their values. */
  async #noteDataKeysOf(prefixes: readonly string[]): Promise<void> {
    const records = await allRecords();
    this.#secrets.noteDataKeys(prefixes.flatMap((prefix) => records.get(prefix)?.dataKeys ?? []));
  }

  #extend(former: readonly string[], revoked: readonly string[]): void {
    this.revoked = [...new Set([...this.revoked, ...revoked])];
    this.#whole = withFormer(this.#whole, former);
  }

  /** The links of these prefixes lead to the present secret from now on, and their tabs close. */
  async #retire(prefixes: readonly string[]): Promise<void> {
    for (const prefix of prefixes) {
      this.replaced.add(prefix);
      // A secret that is replaced at a server says nothing about the room without one.
      if (!isServerless(prefix)) noteRetired(prefix);
    }
    this.#lostWitnesses += 1;
    await this.#note();
    evict({ kind: 'replaced', prefixes: [...prefixes] });
  }

  #note(): Promise<void> {
    const { named, record } = this.#secrets;
    return noteNamespace(this.#whole, named.secret, {
      ...record,
      ...descriptionOf(named),
      revoked: this.revoked,
      hasLostWitnesses: this.#lostWitnesses > 0,
    });
  }

  #namespaceWith(secret: string): Namespace {
    return withFormer(namespaceOf({ ...this.#options, secret }), this.#whole.prefixes);
  }
}

function namedBy({ app, room, secret }: RoomOptions) {
  if (secret === undefined) throw new Error('findSecretRoom is used only with a secret');
  return { app, room, secret };
}

/** If the disk refuses, an alarm says so. The room has moved all the same, and the application has to know. */
const tryToWrite = (writing: Promise<void>): Promise<void> =>
  withTimeout<void>(noteMs, writing, () => undefined).catch(() => undefined);

/** The page's own handling of it may fail: the room has moved all the same ([SEC-3]). */
const reportSecret = ({ onSecret }: RoomOptions, secret: string): void => callListener(onSecret, secret);
