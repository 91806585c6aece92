/** The keeper of the plugin for Vite. Its folder has the secrets of rooms, so Vite and git must leave it alone. */
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { Keeper } from '../keeper/node/keeper.ts';
import { openKeeper } from '../keeper/node/open-keeper.ts';
import { messageOf } from '../node/commands/output.ts';
import { Service, type ServiceOptions } from '../server/service.ts';
import type { GivenConfig, KeeperConfig } from './vite-types.ts';

const defaultName = 'tabring-rooms';

/** Any `server.fs.deny` replaces Vite's defaults, so they are repeated here. A test compares them with Vite's. */
const deniedByVite = ['.env', '.env.*', '*.{crt,pem,key,p12,pfx,cer,der}', '.npmrc', '.yarnrc.yml', '**/.git/**'];

/** Returns the settings by which Vite neither serves nor watches the folder. */
export function hidingFolder(keep: true | string, { root = '', server }: GivenConfig): object {
  const folders = keep === true ? [] : [root, realpathSync(resolve(root))].map((base) => resolve(base, keep));
  // The default name also covers the folder of a second server with a cache of its own.
  const patterns = [`**/${defaultName}/**`, ...folders.map(allIn)];
  const isKept = (path: string): boolean => folders.some((folder) => isWithin(folder, path));
  return {
    server: {
      fs: { deny: [...(server?.fs?.deny ? [] : deniedByVite), ...patterns] },
      // Vite never watches its cache.
      ...(server?.watch !== null && { watch: { ignored: [isKept] } }),
    },
  };
}

const allIn = (folder: string): string => `${folder.replaceAll(sep, '/').replace(/[()[\]{}*?!+@|]/g, '\\$&')}/**`;

function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== '..' && !isAbsolute(way);
}

/** Vite and git would no longer see them. */
function hasOtherFiles(folder: string): boolean {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return !names.includes('keeper.lock') && names.some((name) => !name.startsWith('.'));
}

function hideFromGit(folder: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const file = join(folder, '.gitignore');
  const lines = existsSync(file) ? readFileSync(file, 'utf8').trimEnd().split(/\r?\n/) : [];
  if (!lines.includes('*')) writeFileSync(file, [...lines, '*\n'].join('\n'));
}

/** Undefined if the server runs without a keeper. Throws if the folder is not the keeper's alone. */
export function keeperFolder(keep: true | string, config: KeeperConfig): string | undefined {
  if (process.env.TABRING_KEEPER === 'off') return undefined;
  const { root = '', cacheDir = 'node_modules/.vite', publicDir, build } = config;
  const folder = resolve(root, keep === true ? join(cacheDir, defaultName) : keep);
  const isPublished = [publicDir, build?.outDir].some((files) => files && isWithin(resolve(root, files), folder));
  if (isPublished || isWithin(folder, resolve(root)) || hasOtherFiles(folder))
    throw new Error(`[tabring] The folder ${folder} is public, or has other files: give \`keep\` a folder of its own`);
  return folder;
}

/** When Vite restarts, the new server waits until the old one has released its folder. */
let released: Promise<unknown> = Promise.resolve();

/** Undefined, after a warning, if the folder cannot be used. */
async function startKeeper(folder: string, { logger }: KeeperConfig): Promise<Keeper | undefined> {
  await released;
  try {
    hideFromGit(folder);
    // Each test makes a room, and all come from one address.
    return await openKeeper(folder, { TABRING_KEEPER_ROOMS_PER_HOUR: '100000', ...process.env });
  } catch (error) {
    logger?.warnOnce(`[tabring] Running without a keeper: ${messageOf(error)}`);
    return undefined;
  }
}

/** The keeper starts with the first tab. So a tool that only loads the configuration, such as Vitest, does not lock the folder. */
export function keptSignaling(
  options: ServiceOptions,
  folder: string,
  config: KeeperConfig,
): Pick<Service['signaling'], 'upgrade' | 'close'> {
  // Throws now if a setting is wrong.
  new Service(options).signaling.close();
  const start = async () => {
    const keeper = await startKeeper(folder, config);
    return { keeper, signaling: new Service({ ...options, keeper }).signaling };
  };
  let started: ReturnType<typeof start> | undefined;
  return {
    upgrade(request, socket, head) {
      socket.on('error', () => socket.destroy());
      started ??= start();
      void started.then(({ signaling }) => socket.destroyed || signaling.upgrade(request, socket, head));
    },
    close() {
      const closed = started?.then(({ signaling, keeper }) => {
        signaling.close();
        return keeper?.close();
      });
      started = undefined;
      released = Promise.allSettled([released, closed]);
    },
  };
}
