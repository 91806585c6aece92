/**
 * A room with only a list syncs within seconds, so two checks need not wait for its last day.
 * - `stays-unsynced`: in a calm room, a tab that reaches a witness has no unsynced key.
 * - `says-synced`: the keeper owes all that a tab beside it shows in a calm room, whichever device has written it.
 */
import type { Page } from '../page.ts';
import { clock } from '../platform/clock.ts';
import type { World } from '../world.ts';

/** In ms, from the last edit or arrival. */
const syncedAfterMs = 6000;

export function checkPromptSync({ watchers, onlooker, server, ledger, log }: World): void {
  const look = (page: Page): void => {
    if (Math.min(onlooker.calmMs, clock.now - page.editedAt) < syncedAfterMs) return;
    const { reach, unsynced } = page.state;
    if (reach !== (server.hasKeeper ? 'keeper' : 'devices')) return;
    log.count('sync state checked beside a witness');
    if (unsynced > 0) log.report('stays-unsynced', `${page.tab.name} still says ${JSON.stringify(page.state)}`);
    if (server.hasKeeper) for (const edit of page.shown) ledger.synced(edit);
  };
  watchers.push({ opened: () => undefined, loaded: () => undefined, look });
}
