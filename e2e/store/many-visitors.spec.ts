/** Many short visits leave a ring as it was. */
import { expect } from '@playwright/test';
import { figure, test } from '../support/fixtures.ts';

test('[MEM-7] forty visitors write three keys each and go: all keys are readable, and the members write as before', async ({
  cluster,
}) => {
  test.setTimeout(360_000);
  const [writer, reader] = await cluster.open(5);
  await cluster.agreed();
  // Tabs that open at the same moment may each found a ring, so the length of the history varies from run to run.
  const { history, hash } = (await reader.view()).ring;

  const written: string[] = [];
  for (let visit = 0; visit < 40; visit++) {
    const context = await cluster.newContext();
    const visitor = await cluster.openIn(context);
    const own = ['a', 'b', 'c'].map((part) => `${part} of visit ${visit}`);
    const receipts = await visitor.putAll(own.map((key) => [key, key]));
    expect(receipts.map(({ quorum }) => quorum)).toEqual(['met', 'met', 'met']);
    written.push(...own);
    await cluster.closeTab(visitor);
    await context.close();
  }

  const found = await reader.getAll(written);
  expect(found.filter(({ values }, at) => values[0] !== written[at])).toEqual([]);
  const receipts = await writer.putAll(Array.from({ length: 30 }, (_, at) => [`later ${at}`, at]));
  const durable = receipts.filter((receipt) => receipt.durable >= 2).length;
  figure(`after forty visits ${found.length} keys were read, and ${durable} of 30 puts are on two durable primaries`);
  expect(durable).toBeGreaterThanOrEqual(27);
  const { members, ring } = await reader.view();
  expect(members).toHaveLength(5);
  expect(ring).toMatchObject({ history, hash });
});
