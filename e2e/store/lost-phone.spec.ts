/** A phone is lost. Ada and Cleo are present, and Ben is away for a week. Each browser context is one device. */
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { addressOf } from '../../tests/releases/served.ts';
import { test } from '../support/deployed.ts';

declare global {
  var shopping: import('../../src/index.ts').Collection<object>;
}

async function visit(device: BrowserContext, address: string): Promise<Page> {
  const page = await device.newPage();
  await page.goto(address);
  await page.waitForFunction(() => 'library' in globalThis);
  await page.evaluate(async () => {
    globalThis.tabring = await library.openStore({
      ...library.pageInvitation('list'),
      codec: library.json(),
      keep: 'auto',
    });
    globalThis.shopping = await library.openCollection(tabring, 'item/');
  });
  return page;
}

const add = (page: Page, id: string) => page.evaluate((id) => shopping.set(id, {}), id);
const remove = (page: Page, id: string) => page.evaluate((id) => shopping.delete(id), id);
const itemsOf = (page: Page) => page.evaluate(() => [...shopping.snapshot().items.keys()].sort());
const expectItems = (page: Page, items: string[]) => expect.poll(() => itemsOf(page)).toEqual(items);
const synced = (page: Page) => page.evaluate(() => library.openSync(tabring).whenSynced());
const revoke = (page: Page) => page.evaluate(() => library.revokeInvitation(tabring));

const expectShutOut = (page: Page) =>
  expect
    .poll(() => page.evaluate(() => library.openSync(tabring).snapshot()))
    .toMatchObject({ replaced: true, reach: 'nobody' });

async function vandalize(page: Page): Promise<void> {
  for (const id of await itemsOf(page)) await remove(page, id);
  await add(page, 'of the thief');
}

const weekMs = 7 * 86_400_000;

test('[SEC-21] [SEC-22] with a keeper, the phone gets nothing and changes nothing, and no member loses a write', async ({
  ring,
  deployment,
}) => {
  const rooms = await deployment.newFolder();
  await using server = await deployment.serve('this', { rooms });
  const [adas, bens, cleos] = [await ring.newContext(), await ring.newContext(), await ring.newContext()];
  const ada = await visit(adas, addressOf(server, 'this'));
  const old = ada.url();
  for (const id of ['milk', 'tea']) await add(ada, id);
  const [adasOther, phone] = [await visit(adas, old), await visit(await ring.newContext(), old)];
  let [ben, cleo] = [await visit(bens, old), await visit(cleos, old)];
  for (const page of [adasOther, phone, ben, cleo]) await expectItems(page, ['milk', 'tea']);
  await ben.close();
  const frozen = [await ring.adopt(phone), await ring.adopt(adasOther)];
  for (const tab of frozen) await ring.freeze(tab, { silent: true });

  const secret = await revoke(ada);
  await expect.poll(() => ada.url()).toContain(secret);
  const link = ada.url();
  await add(ada, 'door code');
  await expectShutOut(cleo);
  await add(cleo, 'of cleo');
  for (const tab of frozen) await ring.resume(tab);
  await expect(adasOther).toHaveURL(link);
  await expectShutOut(phone);
  expect(await itemsOf(phone)).toEqual(['milk', 'tea']);
  await vandalize(phone);
  await expect(revoke(phone)).rejects.toThrow('was replaced');
  cleo = await visit(cleos, link);
  for (const page of [ada, adasOther, cleo]) await expectItems(page, ['door code', 'milk', 'of cleo', 'tea']);
  await synced(cleo);
  for (const page of [ada, adasOther, cleo]) await page.close();

  await using _restarted = await deployment.serve('this', { rooms, after: server });
  for (const device of [adas, bens]) await device.clock.setSystemTime(Date.now() + weekMs);
  await expectShutOut(phone);
  ben = await visit(bens, old);
  await expectShutOut(ben);
  await add(ben, 'of ben');
  await remove(ben, 'milk');
  const all = ['door code', 'of ben', 'of cleo', 'tea'];
  for (const device of [bens, adas]) await expectItems(await visit(device, link), all);
  expect([phone.url(), await itemsOf(phone)]).toEqual([old, ['of the thief']]);
});

test('[SEC-21] [SEC-22] without a keeper, a member who has met the phone brings along only its own writes', async ({
  ring,
  deployment,
}) => {
  await using server = await deployment.serve('this');
  const [bens, cleos, phones] = [await ring.newContext(), await ring.newContext(), await ring.newContext()];
  const ada = await visit(await ring.newContext(), addressOf(server, 'this'));
  const old = ada.url();
  let [ben, cleo, phone] = [await visit(bens, old), await visit(cleos, old), await visit(phones, old)];
  await Promise.all([add(ada, 'tea'), add(ben, 'milk')]);
  for (const page of [ada, ben, cleo, phone]) await expectItems(page, ['milk', 'tea']);
  await synced(ben);
  await ben.close();
  // Ada does not get this write of the phone's owner.
  const peers = await ada.evaluate(() => tabring.view().links.map(({ peer }) => peer));
  await ada.evaluate((peers) => tabring.faults.cut(peers, { direction: 'receive' }), peers);
  await add(phone, 'eggs');
  await expectItems(cleo, ['eggs', 'milk', 'tea']);
  await phone.close();
  expect(await itemsOf(ada)).toEqual(['milk', 'tea']);

  const secret = await revoke(ada);
  await expect.poll(() => ada.url()).toContain(secret);
  await expectShutOut(cleo);
  await cleo.close();
  [phone, ben, cleo] = [await visit(phones, old), await visit(bens, old), await visit(cleos, old)];
  await add(cleo, 'of cleo');
  await vandalize(phone);
  await add(ben, 'of ben');
  await synced(ben);
  // Nobody has told Ben.
  for (const page of [ben, phone]) await expectItems(page, ['of ben', 'of the thief']);
  await expectShutOut(cleo);

  // Another tab of Ben becomes the heir of this one, so only its own database tells that he wrote that item.
  await phone.close();
  await ring.freeze(await ring.adopt(ben), { silent: true });
  const heir = await visit(bens, old);
  await ben.close();
  await heir.evaluate(() => tabring.configure({ heirAfterMs: 1000 }));
  const databases = () =>
    heir.evaluate(async () => (await indexedDB.databases()).filter(({ name }) => name?.includes('+secret')));
  await expect.poll(databases).toHaveLength(1);

  const heirTab = await ring.adopt(heir);
  await ring.freeze(heirTab, { silent: true });
  const returned = [await visit(bens, ada.url()), await visit(cleos, ada.url())];
  const all = ['eggs', 'milk', 'of ben', 'of cleo', 'tea'];
  for (const page of [ada, ...returned]) await expectItems(page, all);
  await ring.resume(heirTab);
  await heir.waitForFunction(() => tabring.closed.aborted);
  for (const page of [await visit(bens, old), ada]) await expectItems(page, all);
});

test('[SEC-21] a tab that dies before the keeper’s answer finds the room again', async ({ ring, deployment }) => {
  const rooms = await deployment.newFolder();
  await using server = await deployment.serve('this', { rooms });
  const adas = await ring.newContext();
  const ada = await visit(adas, addressOf(server, 'this'));
  const old = ada.url();
  await add(ada, 'tea');
  await synced(ada);
  const cleo = await visit(await ring.newContext(), old);
  await ada.evaluate(() => {
    const { send } = WebSocket.prototype;
    WebSocket.prototype.send = function (data) {
      send.call(this, data);
      if (String(data).includes('"sealed"')) tabring.faults.crash();
    };
  });
  await expect(revoke(ada)).rejects.toThrow('closed');
  await expectShutOut(cleo);
  await ada.close();
  const again = await visit(adas, old);
  await expect(again).not.toHaveURL(old);
  await expectItems(await visit(await ring.newContext(), again.url()), ['tea']);
});
