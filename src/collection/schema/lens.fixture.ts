import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { Edit } from '../editing/edit.ts';
import { id, Tab } from '../editing/model.fixture.ts';
import type { Migrate } from '../item/upgrade.ts';
import type { Fields } from '../json.ts';
import { ItemLens } from './item-lens.ts';
import type { Eventually } from './schema.ts';

function atOnce<T>(value: Eventually<T>): T {
  if (value instanceof Promise) throw new Error('the schema of a page must be synchronous');
  return value;
}

/** A tab with one version of an application. */
export class Page extends Tab {
  readonly #lens: ItemLens<Fields>;

  constructor(number: number, schema?: StandardSchemaV1<unknown, Fields>, migrate?: Migrate, device?: string) {
    super(number, device, migrate);
    this.#lens = new ItemLens(this.model, schema);
  }

  /** Undefined if there is no item, or if it is invalid. */
  get shown(): Fields | undefined {
    const checked = this.item && atOnce(this.#lens.check(id, this.item));
    return checked?.error ? undefined : checked?.item;
  }

  /** What the list has: the item, or its latest valid version. */
  get listed(): Fields | undefined {
    const checked = this.item && atOnce(this.#lens.check(id, this.item));
    return (checked?.error ? checked.standIn : checked)?.item;
  }

  /** `shown`: the item that the application has. It differs from each reading if a default is random. */
  plan(edit: Edit, shown = this.listed) {
    return atOnce(this.#lens.plan(id, edit, shown));
  }

  /** Makes the edits as the application does, each in a put of its own. */
  call(...edits: Edit[]): this {
    for (const edit of edits) this.edit(this.plan(edit).edit);
    return this;
  }
}
