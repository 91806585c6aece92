/** Finds out whether the keeper can store, by writing one row. The invariant: these texts are public, so they quote no error. */
import { messageOf } from '../message-of.ts';
import type { ObjectSqlite } from './object-sqlite.ts';
import { logFailure, type Objects } from './objects.ts';

export function writeProbe(sqlite: ObjectSqlite): void {
  sqlite.exec('create table if not exists probe (at int)');
  sqlite.exec('insert or replace into probe (rowid, at) values (1, ?)', Date.now());
  sqlite.exec('select at from probe');
}

export async function problemsOf(objects: Objects): Promise<string[]> {
  try {
    await objects.of('health').write();
    return [];
  } catch (error) {
    logFailure(error);
    return [usedUpLimit(error) ?? unknownCause];
  }
}

const unknownCause =
  "its Durable Objects cannot store data: see the Worker's log, and check whether a limit of the Cloudflare plan is used up";

/** By a word of Cloudflare's error, as in "Exceeded allowed rows written in Durable Objects free tier." */
const limits = Object.entries({
  written: 'written rows are used up, so rooms accept no writes',
  read: 'read rows are used up, so rooms do not open',
  requests: 'requests are used up, so tabs cannot connect',
  duration: 'duration is used up, so tabs cannot connect',
});

/** Undefined for other errors. */
export function usedUpLimit(error: unknown): string | undefined {
  const message = messageOf(error);
  const [, effect] = (/\b(tier|plan)\b/i.test(message) && limits.find(([word]) => message.includes(word))) || [];
  return effect && `the Cloudflare plan's ${effect}: wait until 00:00 UTC, or change to a paid plan`;
}
