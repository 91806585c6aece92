/** Words a node's alarm about its storage for an operator: the alarm's own message speaks of a tab. */
import type { NodeView } from '../api/api.ts';

/** Undefined for other alarms. */
export function storageProblem({ code, message }: NodeView['alarms'][number]): string | undefined {
  if (code === 'storage-full') return 'the disk or the quota is full, so this room accepts no writes: free some space';
  if (code !== 'storage-failed' && code !== 'storage-lost') return undefined;
  return message.replace('this tab', 'this room').replace('reload the page', 'check the disk, and restart');
}
