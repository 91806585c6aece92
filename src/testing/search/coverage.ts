/** A search that cannot have found a merge bug must not look like one that has found none. */
import { type ActionCall, errorText } from './calls.ts';

/** Whether a tab has written while it lacked another tab's write: of any key, and of the same key or document. */
export interface Concurrency {
  ofAnyKey: boolean;
  ofOneKey: boolean;
}

export type TriedCall = Pick<ActionCall, 'state'> & Pick<ActionCall['call'], 'action' | 'error'>;

/** An action may fail by chance this often. */
const mostFailedCalls = 4;
const advice = 'play more steps or more seeds';

/** Without its result, which may hold a whole store in memory. */
export const triedOf = ({ state, call: { action, error } }: ActionCall): TriedCall => ({ state, action, error });

export function checkCalls(caller: string, calls: readonly TriedCall[]): void {
  const succeeded = new Set(calls.filter(({ state }) => state === 'acknowledged').map(({ action }) => action));
  const failed = calls.filter(({ action, error }) => error !== undefined && !succeeded.has(action));
  for (const { action, error: cause } of failed)
    if (succeeded.size === 0 || failed.filter((other) => other.action === action).length > mostFailedCalls)
      throw new Error(`${caller}: the action ${action} never succeeded. It ended with ${cause}`, { cause });
  if (succeeded.size === 0) throw new Error(`${caller}: no action was acknowledged, so nothing was tested: ${advice}`);
  warnOfThrownCalls(caller, calls);
}

/** The check must allow for any outcome of a call that has thrown, so such a call has tested little. */
function warnOfThrownCalls(caller: string, calls: readonly TriedCall[]): void {
  const made = calls.filter(({ state }) => state !== 'skipped');
  const thrown = made.filter(({ state }) => state === 'thrown');
  if (thrown.length === 0) return;
  const lines = [...new Set(thrown.map(({ action }) => action))].map((name) => {
    const [own = [], all = []] = [thrown, made].map((some) => some.filter(({ action }) => action === name));
    return `  ${name}: ${own.length} of ${all.length} calls, first with ${errorText(own[0]?.error)}`;
  });
  const heading = `${caller}: ${thrown.length} of ${made.length} calls threw, and the check treated their outcomes as uncertain.`;
  console.warn([heading, ...lines].join('\n'));
}

export function checkConcurrency(histories: readonly Concurrency[]): void {
  if (!histories.some(({ ofAnyKey }) => ofAnyKey))
    throw new Error(
      `search: no two tabs have written concurrently, so no merge was tested. Check that the actions write to the store that \`open\` gets, or ${advice}`,
    );
  if (!histories.some(({ ofOneKey }) => ofOneKey))
    console.warn(
      'search: no two tabs have written the same key concurrently, so no merge of a value was tested. Add an action that changes a key or an item that other tabs change too.',
    );
}
