/**
 * Copies a node's SQLite file as of one commit, while another process may write to it.
 * The invariant: it changes neither the file nor its log, and takes no lock for which the writer would wait.
 */
import { createReadStream, createWriteStream, existsSync, rmSync, writeFileSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { isDamage, withSqlite } from '../../../node/sqlite/sqlite.ts';
import { damageOf, sizeOf, stampOf } from './sqlite-check.ts';

const attempts = 20;
/** In ms. Two writes within this time may leave a file the same time of change. */
const tickMs = 20;

/** Writes one sound file without a log. Resolves with the stamp that the source had before. Rejects if the source is damaged. */
export async function snapshot(source: string, target: string): Promise<string> {
  for (let attempt = 1; attempt <= attempts; attempt++) {
    const stamp = stampOf(source);
    await wait(attempt * tickMs);
    if (!readShared(source, target) && !(await readAtRest(source, target, stamp))) continue;
    requireSound(target, source);
    return stamp;
  }
  throw new Error(`${source} keeps changing, and its server allows no readers: restart that server with this version`);
}

function vacuum(source: string, target: string): void {
  writeFileSync(target, '', { mode: 0o600 });
  withSqlite(source, { readOnly: true }, (sqlite) => sqlite.prepare('vacuum into ?').run(target));
}

/** A node that shares its file has an index of its log. */
function readShared(source: string, target: string): boolean {
  if (sizeOf(`${source}-shm`) === 0) return false;
  try {
    vacuum(source, target);
    return true;
  } catch (error) {
    if (isDamage(error)) throw damaged(source, Object(error).message);
    return false;
  }
}

/** SQLite would make files beside the source, whose disk may be full or read-only. So it reads a copy, if no write has met that. */
async function readAtRest(source: string, target: string, stamp: string): Promise<boolean> {
  const copy = `${target}.copy`;
  try {
    for (const end of ['', '-wal', '-journal'].filter((end) => existsSync(source + end)))
      await pipeline(createReadStream(source + end), createWriteStream(copy + end, { mode: 0o600 }));
    if (stampOf(source) !== stamp) return false;
    requireSound(copy, source);
    vacuum(copy, target);
    return true;
  } catch (error) {
    // The node has closed, and has deleted its log.
    if (Object(error).code === 'ENOENT') return false;
    throw error;
  } finally {
    for (const end of ['', '-wal', '-shm', '-journal']) rmSync(copy + end, { force: true });
  }
}

function requireSound(copy: string, source: string): void {
  const damage = damageOf(copy);
  if (damage !== undefined) throw damaged(source, damage);
}

const damaged = (source: string, damage: string): Error => new Error(`${source} is damaged (${damage})`);
