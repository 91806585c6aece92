/**
 * `npm run bench -- keeper-cost`: what a server pays for each room, beside Hocuspocus. Each room has a list and one returning phone.
 * An *edit* follows a pause. A *visit* opens the list and edits it. A *catch-up* is the visit of a phone that has missed two edits.
 * It needs Linux.
 *
 *   --rooms N,…   a run for each number of rooms (50,500)
 *   --items N,…   and for each length of the lists (200)
 *   --seconds N   how long the rest is measured (30)
 *   --only NAME   tabring or hocuspocus
 *   --beside DIR  another checkout with its packages installed, in place of Hocuspocus
 *   --times N     the number of runs, in turns (1)
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { row } from '../figures.ts';
import { withFolder } from '../served.ts';
import {
  type Contender,
  inEachRoom,
  memoryOf,
  type Phone,
  processorMsOf,
  type Server,
  until,
  upTo,
} from './contender.ts';
import { hocuspocus } from './hocuspocus.ts';
import { tabring } from './tabring.ts';

const { values } = parseArgs({
  options: {
    rooms: { type: 'string', default: '50,500' },
    items: { type: 'string', default: '200' },
    seconds: { type: 'string', default: '30' },
    only: { type: 'string' },
    beside: { type: 'string' },
    times: { type: 'string', default: '1' },
  },
});
const numbersIn = (text: string): number[] => text.split(',').map(Number);
const [sizes, lengths] = [numbersIn(values.rooms), numbersIn(values.items)];
const [seconds, times] = [Number(values.seconds), Number(values.times)];
if (![...sizes, ...lengths, seconds, times].every((number) => Number.isInteger(number) && number > 0))
  throw new RangeError('--rooms, --items, --seconds and --times must be whole numbers above 0');
const all: Record<string, Contender> = {
  tabring: tabring.bind(null, fileURLToPath(new URL('../..', import.meta.url))),
  ...(values.beside === undefined ? { hocuspocus } : { beside: tabring.bind(null, values.beside) }),
};
const contenders = Object.entries(all).filter(([name]) => name === (values.only ?? name));
if (contenders.length === 0) throw new RangeError(`--only must be ${Object.keys(all).join(' or ')}`);

/** In ms, from the last phone's arrival until the rest is measured. */
const settlingMs = 10_000;

/** The sums for all rooms, in the order of the table. */
async function measure(server: Server, rooms: number): Promise<number[]> {
  const spentOn = async (work: () => Promise<unknown>): Promise<number> => {
    const before = processorMsOf(server);
    await work();
    return processorMsOf(server) - before;
  };
  const allClosed = () => until(async () => (await server.openRooms()) === 0, 1000);

  const emptyMb = memoryOf(server);
  const phones: Phone[] = [];
  await inEachRoom(rooms, async (room) => phones.push(await server.enter(room)));
  await sleep(settlingMs);
  const restMs = await spentOn(() => sleep(1000 * seconds));
  const restMb = memoryOf(server) - emptyMb;

  const editMs = await spentOn(async () => {
    await inEachRoom(rooms, async (room) => phones[room]?.edit());
    await sleep(settlingMs);
  });
  await inEachRoom(rooms, async (room) => phones[room]?.close());
  await allClosed();

  const visit = (isBehind: boolean) =>
    spentOn(async () => {
      await inEachRoom(rooms, async (room) => {
        const phone = await server.enter(room, isBehind);
        await phone.edit();
        await phone.close();
      });
      await allClosed();
    });
  return [restMs / seconds, restMb, editMs, await visit(false), await visit(true)];
}

console.log(row(['rooms × items', 'rest ms/s', 'rest MB', 'edit ms', 'visit ms', 'catch-up ms']));
for (const rooms of sizes)
  for (const items of lengths)
    for (const [name, start] of upTo(times).flatMap(() => contenders))
      await withFolder(1_800_000, async (folder) => {
        await using server = await start(folder, rooms, items);
        const sums = await measure(server, rooms);
        console.log(row([`${name}, ${rooms} × ${items}`, ...sums.map((sum) => (sum / rooms).toPrecision(3))]));
      });
