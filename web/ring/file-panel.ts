/** Saves the room to a file, and reads or restores one ([FILE-1]). The work goes on while another part of the page is shown. */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import { exportRoom, type ImportOptions } from '../../src/index.ts';
import { saveRoom } from '../room-parts/save-room.ts';
import { announce } from '../shell/announce.ts';
import { base, controls } from '../theme/shared.ts';
import { explained } from '../words/errors.ts';
import { count, listed, share } from '../words/words.ts';
import { doneInWords, readFile } from './file-reading.ts';
import type { Inspected } from './inspected.ts';
import './restore-question.ts';
import { exportedPart } from '../room-parts/files-without-commands.ts';

class FileJob {
  readonly stop = new AbortController();
  /** From 0 to 1. */
  done = 0;
  keys = 0;
  /** A function, because the visitor may change the language. */
  end: (() => string) | undefined;
  changed = (): void => undefined;
}

/** The last work of each store. */
const jobs = new WeakMap<Inspected['store'], FileJob>();

export class FilePanel extends LitElement {
  static override properties = { session: { attribute: false } };
  declare session: Inspected | undefined;

  /** The button that has opened the browser's list of files. */
  #choosesFor: 'reading' | 'restoring' = 'reading';
  /** The file whose restoring the user has to confirm. */
  #toRestore: File | undefined;

  static override styles = [
    base,
    controls,
    css`
      .panel { display: grid; gap: 12px; justify-items: start; }
      tb-restore { justify-self: stretch; }
      p { overflow-wrap: anywhere; }
      progress { inline-size: 100%; accent-color: var(--accent); }
    `,
  ];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  async #do(run: (session: Inspected, job: FileJob) => Promise<() => string>): Promise<void> {
    const { session } = this;
    if (!session) return;
    const job = new FileJob();
    jobs.set(session.store, job);
    this.#toRestore = undefined;
    this.requestUpdate();
    try {
      job.end = await run(session, job);
    } catch (error) {
      job.end = job.stop.signal.aborted
        ? () => msg(str`Stopped after ${count(job.keys, 'key')}.`)
        : () => `${msg(str`It failed after ${count(job.keys, 'key')}.`)} ${explained(error)}`;
    }
    announce(this, job.end());
    job.changed();
  }

  readonly #save = () =>
    this.#do(async ({ store, room, names }, job) => {
      const lines = exportRoom(exportedPart(store), { signal: job.stop.signal });
      await saveRoom(room, lines, (done) => {
        job.keys = lines.keys;
        job.done = done;
        job.changed();
      });
      const { keys, failed, unreached, coverage } = lines;
      return () =>
        [
          msg(str`Saved ${count(keys - failed, 'key')}.`),
          failed > 0 ? msg(str`${count(failed, 'key')} could not be read: the file says why.`) : '',
          coverage === 1 && unreached.length > 0 ? msg('Changes that only absent tabs have are not in the file.') : '',
          coverage < 1
            ? msg(
                str`Some keys may be missing, since these tabs are away: ${listed(unreached.map((node) => names(node).name))}.`,
              )
            : '',
        ].join(' ');
    });

  #choose(purpose: 'reading' | 'restoring'): void {
    this.#choosesFor = purpose;
    this.renderRoot.querySelector('input')?.click();
  }

  readonly #chosen = ({ target: input }: Event) => {
    if (!(input instanceof HTMLInputElement)) return;
    const [file] = input.files ?? [];
    // The same file may be chosen again.
    input.value = '';
    if (file === undefined) return;
    if (this.#choosesFor === 'reading') void this.#import(file, {});
    else this.#toRestore = file;
    this.requestUpdate();
  };

  #import(file: File, options: ImportOptions): Promise<void> {
    return this.#do(async ({ store }, job) => {
      const reading = await readFile(store, file, { ...options, signal: job.stop.signal }, (done, keys) => {
        job.done = done;
        job.keys = keys;
        job.changed();
      });
      return () => doneInWords(reading).join(' ');
    });
  }

  /** The question had the focus, and is gone now. */
  async #closeQuestion(): Promise<void> {
    this.#toRestore = undefined;
    this.requestUpdate();
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>('.restore')?.focus();
  }

  #question(store: Inspected['store'], file: File) {
    const restore = async ({ detail: prefix }: CustomEvent<string>): Promise<void> => {
      await this.#import(file, { restore: true, prefix });
      await this.#closeQuestion();
    };
    return html`<tb-restore .store=${store} .file=${file} @yes=${restore} @no=${this.#closeQuestion}></tb-restore>`;
  }

  protected override render() {
    const job = this.session && jobs.get(this.session.store);
    const isBusy = job !== undefined && job.end === undefined;
    if (job) job.changed = () => this.requestUpdate();
    return html`<div class="panel" data-testid="room-file">
      <p class="soft small">${msg('The file has one line per key. Reading a file merges it into the room and keeps newer changes.')}</p>
      <div class="row">
        <button class="compact" ?disabled=${isBusy} @click=${this.#save}>${msg('Save to a file')}</button>
        <button class="compact" ?disabled=${isBusy} @click=${() => this.#choose('reading')}>${msg('Read a file')}</button>
        <button class="compact restore" ?disabled=${isBusy} @click=${() => this.#choose('restoring')}>${msg('Restore a file')}</button>
        <input type="file" hidden aria-label=${msg('Read a file')} @change=${this.#chosen} />
      </div>
      ${isBusy ? this.#progress(job) : nothing}
      ${this.session && this.#toRestore ? this.#question(this.session.store, this.#toRestore) : nothing}
      ${job?.end && !this.#toRestore ? html`<p class="small" data-testid="room-file-end">${job.end()}</p>` : nothing}
    </div>`;
  }

  #progress({ done, keys, stop }: FileJob) {
    return html`<progress aria-label=${msg('Progress')} max="1" .value=${done}></progress>
      <div class="row small"><span>${count(keys, 'key')} · ${share(Math.round(done * 100) / 100)}</span>
        <button class="compact" @click=${() => stop.abort()}>${msg('Cancel')}</button></div>`;
  }
}

customElements.define('tb-file', FilePanel);
