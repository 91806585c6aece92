/** Items that Tabring 2.0.0 has written. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { utf8Of } from '../../../core/basics/utf8.ts';
import { add, increment, patch, remove } from '../../editing/model.fixture.ts';
import { emptyContext } from '../../editing/stored-item.ts';
import { Page } from '../../schema/lens.fixture.ts';
import type { Migrate } from '../upgrade.ts';
import { type RecordedItem, recordedMigrate } from './recorded.fixture.ts';

const recorded: RecordedItem[] = JSON.parse(readFileSync(new URL('recorded.fixture.json', import.meta.url), 'utf8'));
let pages = 10;

/** Each text is a sibling, as after the import of a backup. */
function pageWith(texts: readonly string[], migrate?: Migrate): Page {
  const page = new Page(++pages, undefined, migrate);
  page.now += 1e6;
  for (const text of texts) page.store({ value: utf8Of(text), context: emptyContext('todo/one') });
  page.watch();
  return page;
}

test('[COLL-48] the recording has each kind of old metadata', () => {
  const all = recorded.flatMap(({ siblings }) => siblings).join();
  for (const part of ['"sets"', '"arrays"', '"seededAt"', '==#', '.=tab', '.~', '$tabring.upgrades', '"deleted"'])
    expect(all).toContain(part);
});

test.each([undefined, recordedMigrate])(
  '[COLL-48] each item shows as in 2.0.0, also after an edit, and beside its old siblings (%#)',
  (migrate) => {
    for (const { siblings, item, conflicts, upgraded } of recorded) {
      const [page, shown] = [pageWith(siblings, migrate), migrate ? upgraded : item];
      expect(page.shown, `${siblings}`).toEqual(shown);
      if (!migrate) expect(page.conflicts, `${siblings}`).toEqual(conflicts);
      if (shown === undefined) continue;
      const before = page.conflicts;
      const { texts } = page.call(patch({ later: true }));
      expect(JSON.parse(texts.join()).$tabring.v).toBe(2);
      for (const each of [page, pageWith([...siblings, ...texts], migrate)])
        expect([each.shown, each.conflicts], `${siblings}`).toEqual([{ ...shown, later: true }, before]);
    }
  },
);

test('[COLL-48] the concurrent changes of two devices that have read an old item all count', () => {
  for (const { siblings, upgraded } of recorded) {
    if (upgraded === undefined) continue;
    const { likes = 0, tags = [] } = upgraded as { likes?: number; tags?: string[] };
    const one = pageWith(siblings, recordedMigrate).call(increment('likes', 100), add('x'), remove('a'));
    const { shown } = one.hear(pageWith(siblings, recordedMigrate).call(increment('likes', 1000), add('y')));
    const elements = [...tags.filter((tag) => tag !== 'a'), 'x', 'y'];
    expect({ ...shown, tags: Object(shown).tags.toSorted() }, `${siblings}`).toEqual({
      ...upgraded,
      likes: expect.closeTo(likes + 1100),
      tags: elements.sort(),
    });
  }
});
