/**
 * Carries the inspector's "Go offline" over a reload. The inspector loads after the store has opened, and the node would
 * have synced by then. So the store makes the cut itself, until the inspector takes it over.
 */
import type { CutRule, FaultPort } from '../api/fault-port.ts';
import type { NodeId } from '../core/ids.ts';
import { recall, remember } from './identity/web-storage.ts';

/** In ms. A page that no longer mounts the inspector has no "Go online", so its cut must end by itself. */
const takeoverMs = 30_000;

const session = () => sessionStorage;
/** Of the note, and of the window's event that says that it was written. */
const nameOf = (node: NodeId): string => `tabring-inspector/offline/${node}`;

export const isNotedOffline = (node: NodeId): boolean => recall(session, nameOf(node), /^true$/) !== undefined;

export function noteOffline(node: NodeId, isOffline: boolean): void {
  remember(session, nameOf(node), String(isOffline));
  if (typeof dispatchEvent === 'function') dispatchEvent(new CustomEvent(nameOf(node), { detail: isOffline }));
}

export function onOfflineNote(
  node: NodeId,
  listener: (isOffline: boolean) => void,
  options: AddEventListenerOptions,
): void {
  if (typeof addEventListener !== 'function') return;
  addEventListener(nameOf(node), (event) => listener(event instanceof CustomEvent && event.detail), options);
}

/** Call it before the node meets any peer. `closed` aborts when its store has closed. */
export function resumeOffline(node: NodeId, port: Pick<FaultPort, 'follow' | 'unfollow'>, closed: AbortSignal): void {
  if (!isNotedOffline(node)) return;
  const rule: CutRule = { cuts: () => true, isolates: () => true };
  port.follow(rule);
  const timer = setTimeout(() => closed.aborted || noteOffline(node, false), takeoverMs);
  const end = (): void => {
    clearTimeout(timer);
    port.unfollow(rule);
  };
  onOfflineNote(node, end, { once: true, signal: closed });
}
