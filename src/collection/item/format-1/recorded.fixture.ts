/** The shape of recorded.fixture.json, which tests/releases/record-items.ts has written with Tabring 2.0.0. */
import type { Fields } from '../../json.ts';

export interface RecordedItem {
  readonly siblings: readonly string[];
  /** What 2.0.0 shows without `migrate`. */
  readonly item?: Fields;
  readonly conflicts: Fields;
  /** The item that it shows with `recordedMigrate`. */
  readonly upgraded?: Fields;
}

export const recordedMigrate = ({ name, labels, votes, ...rest }: Fields) => ({
  title: name,
  tags: labels,
  likes: votes,
  ...rest,
});
