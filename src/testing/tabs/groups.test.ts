import { EventEmitter, once } from 'node:events';
import type { Browser } from '@playwright/test';
import { expect, test } from 'vitest';
import { TabRing, tabOf } from '../playwright.ts';

const browser: Browser = Object({});
const tab = (id: string) => ({ id, page: {}, store: {} });
const [ada, ben] = [tab('ada'), tab('ben')];

class ForwardingRing extends TabRing {
  override heal(...groups: (readonly { id: string }[])[]): Promise<void> {
    return super.heal(...groups);
  }
}

test.each<[string, unknown]>([
  ['a tab', ada],
  ['a list of tabs', [ada, ben]],
  ['lists of tabs', [[ada], [ben]]],
  ['an item whose id looks like that of a node', { id: 'strawberries' }],
])('heal ends all faults as a callback that gets %s', async (_, value) => {
  for (const ring of [new TabRing(browser, tabOf), new ForwardingRing(browser, tabOf)]) {
    const heal: () => Promise<void> = ring.heal.bind(ring);
    await expect(Promise.resolve(value).then(heal)).resolves.toBeUndefined();
    await expect(Promise.reject(value).catch(heal)).resolves.toBeUndefined();
    expect(await Promise.resolve(value).then(heal)).toBeUndefined();
    const emitter = new EventEmitter({ captureRejections: true }).on('event', heal);
    const failed = once(emitter, 'error');
    emitter.emit('event', value);
    expect(await Promise.race([failed, heal().then(heal)])).toBeUndefined();
  }
});

test('heal rejects if the test itself passes one group, or a tab without a list', async () => {
  for (const ring of [new TabRing(browser, tabOf), new ForwardingRing(browser, tabOf)]) {
    const heal = ring.heal.bind(ring);
    await expect(ring.heal([ada, ben])).rejects.toThrow('would heal nothing');
    await expect(Reflect.apply(heal, undefined, [[ada, ben]])).rejects.toThrow('would heal nothing');
    await expect(Promise.resolve().then(() => ring.heal([ada]))).rejects.toThrow('would heal nothing');
    await expect(ring.heal(Object(ada))).rejects.toThrow('takes a list of tabs');
  }
});
