/**
 * Finds the keeper's rooms by their present secrets and by their earlier ones ([KEEP-20]). Rooms with one secret are *twins*: a tab has kept
 * that secret before the keeper knew which room it continues. The invariant: only one of them opens, and it takes over the others.
 */
import { handleOf, keysIn } from '../room/revocation/lineage.ts';
import { invitationIdFor } from '../wire/signaling/invitation-id.ts';
import type { ListedRoom, RoomRecord } from './record.ts';
import { derivedOf, keyOf, lineageIn, nameAtServer } from './same-room.ts';

/** 'replaced' has the names and the handles of earlier secrets. */
type Term = `${'name' | 'handle' | 'replaced' | 'invitation' | 'token' | 'owner'} ${string}`;

const namesAtServer = ({ name, record }: ListedRoom): string[] => [
  name,
  ...(record.former ?? []).map((each) => each.name),
];

export class RoomIndex<Room extends ListedRoom> {
  /** Names and handles of earlier secrets whose rooms are at another keeper. */
  readonly replacedElsewhere = new Set<string>();
  readonly #rooms = new Map<Term, Room[]>();
  readonly #terms = new Map<Room, readonly Term[]>();

  /** Also after each change of the room's secrets. */
  add(room: Room): void {
    this.remove(room);
    const { record, name } = room;
    const earlier = [...(record.former ?? []).map((former) => former.name), ...keysIn(lineageIn(record)).map(handleOf)];
    const terms: Term[] = [`name ${name}`, ...earlier.map((each): Term => `replaced ${each}`)];
    for (const each of namesAtServer(room)) terms.push(`invitation ${invitationIdFor(each)}`);
    if (record.secret !== undefined) terms.push(`handle ${derivedOf(record).handle}`);
    if (record.token !== undefined) terms.push(`token ${record.token}`);
    if (record.owner !== undefined) terms.push(`owner ${record.owner}`);
    this.#terms.set(room, terms);
    for (const term of terms) {
      const rooms = this.#rooms.get(term);
      if (rooms) rooms.push(room);
      else this.#rooms.set(term, [room]);
    }
  }

  remove(room: Room): void {
    for (const term of this.#terms.get(room) ?? []) {
      const others = this.#find(term).filter((other) => other !== room);
      if (others.length > 0) this.#rooms.set(term, others);
      else this.#rooms.delete(term);
    }
    this.#terms.delete(room);
  }

  /** The rooms that open under this name. There are two if a room without a secret has taken the name of one with a secret, which comes first. */
  named(name: string): Room[] {
    const rank = ({ record }: Room): number => (record.secret ? 0 : 2) + (record.doubtedSince ? 0 : 1);
    const rooms = this.#find(`name ${name}`).toSorted((a, b) => rank(a) - rank(b));
    return rooms.filter((room) => rooms.find(({ record }) => record.secret === room.record.secret) === room);
  }

  /** Also an earlier name: a node stays under that while its room changes to a new secret. */
  nameWith(invitationId: string): string | undefined {
    const names = this.#find(`invitation ${invitationId}`).flatMap(namesAtServer);
    return names.find((name) => invitationIdFor(name) === invitationId);
  }

  roomsOf(owner: string): number {
    return this.#find(`owner ${owner}`).length;
  }

  hasToken(token: string): boolean {
    return this.#rooms.has(`token ${token}`);
  }

  twinsOf(room: Room): Room[] {
    return this.#find(`name ${room.name}`).filter(
      (other) => other !== room && other.record.secret === room.record.secret,
    );
  }

  /** Whether the record has a present or earlier secret of a room that the hook has given to another account. */
  intrudes(record: RoomRecord): boolean {
    const name = nameAtServer(record);
    return [...this.#find(`name ${name}`), ...this.#find(`replaced ${name}`)].some(
      ({ record: { isOwnerNamed, owner } }) => isOwnerNamed && owner !== record.owner,
    );
  }

  /** The rooms whose present secret has this lineage key. */
  withKey(key: string): readonly Room[] {
    return this.#find(`handle ${handleOf(key)}`);
  }

  /** Undefined unless a room has that secret, or has had it. */
  keyWith(handle: string): string | undefined {
    const [room] = [...this.#find(`handle ${handle}`), ...this.#find(`replaced ${handle}`)];
    const keys = room ? [keyOf(room.record) ?? '', ...keysIn(lineageIn(room.record))] : [];
    return keys.find((key) => handleOf(key) === handle);
  }

  isReplaced(name: string, handle = name): boolean {
    const isKept = this.#find(`name ${name}`).some(({ record }) => record.secret !== undefined);
    return (
      !isKept && [name, handle].some((each) => this.#rooms.has(`replaced ${each}`) || this.replacedElsewhere.has(each))
    );
  }

  #find(term: Term): readonly Room[] {
    return this.#rooms.get(term) ?? [];
  }
}
