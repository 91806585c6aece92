/** The fields of the page with text that a reload would lose: the user has typed it, and the store has not written it. */
export class Drafts {
  /** Whether each edited field has a draft. */
  readonly #fields = new Map<HTMLElement, boolean>();

  follow(isSaving: () => boolean, signal: AbortSignal): void {
    const typed = (event: Event): void => {
      const [field] = event.composedPath();
      if (!(field instanceof HTMLElement)) return;
      this.#dropEmpty();
      if (!this.#fields.has(field)) this.#fields.set(field, true);
      // If the input begins a write, the field shows an item or a document.
      if (!isSaving()) setTimeout(() => this.#fields.set(field, !isSaving()));
    };
    for (const type of ['beforeinput', 'paste']) addEventListener(type, typed, { signal, capture: true });
  }

  get areThere(): boolean {
    this.#dropEmpty();
    return [...this.#fields.values()].includes(true);
  }

  #dropEmpty(): void {
    for (const field of this.#fields.keys())
      if (!field.isConnected || !('value' in field ? field.value : field.textContent)) this.#fields.delete(field);
  }
}
