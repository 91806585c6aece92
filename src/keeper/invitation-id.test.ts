import { expect, test } from 'vitest';
import { createInvitation, formatInvitation } from '../room/invitations/invitation.ts';
import { invitationIdOf } from './invitation-id.ts';

test('the id of an invitation is the same in every version, and differs by app, room and secret', () => {
  expect(invitationIdOf({ room: 'kitchen' })).toBe('6226f61d93e613432de99eb1e6b58fec');
  const list = createInvitation('list');
  const all = [list, createInvitation('list'), { ...list, app: 'shop' }, { ...list, room: '~board' }];
  expect(new Set(all.map(invitationIdOf)).size).toBe(4);
});

test('invitationIdOf says what it needs', () => {
  for (const wrong of [{}, formatInvitation(createInvitation('list')), { room: '~list', secret: 'short' }])
    expect(() => invitationIdOf(Object(wrong))).toThrow('needs { room, secret }');
});
