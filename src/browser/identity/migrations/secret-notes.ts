/**
 * Before namespaces had records, localStorage noted which secret had replaced which ([SEC-3]). The room's first opening copies its former
 * namespaces to its record. The note of a replaced secret names no successor, so it stays until the room is erased.
 */
import { type Notes, recall } from '../web-storage.ts';

export const isReplacedIn = (local: Notes, prefix: string): boolean =>
  recall(local, `tabring/replaced/${prefix}`, /./) !== undefined;

export function formerIn(local: Notes, prefix: string): string[] {
  const former: unknown = JSON.parse(recall(local, `tabring/former/${prefix}`, /^\[.*\]$/) ?? '[]');
  return Array.isArray(former) ? former.map(String) : [];
}
