import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import express from 'express';
import { attachKeeper } from 'tabring/server';
import {
  deleteUser,
  guestsOf,
  invitationIdsOf,
  listsOf,
  logIn,
  logOut,
  ownerOf,
  pausedOf,
  renewList,
  restoreInvitation,
  sessionMs,
  share,
  signUp,
  userOf,
} from './accounts.js';
import { unshare } from './unshare.js';

const app = express().set('trust proxy', 'loopback').use(express.static('dist'), express.json());
const server = createServer(app);

const quota = { rooms: 5, roomBytes: 50_000_000 };
// The backend opens a list to revoke its invitation, and has no cookie.
const backendKey = randomUUID();
const backendSignaling = () => `ws://127.0.0.1:${server.address().port}/sync/?key=${backendKey}`;

const keeper = await attachKeeper(server, {
  folder: '.data/rooms',
  path: '/sync/',
  admit(request, _incoming, invitationId) {
    const query = new URL(request.url).searchParams;
    const roomOwner = ownerOf(invitationId);
    if (!roomOwner) return false;
    // Only a list's owner may revoke its invitation, so the backend connects as that account.
    if (query.get('key') === backendKey) return { owner: roomOwner, roomOwner, quota };
    const user = userOf(request.headers.get('Cookie'));
    // All tabs of a browser share its cookie. A tab of the previous user must not connect as the next one.
    const isOwnTab = user === query.get('user');
    const isMember = user === roomOwner || guestsOf(roomOwner).includes(user);
    return isOwnTab && isMember && { owner: user, roomOwner, quota };
  },
});

const hasRooms = async (name) => (await Array.fromAsync(keeper.rooms(name))).length > 0;

app.post('/api/login', async ({ body: { name, password, isNew } = {}, secure }, response) => {
  if (typeof name !== 'string' || !/^\S{1,64}$/.test(name) || typeof password !== 'string' || password.length < 8)
    return response.status(400).send('Enter a name without spaces, and a password of at least 8 characters.');
  // A restored database may lack an account whose list the keeper has. A new account must not own that list.
  if (isNew && ((await hasRooms(name)) || !(await signUp(name, password))))
    return response.status(409).send('This name is taken. Choose another.');
  const token = await logIn(name, password);
  if (!token) return response.status(401).send('The name or the password is wrong.');
  response.cookie('session', token, { httpOnly: true, sameSite: 'lax', secure, maxAge: sessionMs }).end();
});

app.use('/api', (request, response, next) => {
  request.user = userOf(request.headers.cookie);
  response.set('Cache-Control', 'no-store');
  if (request.user) next();
  else response.status(401).send('Your session has ended. Reload the page, and log in.');
});

app.get('/api/account', ({ user }, response) =>
  response.json({ user, lists: listsOf(user), guests: guestsOf(user), paused: pausedOf(user) }),
);

app.post('/api/share', ({ user, body }, response) => {
  if (share(user, String(body?.guest))) response.end();
  else response.status(404).send('No other account has this name.');
});

app.post('/api/unshare', async ({ user, body }, response) => {
  await unshare(user, String(body?.guest), backendSignaling());
  response.end();
});

app.post('/api/delete', async ({ user }, response) => {
  for (const { owner } of listsOf(user).slice(1)) await unshare(owner, user, backendSignaling());
  const owned = invitationIdsOf(user);
  deleteUser(user);
  keeper.disconnect(user);
  for await (const { id, invitationId, owner } of keeper.rooms()) {
    // The database may lack a room's latest id, as after a restore. The keeper's owner is then right, because no list here changes its owner.
    // If yours do, follow "List and delete rooms" in the manual.
    if (owned.includes(invitationId) || (owner === user && !ownerOf(invitationId))) await keeper.forget(id);
  }
  response.clearCookie('session').end();
});

app.post('/api/renew', async ({ user, body }, response) => {
  // The invitation is the only key to a room, so it stays while the keeper has that room.
  if (!(await hasRooms(user))) renewList(user, String(body?.secret));
  response.end();
});

app.post('/api/restore-invitation', ({ user, body: { secret, successor, guests = [] } = {} }, response) => {
  if (Array.isArray(guests) && restoreInvitation(user, { secret, successor: String(successor), guests }))
    response.end();
  else response.status(409).send('This invitation does not belong to your list. Reload the page.');
});

app.post('/api/logout', ({ user, headers }, response) => {
  logOut(headers.cookie);
  keeper.disconnect(user); // the user's other devices connect again
  response.clearCookie('session').end();
});

server.listen(process.env.PORT ?? 3000, '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}`));
process.once('SIGTERM', () => {
  server.close();
  // Node.js serves a busy connection for as long as its client uses it.
  setTimeout(() => server.closeAllConnections(), 5000).unref();
});
