/** Rooms with a secret ([SEC-1]), which may be replaced while a room is open ([SEC-3]). */
import type { TransportPort } from '../api/ports.ts';
import { callListener } from '../async/call-listener.ts';
import { withTimeout } from '../async/timeout.ts';
import { SecretGate } from '../secret/gate.ts';
import { keysOf } from '../secret/keys.ts';
import { markRevoked } from '../secret/revocation.ts';
import { withAdmission } from '../secret/rotation.ts';
import { admissionOf } from '../secret/sealed-secret.ts';
import { evict } from './evictions.ts';
import {
  announceNamespace,
  findNamespace,
  intendSuccessor,
  noteNamespace,
  type RoomNow,
  readRecords,
  serverlessPrefixes,
  withFormer,
} from './identity/former-namespaces.ts';
import { describeNamespace, descriptionOf, joined, leftBehind, lineageOf } from './identity/lineage.ts';
import { isServerless, type Namespace, namespaceOf } from './identity/namespace.ts';
import { isRetired, noteRetired } from './identity/retired.ts';
import { recordOf } from './indexeddb/namespaces.ts';
import type { Room, RoomOptions, Rooms, Token } from './room.ts';
import type { Lineage, RendezvousOptions } from './webrtc/rendezvous.ts';
import { type RevocationHooks, RevokingTransport } from './webrtc/revoking-transport.ts';
import type { MakeSecretTransport } from './webrtc/rotating-transport.ts';
import { WebRtcTransport } from './webrtc/transport.ts';

/** In ms. If the disk has not noted a new secret by then, the application is told it all the same. */
const noteMs = 3000;

interface SecretHooks extends Omit<RevocationHooks, 'lineageOf'> {
  /** For the transport of this secret. Missing if the node's storage is not this device's. */
  notesFor?(secret: string): Pick<RendezvousOptions, 'lineage' | 'retirement'>;
}

export class SecretRooms implements Rooms {
  async find(given: RoomOptions): Promise<Room> {
    // The disk answers while the page derives the room's keys.
    const reading = readRecords();
    const [now, records] = await Promise.all([findNamespace(given, undefined, reading), reading]);
    const namespace = withFormer(now.namespace, serverlessPrefixes(now.options, records));
    return new SecretRoom(given, { ...now, namespace }, records.get(namespace.prefix)?.lineage !== undefined);
  }

  transportOf(options: RoomOptions, token: Token): TransportPort {
    return transportOf(options, token);
  }
}

function transportOf(
  options: RoomOptions,
  token: Token,
  hooks: SecretHooks = { moved: async (secret) => reportSecret(options, secret) },
): TransportPort {
  const make: MakeSecretTransport<WebRtcTransport> = (secret, replaced) => {
    const keys = keysOf(secret, options.app ?? '', options.room);
    const gateOf = (self: string) => new SecretGate(self, keys);
    const named = { app: options.app ?? '', room: options.room, secret: admissionOf(secret) };
    const notes = hooks.notesFor?.(secret);
    return new WebRtcTransport({ ...options, ...notes, room: keys.room, named, gateOf, token, replaced });
  };
  return new RevokingTransport(secretOf(options), make, {
    ...hooks,
    lineageOf: (secret) => lineageOf({ ...options, secret }),
  });
}

/** A room on this device, and its records, which follow its secret. */
class SecretRoom implements Room {
  readonly #given: RoomOptions;
  /** Whether the room's record had its description before this opening. */
  readonly #wasDescribed: boolean;
  readonly replaced = new Set<string>();
  namespace: Namespace;
  revoked: readonly string[];
  #secret: string;
  #earlier: readonly string[];
  /** Records are written one after the other. */
  #noted = Promise.resolve();
  /** Whether a `takeAlong` has yet to begin. It covers all that is heard until then. */
  #isDue = false;

  constructor(given: RoomOptions, { namespace, options, earlier = [], revoked = [] }: RoomNow, wasDescribed: boolean) {
    this.#wasDescribed = wasDescribed;
    this.#given = given;
    this.namespace = namespace;
    this.revoked = revoked;
    this.#secret = secretOf(options);
    this.#earlier = earlier;
  }

  transport(token: Token, moved?: () => void): TransportPort {
    return transportOf(this.#named(), token, moved && this.#hooks(moved));
  }

  entered(): void {
    if (!this.#wasDescribed) this.#noted = this.#noted.then(() => this.#describe());
    // This device knew a newer secret.
    if (this.#secret !== this.#given.secret) reportSecret(this.#given, this.#secret);
  }

  note(): void {
    void this.#note(this.#secret);
  }

  #hooks(moved: () => void): SecretHooks {
    const whole = (admission: string | undefined) => admission && withAdmission(this.#secret, admission);
    return {
      announce: (secret) => announceNamespace(this.#namespaceWith(secret)),
      moved: (secret, isRevocation) => {
        const earlier = [...this.#earlier, lineageOf(this.#named())];
        this.#earlier = joined(isRevocation ? earlier.map(markRevoked) : earlier);
        this.namespace = this.#namespaceWith(secret);
        this.#secret = secret;
        moved();
        this.#noted = this.#noted.then(() => this.#note(secret)).then(() => reportSecret(this.#given, secret));
        return this.#noted;
      },
      intend: async (secret) => whole(await intendSuccessor(this.namespace, admissionOf(secret))) ?? secret,
      intended: async () => whole((await recordOf(this.namespace.prefix))?.intended),
      // This tab may have been frozen when another one opened the new link.
      stranded: async () => {
        const { prefix } = this.namespace;
        if ((await recordOf(prefix))?.successor !== undefined) evict({ kind: 'replaced', prefixes: [prefix] });
      },
      notesFor: (secret) => {
        const { prefix } = namespaceOf(this.#named(secret));
        return {
          lineage: this.#lineageFor(secret),
          retirement: { isNoted: () => isRetired(prefix), note: (voucher) => noteRetired(prefix, voucher) },
        };
      },
    };
  }

  /** Peers that have only an old secret neither hear the lineage nor add to it. */
  #lineageFor(secret: string): Lineage {
    return {
      known: () => (secret === this.#secret ? this.#earlier : []),
      heard: (heard) => {
        if (secret !== this.#secret) return;
        this.#earlier = joined(heard, this.#earlier);
        if (!this.#isDue) this.#noted = this.#noted.then(() => tryToWrite(this.#takeAlong()));
        this.#isDue = true;
      },
    };
  }

  /** Adds the databases of earlier secrets to the namespace. The store's heir then takes them over. */
  async #takeAlong(): Promise<void> {
    this.#isDue = false;
    const { prefixes, revoked } = await leftBehind(this.namespace, this.#named(), this.#earlier);
    if (prefixes.length === 0) return this.#describe();
    for (const prefix of prefixes) {
      this.replaced.add(prefix);
      // A secret that is replaced at a server says nothing about the room without one.
      if (!isServerless(prefix)) noteRetired(prefix);
    }
    this.revoked = [...this.revoked, ...revoked];
    this.namespace = withFormer(this.namespace, prefixes);
    await this.#note(this.#secret);
    evict({ kind: 'replaced', prefixes });
  }

  #describe(): Promise<void> {
    return tryToWrite(describeNamespace(this.namespace, this.#named(), this.#earlier));
  }

  #note(secret: string): Promise<void> {
    const description = { ...descriptionOf(this.#named(secret), this.#earlier), revoked: this.revoked };
    return tryToWrite(noteNamespace(this.#namespaceWith(secret), secret, description));
  }

  #named(secret = this.#secret) {
    return { ...this.#given, secret };
  }

  #namespaceWith(secret: string): Namespace {
    return withFormer(namespaceOf(this.#named(secret)), this.namespace.prefixes);
  }
}

function secretOf({ secret }: RoomOptions): string {
  if (secret === undefined) throw new Error('SecretRooms is used only with a secret');
  return secret;
}

/** If the disk refuses, an alarm says so. The room has moved all the same, and the application has to know. */
const tryToWrite = (writing: Promise<void>): Promise<void> =>
  withTimeout<void>(noteMs, writing, () => undefined).catch(() => undefined);

/** The page's own handling of it may fail: the room has moved all the same ([SEC-3]). */
const reportSecret = ({ onSecret }: RoomOptions, secret: string): void => callListener(onSecret, secret);
