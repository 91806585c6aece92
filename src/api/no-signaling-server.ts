import { SignalingError } from './errors.ts';

const waysOut =
  'You have three options: pass "signaling: false" to openStore, which links the tabs of one browser; serve the page with ' +
  '"npx tabring serve --static DIR", or with the plugin tabring/vite while you develop; or run a signaling server elsewhere, ' +
  'such as on Cloudflare Workers, and pass its address as "signaling". If the server is at another path of this host, name that path in ' +
  'the page: <meta name="tabring-signaling" content="/PATH/">';

const inScripts = 'Pass the address of the server that the tabs use as "signaling", or as --signaling to a command';

/** The host has no signaling server at all, so waiting is no use. Applications see a SignalingError. */
export class NoSignalingServer extends SignalingError {
  /** `why`: how that is known. */
  constructor(place: string, why: string, server?: SignalingError['server']) {
    const advice = globalThis.location === undefined ? inScripts : waysOut;
    super('refused', `there is no signaling server at ${place}: ${why}. ${advice}`, server);
  }
}
