/** The STUN and TURN servers that the signaling server names to a tab in its welcome ([SIG-14], [NET-6]). */
import { ownStunUrl } from './stun/settings.ts';
import { credentialsOf, type TurnOptions, type TurnServer } from './turn.ts';

export type IceServer = { readonly urls: readonly string[] } | TurnServer;

export interface IceSettings {
  /** The UDP port on which this server answers STUN; undefined if it does not. */
  readonly stunPort: number | undefined;
  /** STUN servers that are named instead of this one. */
  readonly stunUrls: readonly string[];
  readonly turn: TurnOptions | undefined;
}

/** `hostHeader`: the name by which the tab has reached this server, which therefore leads to its STUN port as well. */
export function iceServersFor(settings: IceSettings, node: string, hostHeader: string | undefined): IceServer[] {
  const { stunPort, stunUrls, turn } = settings;
  const own = stunPort === undefined ? undefined : ownStunUrl(hostHeader, stunPort);
  const urls = own === undefined || stunUrls.length > 0 ? stunUrls : [own];
  const servers: IceServer[] = [];
  if (urls.length > 0) servers.push({ urls });
  if (turn !== undefined) servers.push(credentialsOf(turn, node));
  return servers;
}
