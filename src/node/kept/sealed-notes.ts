/**
 * The data keys in a node's file ([SEAL-11]). Every invitation has the root, so a key in clear would open the folder to a revoked one.
 * The file's other notes have only admissions, and this one has the rest: once for each data key that may read it.
 *
 * The invariant: it is written only under the data key of the link that has opened the file, and under later ones.
 */
import { jsonBytes } from '../../core/basics/utf8.ts';
import type { Named } from '../../room/revocation/lineage.ts';
import type { DataKeys } from '../../room/sealed/data-keys.ts';
import { openWith, sealingOf, sealWith } from '../../room/sealed/sealing.ts';
import { admissionIn, withNote } from '../../room/secret/later-secret.ts';
import { epochOf, partsOf } from '../../room/secret/sealed-secret.ts';
import { toBase64Url } from '../../wire/base64-url.ts';
import { parseJson } from '../../wire/validation/parse.ts';
import * as v from '../../wire/validation/valibot.ts';
import type { SqliteStorage } from '../sqlite/sqlite-storage.ts';

const name = 'data keys';

const contentSchema = v.object({ dataKeys: v.array(v.string()), notes: v.array(v.string()) });

interface Content {
  readonly dataKeys: readonly string[];
  /** Those of secrets with a data key (later-secret.ts). */
  readonly notes: readonly string[];
}

export class SealedNotes {
  readonly #storage: SqliteStorage;
  readonly #secret: string;
  /** Undefined unless the link has the whole secret of a sealed room. */
  readonly #keys: DataKeys | undefined;
  /** The copies that this link cannot read stay for the links that can. */
  readonly #ofOthers: readonly string[];
  #content: Content;

  /** `named`: has the secret of the link. `further`: data keys to try beside the link's. StorageFailure. */
  constructor(storage: SqliteStorage, named: Named, further: readonly string[] = []) {
    this.#storage = storage;
    this.#secret = named.secret;
    const { keys } = sealingOf({ ...named, app: named.app ?? '' });
    this.#keys = keys;
    const copies = storage.note(name)?.split(' ') ?? [];
    const read = (copy: string, texts: readonly string[]): Content[] =>
      texts.flatMap((text) => {
        const bytes = keys && openWith(keys.of(text), 'sealed keys', name, Buffer.from(copy, 'base64url'));
        return (bytes && parseJson(contentSchema, new TextDecoder().decode(bytes))) ?? [];
      });
    const given = [partsOf(named.secret)?.dataKey ?? '', ...further];
    const contents = copies.flatMap((copy) => read(copy, given));
    const dataKeys = [...new Set(contents.flatMap((content) => content.dataKeys))];
    this.#content = { dataKeys, notes: contents[0]?.notes ?? [] };
    const known = [...given, '', ...dataKeys, ...this.#keysOf(this.#content.notes)];
    this.#ofOthers = copies.filter((copy) => contents.length === 0 || read(copy, known).length === 0);
  }

  get dataKeys(): readonly string[] {
    return this.#content.dataKeys;
  }

  /** The note that `hide` has taken, or the admission if the link cannot read that. */
  whole(admission: string): string {
    return this.#content.notes.find((note) => admissionIn(note) === admission) ?? admission;
  }

  /** Stores the note of a secret, and returns the part that may be stored in clear. StorageFailure. */
  hide(note: string): string {
    const admission = admissionIn(note);
    const { dataKeys, notes } = this.#content;
    if (note !== admission && !notes.includes(note))
      this.#store({ dataKeys, notes: [...notes.filter((each) => admissionIn(each) !== admission), note] });
    return admission;
  }

  /** StorageFailure. */
  addKeys(added: readonly string[]): void {
    const dataKeys = [...new Set([...this.dataKeys, ...added])];
    if (dataKeys.length > this.dataKeys.length) this.#store({ ...this.#content, dataKeys });
  }

  /** Removes the copies that earlier links could read. StorageFailure. */
  shutOutEarlier(): void {
    if (this.#content.notes.length > 0) this.#store(this.#content);
  }

  /** The data keys of these notes, except recovered ones. */
  #keysOf(notes: readonly string[]): string[] {
    return notes.flatMap((note) => {
      const parts = partsOf(withNote(this.#secret, note));
      return parts && !parts.isRecovered ? parts.dataKey : [];
    });
  }

  #store({ dataKeys, notes }: Content): void {
    const keys = this.#keys;
    if (keys === undefined) return;
    const own = keys.present.key.text;
    const content = {
      // A later link finds this link's copy by its key.
      dataKeys: [...new Set([...dataKeys, own])].filter((text) => text !== ''),
      notes: notes.filter((note) => epochOf(admissionIn(note)) >= epochOf(this.#secret)),
    };
    const copies = [...new Set([own, ...this.#keysOf(content.notes)])].map((text) =>
      toBase64Url(sealWith(keys.of(text), 'sealed keys', name, jsonBytes(content))),
    );
    this.#storage.setNote(name, [...this.#ofOthers, ...copies].join(' '));
    this.#content = content;
  }
}
