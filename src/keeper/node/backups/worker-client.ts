/** A keeper on Cloudflare, as the commands see it. The invariant: the token goes only to the given URL, and never in the clear over a network. */

import { counted, messageOf, progress } from '../../../node/commands/output.ts';
import type { KeptRoom } from '../../../server/admit.ts';
import { isLoopback } from '../../../server/loopback.ts';
import { type OperatorCalls, operatorPath, type RoomOperatorCalls } from '../../operator-calls.ts';
import { isRoomId, type RoomRecord } from '../../record.ts';
import { labelOfRoom } from '../labels/share.ts';
import { type ListedRoom, roomNamed } from '../listing.ts';
import { atLimit } from '../upkeep/health.ts';

/** In ms, for each call. */
const patienceMs = 120_000;
const roomsAtOnce = 8;

const unfinished = 'its creation or deletion was interrupted: restore it, or forget it';
const merged = 'it is merged into another room, and has values that were set aside: forget it if no data is missing';

export class WorkerClient {
  /** The URL, as it follows `--data`. */
  readonly path: string;
  readonly calls = this.#proxy<OperatorCalls>('');
  /** By id, of the rooms that were listed and take links. */
  readonly records = new Map<string, RoomRecord>();
  readonly #token = process.env.TABRING_OPERATOR_TOKEN?.trim() ?? '';

  constructor(url: string) {
    const { protocol, hostname = '', origin, pathname = '' } = URL.canParse(url) ? new URL(url) : {};
    if (protocol !== 'https:' && !(protocol === 'http:' && isLoopback(hostname)))
      throw new Error(
        "the Worker's URL must begin with https://, because the requests carry the token and the rooms' secrets",
      );
    if (!/^[ -~]+$/.test(this.#token))
      throw new Error(
        "set the environment variable TABRING_OPERATOR_TOKEN to the Worker's secret of that name, in ASCII. For a keeper in Node.js, --data takes its folder",
      );
    this.path = origin + pathname.replace(/\/+$/, '');
  }

  room(id: string): RoomOperatorCalls {
    return this.#proxy(`?id=${id}`);
  }

  /** The last used first. */
  async rooms(owner?: string, isWanted = (_: KeptRoom) => true): Promise<ListedRoom[]> {
    const rooms: ListedRoom[] = [];
    const show = progress();
    for (let after: string | undefined = ''; after !== undefined;) {
      const page: KeptRoom[] = await this.calls.list({ owner, after });
      // Ids become the names of files.
      const wanted = page.filter((room) => isRoomId(room.id) && isWanted(room));
      while (wanted.length > 0) {
        rooms.push(...(await Promise.all(wanted.splice(0, roomsAtOnce).map((room) => this.#listed(room)))));
        show(`Listed ${counted(rooms.length, 'room')}`);
      }
      after = page.at(-1)?.id;
    }
    return rooms.sort((a, b) => (b.usedAt ?? 0) - (a.usedAt ?? 0));
  }

  async roomNamed(name: string): Promise<ListedRoom> {
    return roomNamed(
      name,
      await this.rooms(undefined, ({ id, room }) => id === name || room.normalize() === name.normalize()),
    );
  }

  async tombstones(): Promise<string[]> {
    const all: string[] = [];
    for (let after: string | undefined = ''; after !== undefined;) {
      const page: string[] = await this.calls.tombstones(after);
      all.push(...page);
      after = page.at(-1);
    }
    return all;
  }

  async #listed({ id, app, room, owner }: KeptRoom): Promise<ListedRoom> {
    const found = (await this.room(id).describe().catch(messageOf)) ?? unfinished;
    if (typeof found === 'string')
      return {
        id,
        app,
        room,
        owner,
        label: undefined,
        state: 'failed',
        keys: 0,
        bytes: 0,
        usedAt: undefined,
        problem: found,
      };
    const { record, bytes, isOpen, isFull, isTwin, problem } = found;
    if (!isTwin) this.records.set(id, record);
    const closedState = problem === undefined ? 'asleep' : 'failed';
    const note = isTwin ? merged : isFull ? atLimit : undefined;
    const { keys, usedAt } = record;
    return {
      id,
      app,
      room,
      owner,
      label: labelOfRoom(record),
      state: isOpen ? 'open' : closedState,
      keys,
      bytes,
      usedAt,
      problem: problem ?? note,
    };
  }

  #proxy<Calls>(query: string): Calls {
    return new Proxy(Object(), {
      get: (_, method) => (argument: unknown) => this.#call(String(method) + query, argument),
    });
  }

  async #call(method: string, argument: unknown): Promise<unknown> {
    const { status, text } = await fetch(this.path + operatorPath + method, {
      method: 'POST',
      // The server may close an idle connection unnoticed while SQLite blocks this thread, and a page cannot be sent twice.
      headers: { Authorization: `Bearer ${this.#token}`, Connection: 'close' },
      body: JSON.stringify(argument ?? null),
      redirect: 'manual',
      signal: AbortSignal.timeout(patienceMs),
    })
      .then(async (response) => ({ status: response.status, text: await response.text() }))
      .catch((error: Error) => {
        throw new Error(
          `${this.path} does not answer (${messageOf(error.cause ?? error)}): check the URL and the connection`,
        );
      });
    if (status === 200 && /^\{("result":|\}$)/.test(text)) return JSON.parse(text).result;
    if (text.startsWith('keeper: ')) throw new Error(text.slice('keeper: '.length).trim());
    const advice =
      status === 429 || status >= 500
        ? 'see its log, and check whether the Cloudflare plan is used up'
        : 'give the URL of a Worker with "tabring/cloudflare/keeper". For a keeper in Node.js, --data takes its folder';
    throw new Error(`${this.path} answers ${status}: ${advice}`);
  }
}
