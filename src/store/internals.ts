/**
 * All that a store provides to the rest of Tabring beside its public methods. `NodeStore` (store.ts) implements it.
 *
 * It is a property of the store, since its readers share no module with the store: the elements and the inspector are bundles of their own,
 * and Playwright sends the source of its functions into the page. A copy of the store, such as a component's, has the same internals.
 */

import type { StoreOptions } from '../api/api.ts';
import type { FaultPort } from '../api/fault-port.ts';
import type { Revocation } from '../api/ports.ts';
import type { PresencePort } from '../runtime/presence-port.ts';
import type { HoldPort } from './edge/holds.ts';
import type { Attachments } from './extensions/attachments.ts';
import { DocumentConflicts } from './extensions/document-conflicts.ts';
import type { FileCleanup } from './extensions/file-cleanup.ts';
import { ItemConflicts } from './extensions/item-conflicts.ts';
import { OutdatedDocuments } from './extensions/outdated-documents.ts';
import type { StepPort } from './monitoring/step-port.ts';
import type { Sync } from './sync/api.ts';

/** Two copies of the package work together only if they have the same number. Raise it when a release changes anything that is reached from here. */
export const internalsVersion = 2;

/** Its functions are closures, so that no Proxy such as Vue's wraps their results. */
export interface StoreInternals {
  readonly version: number;
  attachments(): Attachments;
  sync(): Sync;
  presence(): PresencePort;
  revocations(): RevokePort;
  faults(): FaultPort;
  steps(): StepPort;
  readonly hold: HoldPort;
  forElements(): ForElements;
}

/** The choice for the versions that are set aside. */
export type Decision = 'bring' | 'discard';

export interface RevokePort {
  revoke(): Promise<string>;
  revocation(): Revocation | undefined;
  decide(decision: Decision): Promise<void>;
  joinBranches(): Promise<void>;
}

/** Other entries leave these for the badge, the room's menu and the inspector. */
export interface ForElements {
  /**
   * The options with which a component has opened the store. React sets no property of a custom element while it hydrates, so the elements
   * never get `options` that stay the same object.
   */
  openedWith?: StoreOptions<unknown>;
  /** Aborts if the browser profile turns out to be a copy, which a reload makes a new device ([ID-21]). */
  readonly copied?: AbortSignal | undefined;
  /** The prefixes of the room's databases in this browser, the present one first. Missing with a custom storage. */
  prefixes?: (() => readonly string[]) | undefined;
  fileCleanup?: FileCleanup;
  conflicts?: DocumentConflicts;
  itemConflicts?: ItemConflicts;
  outdated?: OutdatedDocuments;
}

export interface WithInternals {
  readonly '~internals': StoreInternals;
}

/** Throws a TypeError that names `caller` if the value is no store, or the store of another version of the package. */
export function internalsOf(store: unknown, caller = 'Tabring'): StoreInternals {
  const { '~internals': internals }: Partial<WithInternals> = Object(store);
  if (internals === undefined)
    throw new TypeError(`${caller}: the first argument is not a store: pass the result of \`await openStore(…)\``);
  if (internals.version !== internalsVersion)
    throw new TypeError(
      `${caller}: another version of Tabring has opened this store: import all of Tabring from one version (\`npm ls tabring\` lists them)`,
    );
  return internals;
}

export const attachmentsOf = (store: object, caller?: string): Attachments => internalsOf(store, caller).attachments();
export const faultPortOf = (store: object): FaultPort => internalsOf(store).faults();
export const forElementsOf = (store: object): ForElements => internalsOf(store).forElements();
export const selfOf = (store: object): string => attachmentsOf(store).self();

export function outdatedOf(store: object): OutdatedDocuments {
  const shared = forElementsOf(store);
  shared.outdated ??= new OutdatedDocuments();
  return shared.outdated;
}

export function itemConflictsOf(store: object): ItemConflicts {
  const shared = forElementsOf(store);
  shared.itemConflicts ??= new ItemConflicts(attachmentsOf(store).collections());
  return shared.itemConflicts;
}

export function conflictsOf(store: object): DocumentConflicts {
  const shared = forElementsOf(store);
  shared.conflicts ??= new DocumentConflicts();
  return shared.conflicts;
}
