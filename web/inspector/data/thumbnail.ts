/**
 * The image in a file. Invariant: without a press, it reads only this tab's disk. A fetched file stays on that disk, which would
 * change the answer to "who has this file?".
 */
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import type { FileReference } from '../../../src/files/api.ts';
import { download } from '../../../src/files/download.ts';
import { bytesHere } from '../../../src/files/keys.ts';
import { safeTypeOf, urlOf } from '../../../src/files/safe-types.ts';
import { attached, withTransfer } from '../../../src/files/transfer.ts';
import type { Inspected } from '../../ring/inspected.ts';
import { bytes } from '../../words/words.ts';
import { dataStyles } from './data-styles.ts';

/** A larger image waits for a press. */
const unaskedBytes = 20_000_000;

class Thumbnail extends LitElement {
  static override properties = {
    session: { attribute: false },
    file: { attribute: false },
    large: { type: Boolean },
    url: { state: true },
    problem: { state: true },
  };
  declare session: Inspected;
  declare file: FileReference;
  declare large: boolean;
  declare url: string | undefined;
  declare problem: string | undefined;
  #reading: AbortController | undefined;

  static override styles = [
    dataStyles,
    css`
      :host { display: contents; }
      img { flex: none; inline-size: 26px; block-size: 26px; border: 1px solid var(--line); border-radius: 5px; object-fit: cover; }
      :host([large]) img { inline-size: auto; block-size: auto; max-inline-size: 100%; max-block-size: 140px; border-radius: 8px; }
    `,
  ];

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#forget();
  }

  get #isImage(): boolean {
    return /^image\//i.test(this.file.type);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { file, session } = this;
    if (changed.has('file') && changed.get('file')?.id !== file.id) this.#forget();
    if (!this.isConnected || this.#reading || !this.#isImage || !(file.size > 0 && file.size <= unaskedBytes)) return;
    if (bytesHere(attached(session.store).files(), file) === file.size) void this.#read();
  }

  #forget(): void {
    this.#reading?.abort();
    this.#reading = undefined;
    if (this.url) URL.revokeObjectURL(this.url);
    this.url = undefined;
    this.problem = undefined;
  }

  async #read(): Promise<void> {
    this.#forget();
    this.#reading = new AbortController();
    this.requestUpdate();
    const [{ file, session }, { signal }] = [this, this.#reading];
    try {
      const parts: BlobPart[] = [];
      await withTransfer(session.store, { signal }, async (transfer) => {
        for await (const chunk of download(transfer, file, () => undefined)) parts.push(chunk.slice());
      });
      const url = await urlOf(new File(parts, file.name, { type: safeTypeOf(file.type) }), file.type);
      if (signal.aborted) URL.revokeObjectURL(url);
      else this.url = url;
    } catch (error) {
      if (!signal.aborted) this.problem = String(Object(error).message);
    }
  }

  protected override render() {
    const { url, problem, large, file } = this;
    const broken = () => (this.problem = 'The browser cannot show this image.');
    if (url && !problem)
      return html`<img src=${url} alt=${large ? file.name : ''} decoding="async" @error=${broken} />`;
    if (!large || !this.#isImage) return nothing;
    if (this.#reading && !problem) return html`<progress aria-label="Loading the image"></progress>`;
    return html`${problem ? html`<p class="soft">${problem}</p>` : nothing}
      <button class="compact" ?hidden=${url} @click=${this.#read}>Load the image (${bytes(file.size)})</button>`;
  }
}

customElements.define('tb-thumbnail', Thumbnail);
