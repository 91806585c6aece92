import { expect, test } from 'vitest';
import { createInvitation, formatInvitation } from '../../room/invitations/invitation.ts';
import { readArguments } from './read-arguments.ts';

const signaling = 'ws://127.0.0.1:7420';
const missing: object = { secret: undefined };

test.each([{ room: '~list' }, { room: 'list', ...missing }])('a script opens %o only on purpose', async (room) => {
  await expect(readArguments({ ...room, signaling }, undefined)).rejects.toThrow('is missing');
  const { invitation } = await readArguments({ ...room, signaling, allowPublic: true }, undefined);
  expect(invitation).toEqual({ room: room.room, page: expect.any(URL) });
});

test('an undefined secret does not replace that of a link', async () => {
  const made = createInvitation('list');
  const { invitation } = await readArguments(formatInvitation(made, 'http://127.0.0.1:7420/'), missing);
  expect(invitation.secret).toBe(made.secret);
});
