/** Checks the options of `openStore`, once. All other code trusts them. */

import type { Codec, StoreOptions } from '../api/api.ts';
import { StorageError } from '../api/errors.ts';
import { iceRefusal, iceServersIn, iceServersRule } from '../api/ice-servers.ts';
import { NoSignalingServer } from '../api/no-signaling-server.ts';
import { checkNames, isObject, optionOf } from '../api/options.ts';
import { socketAddressOf } from '../api/signaling-function.ts';
import { isSignal } from '../async/on-abort.ts';
import { defaultOptions, type NodeOptions } from '../core/config.ts';
import { isStoreId } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import { keepWishOf } from '../room/sealed/keep-wish.ts';
import { isSecret } from '../room/secret/keys.ts';
import { isSealed } from '../room/secret/sealed-secret.ts';
import { type StoreHost, volatileStorages } from '../runtime/host.ts';
import { nodeIdOf } from '../runtime/random-id.ts';
import { isWellFormed } from '../wire/text.ts';
import { isToken } from './keeper/keep.ts';
import { byDefault, isAuto, isWished, type KeepWish } from './keeper/keeper-care.ts';
import { lacking, missingOf } from './required-features.ts';
import { serverOfPage } from './server-of-page.ts';
import { checkQuorums } from './validation.ts';

/** `zone` is undefined if none is asked for. */
export type StoreSettings = Pick<
  NodeOptions,
  'weight' | 'replication' | 'durability' | 'underQuorum' | 'join' | 'membersAtOnce' | 'invited'
> & {
  readonly zone: string | undefined;
  readonly keep: KeepWish;
};

/** Makes the node of a store that was opened. StorageError for an invalid store id. */
export function nodeOptionsOf(
  storeId: string,
  { node, ports }: StoreHost,
  { keep, ...settings }: StoreSettings & { zone: string },
): NodeOptions {
  // The node's writes would be named after this id, and no other node would take them ([VER-1]).
  if (!isStoreId(storeId)) throw new StorageError('the storage must give a store id of 12 characters a-z2-7');
  const self = node ?? nodeIdOf(storeId);
  const syncedBy = isWished(keep) && !isAuto(keep) ? 'keeper' : 'devices';
  const isVolatile = volatileStorages.has(ports.storage);
  return {
    ...defaultOptions,
    ...settings,
    syncedBy,
    isVolatile,
    self,
    seed: seedOf(ports.random),
  };
}

/** A fraction, as Math.random gives it, would become 0: every run would use the same names. */
function seedOf(random: unknown): number {
  const seed: unknown = typeof random === 'function' ? random() : undefined;
  if (typeof seed === 'number' && Number.isInteger(seed)) return seed;
  throw wrong('ports.random', 'a function that returns random 32-bit integers');
}

/** The check of an option, and the same in words. */
type Rule = readonly [isSo: (given: unknown, options: StoreOptions<unknown>) => boolean, must: string];

/** A lone surrogate becomes another text on its way: each node would fold another history. */
const text = (least: number, most: number): Rule => [
  (given) => typeof given === 'string' && given.length >= least && given.length <= most && isWellFormed(given),
  `well-formed text of ${least} to ${most} characters`,
];

const oneOf = (...allowed: readonly unknown[]): Rule => [
  (given) => allowed.includes(given),
  `one of ${allowed.join(', ')}`,
];

const callable: Rule = [(given) => typeof given === 'function', 'a function'];

const hasMethods = (given: unknown, ...names: readonly string[]): boolean =>
  names.every((name) => typeof Reflect.get(Object(given), name) === 'function');

export const isCodec = (given: unknown): given is Codec<unknown> => hasMethods(given, 'encode', 'decode');

const { weightMin, weightMax, roomLength, zoneLength, membersMax } = limits;

const rules: Readonly<Record<keyof StoreOptions<unknown>, Rule>> = {
  room: text(1, roomLength),
  app: text(0, roomLength),
  // The page's own storage is named after the signaling server.
  signaling: [
    (given, { ports }) =>
      (ports?.transport && ports.storage) !== undefined ||
      given === false ||
      typeof given === 'function' ||
      (isAbsolute(given) && socketAddressOf(given) !== undefined),
    'a URL such as wss://shop.example or /sync/, a function that returns one, or false for a room without a server',
  ],
  secret: [
    isSecret,
    'a result of createSecret(), 43 characters, or of createSealedSecret(): a password could be guessed',
  ],
  allowPublic: oneOf(true, false),
  onSecret: callable,
  invited: oneOf(true, false),
  readOnly: oneOf(true, false),
  replication: [isObject, 'an object with n, r and w'],
  weight: [
    (given) => typeof given === 'number' && given >= weightMin && given <= weightMax,
    `a number from ${weightMin} to ${weightMax}`,
  ],
  join: oneOf('now', 'auto', 'visit'),
  membersAtOnce: [
    (given) => typeof given === 'number' && Number.isInteger(given) && given >= 0 && given <= membersMax,
    `a whole number from 0 to ${membersMax}`,
  ],
  zone: text(0, zoneLength),
  keep: [
    (given) => typeof given === 'boolean' || typeof given === 'function' || isToken(given),
    'true, "auto", a token from your backend, or a function that gets one',
  ],
  codec: [isCodec, 'an object with encode and decode'],
  durability: oneOf('strict', 'one-strict', 'relaxed'),
  underQuorum: oneOf('accept', 'reject'),
  iceServers: [
    (given) => typeof given === 'function' || iceServersIn(given) !== undefined,
    `${iceServersRule}, or a function that returns one`,
  ],
  iceTransportPolicy: oneOf('all', 'relay'),
  signal: [isSignal, 'an AbortSignal'],
  onWaiting: callable,
  ports: [isObject, 'an object'],
};

export const optionNames: readonly string[] = Object.keys(rules);

/**
 * Copies the options: the page may reuse the object for another room, and the object may inherit
 * or compute them. Throws a TypeError that names a wrong option, and says what it must be.
 */
export function asGiven<T>(options: StoreOptions<T>): StoreOptions<T> {
  checkNames('openStore: options', options, optionNames);
  const entries = optionNames.flatMap((name) => {
    const value: unknown = optionOf(options, name as keyof StoreOptions<T>);
    if (value === undefined) return [];
    if (name === 'iceServers') return [[name, copied(value)]];
    return [[name, name === 'signaling' ? resolved(value) : value]];
  });
  // Without a prototype, an option that was left out is undefined, whatever scripts have added to all objects.
  const given = { __proto__: null, room: '', signaling: serverOfPage(), ...Object.fromEntries(entries) };
  for (const [name, [isSo, must]] of Object.entries(rules))
    if (name in given && !isSo(Reflect.get(given, name), given))
      throw name === 'signaling' && optionOf(options, name) === undefined ? withoutDefault(must) : wrong(name, must);
  return given;
}

const isAbsolute = (address: unknown): boolean => /^wss?:/.test(String(address));

/** A relative URL is resolved once, since the page's router may change its base. */
function resolved(signaling: unknown): unknown {
  if (signaling === false || typeof signaling === 'function') return signaling;
  return String(isAbsolute(signaling) ? signaling : (socketAddressOf(signaling) ?? signaling));
}

/** The error for a host that has no default for `signaling`. */
function withoutDefault(must: string): Error {
  const protocol = globalThis.location?.protocol;
  if (protocol === undefined) return wrong('signaling', `${must}${inNode}`);
  return new NoSignalingServer("this page's address", `the page was not loaded from a web server (${protocol})`);
}

const inNode = '. In Node.js, import openStore from "tabring/node" instead';

/** The page may change its own list, or wipe the passwords in it. The list of a framework may not be one that can be cloned. */
function copied(value: unknown): unknown {
  const servers = iceServersIn(value);
  if (servers === undefined) return value;
  return servers.map((server) => ({
    ...server,
    urls: typeof server.urls === 'string' ? server.urls : [...server.urls],
  }));
}

/** Throws a TypeError, as `asGiven` does, for options that do not go together. */
export function settingsOf(options: StoreOptions<unknown>): StoreSettings {
  const { iceServers, secret, ports, zone, membersAtOnce = 0, replication = {} } = options;
  // To take the secret, and let strangers in all the same, would be worse than an error ([SEC-1]).
  // A sealed room's secret has a use beside any transport: it encrypts.
  if (secret !== undefined && !isSealed(secret) && ports?.transport !== undefined)
    throw wrong('secret', 'left out: ports.transport decides which nodes it links');
  const refusal = Array.isArray(iceServers) ? iceRefusal(iceServers) : undefined;
  if (refusal !== undefined)
    throw wrong('iceServers', `a list that this browser accepts. The browser says: ${refusal}`);
  const { weight, durability, underQuorum, join } = { ...defaultOptions, ...options };
  // Without a server, no other device can come.
  const invited = options.invited === true && options.signaling !== false;
  const keep = keepWishOf(options);
  return {
    weight,
    replication: replicationOf(replication),
    durability,
    underQuorum,
    join,
    membersAtOnce,
    invited,
    zone,
    keep: keep === 'auto' && options.keep !== 'auto' ? byDefault : keep,
  };
}

function replicationOf(given: { n?: number; r?: number; w?: number }): StoreSettings['replication'] {
  checkNames('openStore: replication', given, ['n', 'r', 'w']);
  const { replication } = defaultOptions;
  const { n = replication.n } = given;
  const { r = Math.min(n, replication.r), w = Math.min(n, replication.w) } = given;
  checkQuorums('openStore: replication.', { n, r, w });
  return { n, r, w };
}

/** For each port, one of its methods, and the browser features that it replaces. */
const portsOf = (signaling: StoreOptions<unknown>['signaling']) => ({
  transport: ['start', signaling === false ? 'BroadcastChannel' : 'WebSocket'],
  storage: ['open', 'indexedDB'],
  clock: ['wakeAt', 'setTimeout'],
});

/** Otherwise an object that is no port, such as a hub, or a feature that Node lacks, would fail somewhere within. */
export function checkPorts({ ports = {}, signaling }: StoreOptions<unknown>): void {
  const known = portsOf(signaling);
  checkNames('openStore: ports', ports, [...Object.keys(known), 'random']);
  for (const [name, [method = '', ...natives]] of Object.entries(known)) {
    const port = Reflect.get(ports, name);
    const missing = port === undefined ? missingOf(natives) : undefined;
    if (port === undefined ? missing === undefined : hasMethods(port, method)) continue;
    if (missing !== undefined && 'document' in globalThis) throw lacking(missing);
    const isInNode = missing !== undefined && 'process' in globalThis;
    throw wrong(
      `ports.${name}`,
      `an object with ${method}(), such as one from tabring/testing, or left out where ${missing ?? natives[0]} is available${isInNode ? inNode : ''}`,
    );
  }
}

function wrong(name: string, must: string): TypeError {
  return new TypeError(`openStore: ${name} must be ${must}`);
}
