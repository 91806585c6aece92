/** The public types of `tabring/inspector`. */
import type { Store } from '../../src/index.ts';

/** The element `<tabring-inspector>`. */
export interface InspectorElement extends HTMLElement {
  /** The store to show. It may be set late, and replaced. The inspector never closes it. */
  store: Store<unknown> | null | undefined;
  /** The attribute `room-faults`: as the option of `mountInspector`. */
  roomFaults: boolean;
}

/** The options of `mountInspector`. */
export interface InspectorOptions {
  /** Whether the panel is open at first; default false. After a reload, it is as the user left it. */
  open?: boolean | undefined;
  /** Whether the open panel stands beside the page, rather than over it; default false. A button of the panel changes that. */
  dock?: boolean | undefined;
  /**
   * Offers faults for the whole room, such as a split, and follows those that other tabs begin; default false. Only tabs whose
   * inspector has this option take part. The commands are stored in the room, under keys that begin with `~control/`.
   */
  roomFaults?: boolean | undefined;
}
