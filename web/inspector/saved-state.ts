/** The state of the panel and its views, which survives a reload of the tab. */
import { recall, remember } from '../../src/browser/identity/web-storage.ts';

const session = () => sessionStorage;

export function saveState(name: string, state: object): void {
  remember(session, `tabring-inspector/${name}`, JSON.stringify(state));
}

/** Another version may have saved the state, so a field counts only if it has the type of its default. */
export function savedState<State extends Record<string, string | boolean>>(name: string, defaults: State): State {
  try {
    const saved = Object.entries(JSON.parse(recall(session, `tabring-inspector/${name}`, /^{/) ?? '{}'));
    return {
      ...defaults,
      ...Object.fromEntries(saved.filter(([key, value]) => typeof value === typeof defaults[key])),
    };
  } catch {
    return defaults;
  }
}
