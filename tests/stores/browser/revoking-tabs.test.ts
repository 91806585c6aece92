import { expect, onTestFinished, test, vi } from 'vitest';
import { sleep } from '../../../src/async/sleep.ts';
import { contactNotesOf } from '../../../src/browser/identity/contact-notes.ts';
import { changeRecord } from '../../../src/browser/identity/former-namespaces.ts';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { openStore, revocationOf } from '../../../src/index.ts';
import { namespaceOf } from '../../../src/network/namespace.ts';
import { createSecret } from '../../../src/room/secret/keys.ts';

test.each(['storage', 'pageshow', 'resume', 'visibilitychange'])(
  '[SEC-21] at the event %s, a tab completes the revocation of a tab that has died',
  async (type) => {
    const page = new EventTarget();
    vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
    const options = { room: type, signaling, secret: createSecret() };
    const store = await openStore(options);
    onTestFinished(() => store.close());
    const { prefix } = namespaceOf(options);
    const intended = createSecret();
    await changeRecord(prefix, (record) => ({ ...record, intended, intendedAt: Date.now() }));
    localStorage.setItem(`tabring/revoking/${prefix}`, 'true');
    const emit = (name: string, key: string) => page.dispatchEvent(Object.assign(new Event(name), { key }));

    emit('storage', `tabring/met/${prefix}`);
    await sleep(50);
    expect(revocationOf(store)).toBeUndefined();
    emit(type, `tabring/revoking/${prefix}`);
    await expect.poll(() => revocationOf(store)).toEqual({ secret: intended, isConfirmed: true });
  },
);

test('[SEC-21] a store completes a revocation that another store of its own page has begun', async () => {
  const options = { room: 'one page', signaling, secret: createSecret() };
  const store = await openStore(options);
  onTestFinished(() => store.close());
  const { prefix } = namespaceOf(options);
  const intended = createSecret();
  await changeRecord(prefix, (record) => ({ ...record, intended, intendedAt: Date.now() }));
  contactNotesOf(prefix).noteRevoking?.(true);
  await expect.poll(() => revocationOf(store)).toEqual({ secret: intended, isConfirmed: true });
});
