/** The providers of a store list their conflicts here, for the badge and the room's menu. */

interface DocumentConflict {
  text(): string;
  restore(): Promise<void>;
  dismiss(): Promise<void>;
}

interface ConflictedDocument {
  readonly conflicts: readonly DocumentConflict[];
  /** What the document shows now. */
  text(): string;
}

/** It dispatches `change`. */
export class DocumentConflicts extends EventTarget {
  readonly #byProvider = new Map<object, ConflictedDocument>();

  get first(): ConflictedDocument | undefined {
    return [...this.#byProvider.values()][0];
  }

  set(provider: object, document: ConflictedDocument): void {
    if (document.conflicts.length > 0) this.#byProvider.set(provider, document);
    else if (!this.#byProvider.delete(provider)) return;
    this.dispatchEvent(new Event('change'));
  }
}
