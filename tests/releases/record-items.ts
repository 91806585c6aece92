/**
 * Records the siblings that random edits of Tabring 2.0.0 leave of an item, with what that release shows of them.
 *
 *   node tests/releases/record-items.ts CLONE_OF_2.0.0 [histories] > src/collection/item/format-1/recorded.fixture.json
 */
import { resolve } from 'node:path';
import { SeededRandom } from '../../sim/world/random.ts';
import { type RecordedItem, recordedMigrate } from '../../src/collection/item/format-1/recorded.fixture.ts';

const [clone = '.', histories = '100'] = process.argv.slice(2);
const { Page } = await import(resolve(clone, 'src/collection/schema/lens.fixture.ts'));
const { meet } = await import(resolve(clone, 'src/collection/editing/model.fixture.ts'));

function record(seed: number): RecordedItem {
  const random = new SeededRandom(seed);
  const pick = <T>(...all: T[]): T => random.pick(all) as T;
  const pages = [1, 2, 3].map(
    (number) => new Page(number, undefined, seed % 3 === 0 && number > 1 ? recordedMigrate : undefined),
  );
  for (let step = 0, steps = random.int(4, 24); step < steps; step++) {
    const at = random.int(0, 2);
    const page = pages[at];
    const [title, tags, likes] = seed % 3 === 0 && at > 0 ? ['title', 'tags', 'likes'] : ['name', 'labels', 'votes'];
    const word = () => pick(...'abcdef');
    const item = () => ({
      [title]: word(),
      [tags]: pick([], ['a'], ['a', 'b']),
      [likes]: pick(0, 5),
      ...(random.chance(0.3) && { note: word() }),
    });
    const array: string[] = page.shown?.[tags] ?? [];
    const edit = (more: object) => () => page.call({ ...more, initial: item() });
    const patch = (fields: object) => edit({ kind: 'patch', fields });
    const hear = () => page.hear(pick(...pages));
    page.now += random.int(1, 3000);
    pick(
      () => page.call({ kind: 'set', fields: item() }),
      () => page.item || page.call({ kind: 'seed', fields: item() }),
      () => page.item || page.call({ kind: 'seed', fields: item() }),
      () => page.item && random.chance(0.5) && page.call({ kind: 'delete' }),
      patch({ [title]: word() }),
      patch({ [likes]: random.int(0, 9) }),
      patch({ [tags]: [...array, word()] }),
      patch({ [tags]: pick([word(), ...array], array.slice(1), array.toReversed()) }),
      edit({ kind: 'unset', field: pick(title, tags, likes) }),
      edit({ kind: 'increment', field: likes, by: pick(1, -2, 0.1, 0.7) }),
      edit({ kind: 'add', field: tags, value: word() }),
      edit({ kind: 'remove', field: tags, value: pick(word(), ...array) }),
      () => page.undo(),
      () =>
        page.item && random.chance(0.3) && page.putText(JSON.stringify({ ...JSON.parse(page.texts[0]), note: word() })),
      hear,
      hear,
      hear,
      () => meet(...pages),
    )();
  }
  meet(...pages);
  const [older, newer] = [undefined, recordedMigrate].map((migrate) => new Page(4, undefined, migrate).hear(pages[0]));
  return { siblings: older.texts, item: older.shown, conflicts: older.conflicts, upgraded: newer.shown };
}

function tried(seed: number): RecordedItem[] {
  try {
    return [record(seed)].filter(({ siblings }) => siblings.length > 0);
  } catch {
    // The release has refused an edit.
    return [];
  }
}

const all = Array.from({ length: Number(histories) }, (_, at) => tried(at + 1)).flat();
console.log(`[\n${all.map((each) => JSON.stringify(each)).join(',\n')}\n]`);
