/** Signaling with its keeper, for any HTTP server of Node: that of `tabring serve`, of an application, or of Vite. */
import { Accounts, type NodeAdmit } from './accounts.ts';
import { descriptorsOfProcess, withinDescriptors } from './descriptors.ts';
import { iceServersFor } from './ice-servers.ts';
import type { KeeperPort } from './keeper-port.ts';
import { type Limits, limitsFromEnvironment, limitsWith } from './limits.ts';
import { listOf, type OriginRule, originsFromEnvironment, readOrigin } from './origins.ts';
import { Proxies } from './proxies.ts';
import { Signaling } from './signaling.ts';
import { type StunOptions, stunFromEnvironment } from './stun/settings.ts';
import { type TurnOptions, turnFromEnvironment } from './turn.ts';

export interface ServiceOptions extends Partial<OriginRule> {
  readonly limits?: Partial<Limits>;
  /** Addresses and subnets of trusted proxies, whose `X-Forwarded-For` counts. */
  readonly proxies?: readonly string[];
  /** With a TURN server, each tab gets credentials for it. */
  readonly turn?: TurnOptions | undefined;
  readonly stun?: StunOptions;
  /** With a keeper, tabs can ask for a kept node. The caller closes it, after the signaling. */
  readonly keeper?: KeeperPort | undefined;
  readonly admit?: NodeAdmit | undefined;
}

/** Throws a RangeError that names a wrong variable. */
export const optionsFromEnvironment = (
  environment: Readonly<Record<string, string | undefined>>,
): ServiceOptions & { readonly limits: Limits } => ({
  limits: limitsFromEnvironment(environment),
  ...originsFromEnvironment(environment),
  proxies: listOf(environment.TABRING_PROXIES),
  turn: turnFromEnvironment(environment),
  stun: stunFromEnvironment(environment),
});

export class Service {
  readonly limits: Limits;
  readonly proxies: Proxies;
  readonly signaling: Signaling;
  /** Undefined without a hook. */
  readonly accounts: Accounts | undefined;
  /** The UDP port on which this process answers STUN, if it does. */
  stunPort: number | undefined;
  readonly #keeper: KeeperPort | undefined;

  /** Throws a RangeError for a wrong limit, origin or proxy. */
  constructor(options: ServiceOptions) {
    const { origins = [], hosts = [], allowNoOrigin = false, isAllowedHost = () => false } = options;
    const { stun, turn, keeper, admit } = options;
    this.#keeper = keeper;
    this.limits = withinDescriptors(limitsWith(options.limits ?? {}), descriptorsOfProcess());
    this.proxies = new Proxies(options.proxies ?? []);
    this.accounts = admit && new Accounts(admit, this.limits, this.proxies);
    const rule = { origins: origins.map(readOrigin), hosts, allowNoOrigin, isAllowedHost };
    const iceServersOf = (node: string, hostHeader: string | undefined) =>
      iceServersFor({ stunPort: this.stunPort, stunUrls: stun?.urls ?? [], turn }, node, hostHeader);
    this.signaling = new Signaling(this.limits, rule, this.proxies, iceServersOf, keeper, this.accounts);
  }

  /** The text of `/metrics`. `waiting`: connections that are no sockets of tabs. */
  metrics(waiting = 0): string {
    return this.signaling.metrics(waiting) + (this.#keeper?.metrics() ?? '');
  }

  /** The lines of `/healthz`. */
  problems(): string[] {
    return this.#keeper?.problems?.().map((problem) => `keeper: ${problem}`) ?? [];
  }
}
