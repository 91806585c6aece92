import { expect, onTestFinished, test, vi } from 'vitest';
import { createInvitation, formatInvitation } from '../../room/invitations/invitation.ts';
import { readArguments } from './read-arguments.ts';

test('[BIND-12] openStore warns of an undefined secret, unless the link has one', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const missing: object = { secret: undefined };
  const room = { room: '~list', signaling: 'ws://127.0.0.1:7420' };
  await readArguments(room, undefined);
  await readArguments(formatInvitation(createInvitation('list'), 'http://127.0.0.1:7420/'), missing);
  expect(warn).not.toHaveBeenCalled();
  await readArguments({ ...room, ...missing }, undefined);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('opens the public room')]]);
});
