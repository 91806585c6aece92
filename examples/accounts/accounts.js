// Users, sessions and lists. Your application has its own users and sessions, and adds the invitations and their members.
import { randomUUID, scrypt, timingSafeEqual } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { promisify } from 'node:util';
import { createInvitation } from 'tabring/node';
import { invitationIdOf } from 'tabring/server';

export const sessionMs = 30 * 24 * 3600 * 1000;

mkdirSync('.data', { recursive: true, mode: 0o700 });
writeFileSync('.data/.gitignore', '*\n');
const database = new DatabaseSync('.data/accounts.sqlite');
database.exec(`
  pragma busy_timeout = 5000;
  create table if not exists users (name text primary key, salt text, hash blob, room text, secret text);
  create table if not exists guests (owner text, guest text, primary key (owner, guest));
  create table if not exists paused (owner text, guest text, primary key (owner, guest));
  create table if not exists invitations (id text primary key, owner text);
  create table if not exists sessions (token text primary key, name text, ends integer);
`);

const sql = (text) => database.prepare(text);
const hashOf = (password, salt) => promisify(scrypt)(password, salt, 32);
const findUser = (name) => sql('select * from users where name = ?').get(name);
const tokenIn = (cookies) => /(?:^|; )session=([\w-]+)/.exec(cookies ?? '')?.[1] ?? '';

function transaction(work) {
  database.exec('begin immediate');
  try {
    work();
    database.exec('commit');
  } catch (error) {
    database.exec('rollback');
    throw error;
  }
}

/** The ids of earlier invitations stay, so that a member's tab can connect and learn that its invitation was replaced. */
function setInvitation(owner, { room, secret }) {
  sql('insert or ignore into invitations values (?, ?)').run(invitationIdOf({ room, secret }), owner);
  sql('update users set room = ?, secret = ? where name = ?').run(room, secret, owner);
}

function dropGuest(owner, guest) {
  sql('delete from guests where owner = ? and guest = ?').run(owner, guest);
  sql('delete from paused where owner = ? and guest = ?').run(owner, guest);
}

// Accounts may be older than the table of ids.
for (const user of sql('select * from users where name not in (select owner from invitations)').all())
  setInvitation(user.name, user);

/** Creates an account, and the invitation of its list. Returns false if the name is taken. */
export async function signUp(name, password) {
  const salt = randomUUID();
  const hash = await hashOf(password, salt);
  if (findUser(name)) return false;
  transaction(() => {
    sql('insert into users (name, salt, hash) values (?, ?, ?)').run(name, salt, hash);
    setInvitation(name, createInvitation('list'));
  });
  return true;
}

/** Returns the token of a new session, or undefined if the name or the password is wrong. */
export async function logIn(name, password) {
  const user = findUser(name);
  if (!user || !timingSafeEqual(user.hash, await hashOf(password, user.salt))) return undefined;
  const token = randomUUID();
  sql('insert into sessions values (?, ?, ?)').run(token, name, Date.now() + sessionMs);
  return token;
}

export const logOut = (cookies) => sql('delete from sessions where token = ?').run(tokenIn(cookies));

export const userOf = (cookies) =>
  sql('select name from sessions where token = ? and ends > ?').get(tokenIn(cookies), Date.now())?.name;

/** The user's own list, then the lists that others have shared with the user. */
export const listsOf = (name) =>
  sql(`select name as owner, room, secret from users
       where name = :name or name in (select owner from guests where guest = :name)
       order by name <> :name, name`).all({ name });

export const ownerOf = (invitationId = '') =>
  sql('select owner from invitations where id = ?').get(invitationId)?.owner;

export const invitationIdsOf = (owner) =>
  sql('select id from invitations where owner = ?')
    .all(owner)
    .map(({ id }) => id);

export const guestsOf = (owner) =>
  sql('select guest from guests where owner = ? order by guest')
    .all(owner)
    .map(({ guest }) => guest);

/** Guests without access, whom the owner may have removed after the last backup. */
export const pausedOf = (owner) =>
  sql('select guest from paused where owner = ? order by guest')
    .all(owner)
    .map(({ guest }) => guest);

/** A known id is that of an earlier invitation, or of another account's list. */
function isNew(invitation) {
  try {
    return !ownerOf(invitationIdOf(invitation));
  } catch {
    return false;
  }
}

/**
 * After a restore, the owner's device may have a `successor` of the stored `secret`. This stores it, and pauses all guests but those that
 * the device has seen with it. Returns false if the successor is malformed or known, or the secret has changed meanwhile.
 */
export function restoreInvitation(owner, { secret, successor, guests }) {
  const user = findUser(owner);
  const invitation = { room: user.room, secret: successor };
  if (user.secret !== secret || !isNew(invitation)) return false;
  transaction(() => {
    for (const guest of guestsOf(owner).filter((each) => !guests.includes(each))) {
      dropGuest(owner, guest);
      sql('insert into paused values (?, ?)').run(owner, guest);
    }
    setInvitation(owner, invitation);
  });
  return true;
}

/** Replaces the invitation of a deleted room, unless another device has done so already. */
export function renewList(name, oldSecret) {
  if (findUser(name)?.secret === oldSecret) setInvitation(name, createInvitation('list'));
}

/** Returns false if the guest is no other account. */
export function share(owner, guest) {
  if (guest === owner || !findUser(guest)) return false;
  transaction(() => {
    dropGuest(owner, guest);
    sql('insert into guests values (?, ?)').run(owner, guest);
  });
  return true;
}

/** One transaction, so that the guest never gets the new invitation. */
export const removeGuest = (owner, guest, newInvitation) =>
  transaction(() => {
    dropGuest(owner, guest);
    setInvitation(owner, newInvitation);
  });

export const deleteUser = (name) =>
  transaction(() => {
    sql('delete from users where name = ?').run(name);
    sql('delete from sessions where name = ?').run(name);
    sql('delete from invitations where owner = ?').run(name);
    sql('delete from guests where ? in (owner, guest)').run(name);
    sql('delete from paused where ? in (owner, guest)').run(name);
  });
