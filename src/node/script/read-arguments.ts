/** Checks the arguments of `openStore` in Node.js, before any file or socket is opened. */
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { checkNames, isObject } from '../../api/options.ts';
import { addressFrom, type SignalingFunction, throwUnanswered } from '../../api/signaling-function.ts';
import { abortable } from '../../async/abortable.ts';
import { withTimeout } from '../../async/timeout.ts';
import { checkHasSecret } from '../../store/missing-secret.ts';
import { asGiven, optionNames, settingsOf } from '../../store/settings.ts';
import { type Invitation, readInvitation } from '../invitation.ts';
import { pageOf, readSignaling, serverOf } from '../signaling/server-address.ts';
import type { NodeStoreOptions, RoomAddress } from './options.ts';

export interface Opening<T> {
  readonly invitation: Invitation;
  /** An absolute path. */
  readonly folder: string | undefined;
  readonly whenAlone: 'warn' | 'reject';
  readonly options: Omit<NodeStoreOptions<T>, 'folder' | 'whenAlone' | 'secret'>;
}

type Options<T> = NodeStoreOptions<T> & Partial<RoomAddress>;

const ownNames = ['folder', 'whenAlone', 'signalingTimeoutMs', 'origin', 'udpPorts'];
const names = [...optionNames.filter((name) => name !== 'ports'), ...ownNames];

const wrong = (name: string, must: string): TypeError => new TypeError(`openStore: ${name} must be ${must}`);

/** Rejects with a TypeError that names the wrong argument, or with a SignalingError if a function fails to name the server. */
export async function readArguments<T>(
  first: string | URL | Options<T>,
  second: NodeStoreOptions<T> | undefined,
): Promise<Opening<T>> {
  if (typeof first === 'string' || first instanceof URL) return read(readInvitation(String(first)), second ?? {});
  if (!isObject(first)) throw wrong('the first argument', 'an invitation link, or options with room and signaling');
  if (second !== undefined) throw wrong('the second argument', 'left out if the first one has the options');
  return read(undefined, first);
}

async function read<T>(invited: Invitation | undefined, given: Options<T>): Promise<Opening<T>> {
  checkNames('openStore: options', given, names);
  const {
    room = invited?.room ?? '',
    secret = invited?.secret,
    folder,
    whenAlone = 'warn',
    signalingTimeoutMs = 10_000,
    origin,
    udpPorts,
    ...shared
  } = withoutUndefined(given);
  if (invited !== undefined && room !== invited.room) throw wrong('room', 'left out: the link names the room');
  if (whenAlone !== 'warn' && whenAlone !== 'reject') throw wrong('whenAlone', 'one of warn, reject');
  if (typeof signalingTimeoutMs !== 'number' || !(signalingTimeoutMs > 0))
    throw wrong('signalingTimeoutMs', 'a number above 0');
  if (origin !== undefined && !/^[a-z][a-z\d+.-]*:\/\/[^/\s]+\/?$/i.test(origin))
    throw wrong('origin', 'the origin of a page, such as https://shop.example');
  if (udpPorts !== undefined && !isPortRange(udpPorts)) throw wrong('udpPorts', '{ first, last }, from 1 to 65535');

  const signaling =
    invited && shared.signaling === undefined ? serverOf(invited.page) : readSignaling(shared.signaling);
  const closed = secret === undefined ? {} : { secret };
  settingsOf(asGiven({ ...shared, ...closed, room, signaling }));
  // A link says itself whether its room has a secret.
  if (invited === undefined) checkHasSecret({ ...given, room });
  const page = invited?.page ?? pageOf(await firstAddressOf(signaling, signalingTimeoutMs, shared.signal));
  return {
    invitation: { room, ...closed, page },
    folder: folder === undefined ? undefined : pathOf(folder),
    whenAlone,
    options: {
      ...shared,
      ...(shared.signaling !== undefined && { signaling }),
      signalingTimeoutMs,
      ...(origin !== undefined && { origin }),
      ...(udpPorts !== undefined && { udpPorts }),
    },
  };
}

const longestTimerMs = 2 ** 31 - 1;

async function firstAddressOf(signaling: URL | SignalingFunction, ms: number, signal?: AbortSignal): Promise<URL> {
  if (typeof signaling !== 'function') return signaling;
  return withTimeout(Math.min(ms, longestTimerMs), abortable(addressFrom(signaling), signal), throwUnanswered);
}

/** An option that is undefined, such as an unset variable of the environment, must not replace a default. */
function withoutUndefined<O extends object>(options: O): O {
  const copy = { ...options };
  for (const [name, value] of Object.entries(copy)) if (value === undefined) Reflect.deleteProperty(copy, name);
  return copy;
}

function isPortRange(range: unknown): boolean {
  const { first, last } = Object(range);
  return Number.isInteger(first) && Number.isInteger(last) && first >= 1 && first <= last && last <= 65_535;
}

function pathOf(folder: unknown): string {
  if (folder instanceof URL && folder.protocol === 'file:') return fileURLToPath(folder);
  if (typeof folder === 'string' && folder !== '') return resolve(folder);
  throw wrong('folder', 'a path or a file: URL');
}
