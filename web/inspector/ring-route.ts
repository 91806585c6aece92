/** The demo's ring route: `<tabring-inspector>`, with the reader's choice in the page's address. */
import { html, LitElement, nothing } from 'lit';
import { defineInspector } from './element.ts';
import type { Demo } from './frame.ts';
import './frame.ts';
import type { Choice, Chooser } from '../ring/inspected.ts';
import { formatRoute, type RingRoute } from '../routes/router.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { base } from '../theme/shared.ts';

// The frame is loaded with this module, so that it is there if the server goes away.
defineInspector(async () => undefined);

export class RingPage extends LitElement {
  static override properties = {
    session: { attribute: false },
    route: { attribute: false },
  };
  declare session: OpenSession | undefined;
  declare route: RingRoute;

  static override styles = base;

  readonly #chooser: Chooser = {
    addressOf: (choice) => this.#addressOf(choice),
    choose: (choice, isGlance) => {
      const options = { detail: this.#addressOf(choice), bubbles: true, composed: true };
      this.dispatchEvent(new CustomEvent(isGlance ? 'readdress' : 'navigate', options));
    },
  };

  #addressOf(choice: Choice): string {
    const { room, secret } = this.route;
    return formatRoute({ ...choice, page: 'ring', room, ...(secret && { secret }) });
  }

  protected override render() {
    const { session, route } = this;
    if (!session) return nothing;
    const demo: Demo = { session, choice: route, chooser: this.#chooser };
    return html`<tabring-inspector .store=${session.store} .demo=${demo}></tabring-inspector>`;
  }
}

customElements.define('tb-ring', RingPage);
