/** A process that writes keys to the given file without end, and prints those that were acknowledged. */
import { openSqlite } from './sqlite.ts';
import { SqliteStorage } from './sqlite-storage.ts';

/** The batch of one key. */
export const batchOf = (key: string) => ({
  id: 1,
  strict: true,
  writes: [{ kind: 'key', key, entry: { seen: [], live: [], hintFor: [] }, values: [], drop: [] } as const],
});

const [, program, path] = process.argv;
if (path !== undefined && program?.endsWith('writes.fixture.ts')) {
  const storage = new SqliteStorage(path, openSqlite);
  await storage.open(() => undefined);
  for (let at = 0; at < 100_000; at++) {
    const key = `key ${at}`;
    void storage.write(batchOf(key)).then(() => console.log(key));
    // Several writes share a turn.
    if (at % 7 === 0) await new Promise(setImmediate);
  }
}
