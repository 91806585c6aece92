/** A program that stands for two tabs: the first writes to the room of the link, and the second prints what it then finds there. With `keep`, the first has the room kept. */
import { setTimeout } from 'node:timers/promises';
import { json, openStore } from '../../src/node/index.ts';

const [link = '', keep] = process.argv.slice(2);
const first = await openStore(link, { codec: json() });
await first.put('list', 'tea');
if (keep) await first.keep();
await first.close();
const second = await openStore(link, { codec: json() });
const found = async (): Promise<unknown[]> => (await second.get('list')).values;
for (let tries = 0; tries < 300 && (await found()).length === 0; tries += 1) await setTimeout(100);
console.log(`found ${await found()}`);
await second.close();
process.exit();
