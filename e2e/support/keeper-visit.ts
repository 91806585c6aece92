/** A program that stands for two tabs: the first has the room of the link kept, and the second prints what it then finds there. */
import { setTimeout } from 'node:timers/promises';
import { json, openStore } from '../../src/node/index.ts';

const [link = ''] = process.argv.slice(2);
const first = await openStore(link, { codec: json() });
await first.put('list', 'tea');
await first.keep();
await first.close();
const second = await openStore(link, { codec: json() });
const found = async (): Promise<unknown[]> => (await second.get('list')).values;
for (let tries = 0; tries < 300 && (await found()).length === 0; tries += 1) await setTimeout(100);
console.log(`found ${await found()}`);
await second.close();
process.exit();
