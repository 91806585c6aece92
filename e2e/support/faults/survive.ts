/**
 * The course of every test of a fault. Tabs edit carts from before the fault until after it. Then no acknowledged edit
 * may be lost, nothing may be there that should not be, and the ring must come to rest.
 */
import { expect } from '@playwright/test';
import type { OpenOptions } from '../../../src/testing/playwright.ts';
import type { Cluster } from '../cluster.ts';
import { figure } from '../fixtures.ts';
import { keepLinks } from '../page-scripts.ts';
import type { Tab } from '../tab.ts';
import { Carts } from './cart-workload.ts';

export interface Setting extends Pick<OpenOptions, 'prepare' | 'scripts'> {
  /** The number of tabs, or how to open them; default 4. */
  readonly tabs?: number | (() => Promise<Tab[]>);
  /** Errors that a tab may give in place of a receipt; none by default. */
  readonly refusal?: RegExp;
}

export interface Ring {
  readonly cluster: Cluster;
  /** The tabs that were there at the start. */
  readonly tabs: readonly Tab[];
  readonly carts: Carts;
}

/** Causes the fault while the tabs edit carts. It repairs what it breaks, or leaves it. */
export type Scenario = (ring: Ring) => Promise<void>;

export async function survive(cluster: Cluster, setting: Setting, scenario: Scenario): Promise<void> {
  const { tabs: wanted = 4, scripts = [], refusal, ...open } = setting;
  const openAll = () => cluster.open(Number(wanted), { ...open, scripts: [keepLinks, ...scripts] });
  const tabs = await (typeof wanted === 'function' ? wanted() : openAll());
  await cluster.agreed();
  const carts = new Carts(cluster);
  for (const tab of tabs) carts.editIn(tab);
  await carts.progress(5);
  await scenario({ cluster, tabs, carts });
  await carts.progress(3);
  await carts.stop();

  const stable = await carts.equal();
  const [reader] = cluster.tabs;
  if (reader === undefined) throw new Error('no tab is left to read the carts');
  const { attempted, acked, recovered, ...wrong } = carts.audit(await carts.read(reader));
  figure(
    `additions: ${attempted} attempted, ${acked} acked, ${wrong.lost.length} lost, ${wrong.unexpected.length} ` +
      `unexpected, ${wrong.removedButPresent.length} removed but present, ${recovered} recovered, ` +
      `${wrong.duplicates.length} duplicates; ${carts.errors.length} edits refused; stable after ${stable} ms`,
  );
  expect(wrong).toEqual({ lost: [], unexpected: [], removedButPresent: [], duplicates: [], miscounted: [] });
  expect(carts.errors.filter((error) => !refusal?.test(error))).toEqual([]);
  await cluster.agreed();
  await cluster.hintsDrained();
  await cluster.expectHeld(carts.keys);
}
