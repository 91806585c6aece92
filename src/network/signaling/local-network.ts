/**
 * Chrome's Local Network Access: a page needs the user's permission to reach a server in a more private network
 * than its own. A blocked socket looks like a server that is away, and only the state of the permission tells them apart.
 */

/** From the most public to the most private. */
const spaces = ['public', 'local', 'loopback'] as const;
type AddressSpace = (typeof spaces)[number];

const loopbackHost = /^(127(\.\d+){3}|\[::1\]|(.+\.)?localhost)$/;
const localIpv4 =
  /^(10\.\d+|192\.168|172\.(1[6-9]|2\d|3[01])|169\.254|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\.\d+\.\d+$/;
const localIpv6OrName = /^(\[f([cd][\da-f]|e[89ab])[\da-f]:.*\]|.+\.local)$/;

/** A page cannot resolve names, so any other name counts as public. */
function spaceOf(hostname: string): AddressSpace {
  if (loopbackHost.test(hostname)) return 'loopback';
  return localIpv4.test(hostname) || localIpv6OrName.test(hostname) ? 'local' : 'public';
}

/** Whether the browser may keep this page from the server, because the user has not given the permission. */
export async function lacksLocalNetworkAccess(server: URL): Promise<boolean> {
  const { hostname = '', protocol }: Partial<Location> = globalThis.location ?? {};
  if ((protocol !== 'http:' && protocol !== 'https:') || hostname === server.hostname) return false;
  const space = spaceOf(server.hostname);
  const state = await permissionState(space === 'loopback' ? 'loopback-network' : 'local-network');
  if (spaces.indexOf(space) > spaces.indexOf(spaceOf(hostname))) return state === 'denied' || state === 'prompt';
  // A name may lead to a private address. If the user has refused, the page has asked for one. Plain http is always refused.
  return state === 'denied' && protocol === 'https:';
}

/** Undefined if the browser has no such permission. */
async function permissionState(name: string): Promise<PermissionState | undefined> {
  // The first versions of Chrome with this feature have one permission for both address spaces.
  for (const each of [name, 'local-network-access']) {
    try {
      const { state } = await navigator.permissions.query({ name: each as PermissionName });
      return state;
    } catch {
      // The browser does not know this name.
    }
  }
  return undefined;
}
