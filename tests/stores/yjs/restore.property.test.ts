/** Random histories of restores, with real providers. `SEEDS_FROM` and `SEEDS` choose the seeds, and any must pass. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { applyUpdate, Doc, encodeStateAsUpdate } from 'yjs';
import { hasUpdates } from '../../../src/backup/room-file/document-parts.ts';
import { Random } from '../../../src/core/step/random.ts';
import { clientIds } from '../../../src/yjs/client-ids.fixture.ts';
import { limits } from '../../../src/yjs/limits.ts';
import { applyAll } from '../../../src/yjs/merge.ts';
import { closeDevices, Device, drawClients, settled } from '../../../src/yjs/restore.fixture.ts';
import { type Editor, editors, wordOf, xmlTextsOf } from '../../../src/yjs/restores/editors.fixture.ts';
import { restoresOf } from '../../../src/yjs/restores/stamps.ts';
import { jsonOf } from '../../../src/yjs/shown-content.ts';

const [firstSeed, seeds] = [Number(process.env.SEEDS_FROM || 1), Number(process.env.SEEDS || 10)];

const usual = { ...limits };
beforeAll(() => void Object.assign(limits, { compactUpdates: 2, sweepMs: 1e6 }));
afterAll(() => void Object.assign(limits, usual));

const shownBy = ({ doc }: Device): string => jsonOf(doc);
const versionsOn = ({ provider }: Device): string[] => provider.conflicts.map((each) => jsonOf(each.doc())).sort();

/** A nested text before and after a user's edit, and the restores that the user knew. */
interface TextEdit {
  readonly id: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
  readonly known: readonly number[];
}

class History {
  readonly random: Random;
  readonly #editor: Editor;
  readonly #backups: { file: ReturnType<Device['backup']>; shown: string }[] = [];
  /** The words that no user has seen and removed. */
  readonly owed = new Set<string>();
  readonly #textEdits: TextEdit[] = [];
  #words = 0;

  constructor(editor: Editor, seed: number) {
    this.#editor = editor;
    this.random = new Random(seed);
  }

  async edit(device: Device, times = 1 + this.random.below(3)): Promise<Device> {
    for (let left = times; left > 0; left--) {
      const word = wordOf(this.#words++);
      await this.#knowingly(device, () => device.edit((doc) => this.#type(doc, word)));
      this.owed.add(word);
    }
    return device;
  }

  #type(doc: Doc, word: string): void {
    const before = xmlTextsOf(doc);
    this.#editor(doc, word, this.random);
    const after = xmlTextsOf(doc);
    for (const id of new Set([...before.keys(), ...after.keys()]))
      this.#textEdits.push({ id, before: before.get(id), after: after.get(id), known: restoresOf(doc) });
  }

  /**
   * Whether the word was typed into a text that another user deleted concurrently (deleted-blocks.test.ts). If that deletion
   * followed a restore that the typist had missed, a conflict must still have the word.
   */
  isLostInPlainYjs(word: string): boolean {
    const unaware = this.#textEdits.filter(({ before }) => !before?.includes(word));
    const typed = unaware.find(({ after }) => after?.includes(word));
    return unaware.some(
      ({ id, after, known }) =>
        id === typed?.id && after === undefined && known.every((each) => typed.known.includes(each)),
    );
  }

  save(device: Device): void {
    this.#backups.push({ file: device.backup(), shown: shownBy(device) });
  }

  async restore(device: Device): Promise<string> {
    for (const { file, shown } of this.random.pick(this.#backups, 1)) {
      await this.#knowingly(device, () => device.restore(file));
      expect(shownBy(device), 'a restore is exact').toBe(shown);
    }
    return shownBy(device);
  }

  async #knowingly(device: Device, change: () => Promise<unknown>): Promise<void> {
    const before = device.text();
    await change();
    const after = device.text();
    for (const word of this.owed) if (before.includes(word) && !after.includes(word)) this.owed.delete(word);
  }

  /** The versions arrive one by one, in any order. A second provider may be quicker. */
  async deliver(from: Device, to: Device): Promise<void> {
    const sync = () => applyUpdate(to.doc, encodeStateAsUpdate(from.doc), 'second provider');
    const way = this.random.below(6);
    if (way === 0) sync();
    if (way === 1) await to.replaceProvider(sync);
    await settled();
    const had = new Set(to.versions());
    const waiting = from.versions().filter((version) => !had.has(version));
    while (waiting.length > 0) await to.take(waiting.splice(this.random.below(waiting.length), 1));
  }
}

async function expectAgreement(first: Device, ...others: Device[]): Promise<void> {
  await first.meet(...others, ...others);
  const plain = new Doc();
  applyAll(
    plain,
    [...first.backup()].flatMap(([key, values]) => (hasUpdates(key) ? values : [])),
  );
  expect(jsonOf(plain), 'plain Yjs agrees').toBe(shownBy(first));
  for (const device of [...others, await first.reopened()])
    expect(shownBy(device), 'devices agree').toBe(shownBy(first));
}

type Story = (history: History, ada: Device, ben: Device) => Promise<void>;

const stories: Record<string, Story> = {
  async 'restores and edits in turn are exact, and cause no conflict'(history, ada, ben) {
    for (let step = 0; step < 5; step++) {
      const [one, other] = history.random.below(2) ? [ada, ben] : [ben, ada];
      await (history.random.below(2) ? history.restore(one) : history.edit(one));
      history.save(one);
      const shown = shownBy(one);
      await other.meet(one);
      expect([shownBy(other), ...ada.conflicts(), ...ben.conflicts()]).toEqual([shown]);
    }
  },
  async '[BACK-7] of two concurrent restores, one wins'(history, ada, ben) {
    const results = [await history.restore(ada), await history.restore(ben)];
    await history.deliver(ada, ben);
    await expectAgreement(ada, ben);
    expect(results).toContain(shownBy(ada));
  },
  async '[BACK-10] all devices can go back to exactly the version of an offline editor'(history, ada, ben) {
    const offline = shownBy(await history.edit(ben));
    await history.restore(ada);
    await history.deliver(ada, ben);
    await history.deliver(ben, ada);
    await expectAgreement(ada, ben);
    if (shownBy(ada) === offline) return;
    await ada.meet(await history.edit(ben));
    for (const device of [ada, ben, await ada.reopened()]) expect(versionsOn(device)).toEqual([offline]);
    await ada.provider.conflicts[0]?.restore();
    await expectAgreement(ada, ben);
    expect([shownBy(ben), ...ada.conflicts(), ...ben.conflicts()]).toEqual([offline]);
  },
  async '[BACK-14] an editor that stayed open across a deletion goes on from the restored document'(history, ada, ben) {
    if (history.random.below(2)) await history.restore(ada);
    await (await ben.meet(ada)).delete();
    const restored = await history.restore(ben);
    expect(shownBy(await ada.meet(ben))).toBe(restored);
    const edited = shownBy(await history.edit(ada));
    await expectAgreement(ada, ben);
    expect([shownBy(ben), ...ben.conflicts()]).toEqual([edited]);
  },
  async '[BACK-14] the words of an editor that has missed a deletion and its restore stay'(history, ada, ben) {
    if (history.random.below(2)) await history.restore(ada);
    await ben.meet(ada);
    await ada.delete();
    await history.restore(ada);
    history.owed.clear();
    await history.edit(ben);
    await expectAgreement(ada, ben);
    const all = [ada.text(), ...ada.conflicts()].join();
    expect([...history.owed].filter((word) => !all.includes(word))).toEqual([]);
  },
  async '[BACK-14] the words that arrive between a deletion and its restore stay'(history, ada, ben) {
    if (history.random.below(2)) await history.restore(ada);
    await ben.meet(ada);
    await ada.delete();
    history.owed.clear();
    await history.edit(ben);
    const owed = [...history.owed];
    const restorer = await (await ada.meet(ben)).reopened();
    await history.restore(restorer);
    await expectAgreement(ada, ben, restorer);
    const all = [ada.text(), ...ada.conflicts()].join();
    expect(owed.filter((word) => !all.includes(word))).toEqual([]);
  },
  async '[BACK-10] after any history, devices agree, and each word is in the text or in a conflict'(history, ada, ben) {
    const devices: [Device, Device, Device] = [ada, ben, await ada.reopened()];
    for (let step = 0; step < 24; step++) {
      const [[device = ada, other = ben], kind] = [history.random.pick(devices, 2), history.random.below(18)];
      if (kind < 8) await history.edit(device, 1);
      else if (kind < 11) await history.restore(device);
      else if (kind < 13) history.save(device);
      else if (kind < 14) devices[devices.indexOf(device)] = await device.reopened();
      else if (kind < 16) await device.meet(other);
      else await history.deliver(other, device);
    }
    await expectAgreement(...devices);
    for (const device of [devices[0], await devices[0].reopened()]) {
      const all = [device.text(), ...device.conflicts()].join();
      expect(
        [...history.owed].filter((word) => !all.includes(word) && !history.isLostInPlainYjs(word)),
        'no word is lost',
      ).toEqual([]);
    }
    const last = await history.restore(devices[1]);
    await expectAgreement(...devices);
    expect(shownBy(devices[0]), 'the last restore holds').toBe(last);
  },
};

async function play(story: Story, editor: Editor, seed: number): Promise<void> {
  const history = new History(editor, seed);
  drawClients(clientIds(seed));
  const ada = new Device();
  for (const times of [3, 1, 2]) history.save(await history.edit(ada, times));
  await history.edit(ada);
  await story(history, ada, await ada.reopened()).finally(closeDevices);
}

describe.each(Object.entries(editors))('with %s', (_, editor) => {
  test.each(Object.entries(stories))(
    '%s',
    async (_, story) => {
      const failures: string[] = [];
      for (let seed = firstSeed; seed < firstSeed + seeds; seed++)
        await play(story, editor, seed).catch((error) => failures.push(`seed ${seed}: ${error}`));
      expect(failures).toEqual([]);
    },
    seeds * 6000,
  );
});
