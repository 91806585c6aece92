/**
 * The walls between folders: what each folder has (`is`), and what it may import. `npm run format` makes the linter's
 * rules (walls.jsonc) from this table. A test fails if they are stale.
 *
 * - A row covers a folder's own files, not its subfolders. `folder/**` covers the whole tree.
 * - If a row names files, the row of their folder does not cover them.
 * - `imports`: rows, single files, trees and packages. Files of one row may always import each other.
 * - `tests`: further imports of the row's tests. All tests may import vitest and fast-check.
 */

/** @typedef {{ is: string, imports: readonly string[] | 'anything', tests?: readonly string[] }} Wall */

const core = 'src/core/**';
const ofTheCore = ['src/core', 'src/core/ring', 'src/core/version', 'src/core/replica'];
const hashes = '@noble/hashes';
const browserParts = ['src/browser/webrtc', 'src/browser/signaling', 'src/browser/indexeddb', 'src/browser/identity'];
const browserTests = [
  'src/browser',
  hashes,
  ...browserParts,
  'src/testing',
  'src/store',
  'src/wire',
  core,
  'idb',
  'fake-indexeddb',
  'node:fs',
];
const roomLogic = 'signaling-server/{dispatcher,rooms,reservations}.ts';
const cluster = 'sim/scenarios/cluster.ts';

/** @type {Readonly<Record<string, Wall>>} */
export const walls = {
  src: {
    is: 'the public entry of the package',
    imports: ['src/api', 'src/store', 'src/room-file', 'src/runtime', 'src/reconcile', 'src/presence', 'src/secret'],
    tests: ['src/testing', 'node:fs'],
  },
  'src/api': {
    is: 'what applications see: types, errors, codec, and the ports of a host',
    imports: ['src/core', 'src/wire/lanes.ts'],
    tests: ['node:vm'],
  },
  'src/store': {
    is: 'what an application calls: `openStore` and the methods of a store, which turn into requests to src/runtime',
    imports: [
      'src/api',
      'src/async',
      core,
      'src/wire/{text,token}.ts',
      'src/runtime',
      'src/secret',
      'src/browser/ports.ts',
    ],
    tests: [
      'src/testing',
      'src/wire',
      'src/signaling',
      '@msgpack/msgpack',
      'node:inspector/promises',
      'e2e/builds/recording.ts',
    ],
  },
  'src/presence': {
    is: '`openPresence`: the states of tabs as JSON, above the bytes that the core carries',
    imports: ['src/api', 'src/async', 'src/core', 'src/runtime/presence-port.ts'],
    tests: ['src/store/store.fixture.ts', 'src/room-file'],
  },
  'src/bindings': {
    is: 'the store in components: the code that React and Lit share',
    imports: ['src/api', 'src/async', 'src/store/{open-store,store,answers,settings,validation}.ts'],
    tests: ['src/bindings/{react,lit}.ts', 'src/reconcile', 'src/store', 'src/testing', 'lit', 'react', 'react-dom'],
  },
  'src/bindings/{react,lit}.ts': {
    is: "the package's entries for React and Lit",
    imports: ['src/api', 'src/bindings', 'react', 'lit'],
  },
  'src/runtime': {
    is: 'what keeps a node running between the core and its ports, whether or not the application calls a method',
    imports: ['src/api', 'src/async', core, 'src/wire'],
    tests: ['src/testing', '@msgpack/msgpack'],
  },
  'src/async': { is: 'abort signals, timeouts and tasks: it knows nothing of the store', imports: [] },
  'src/core': {
    is: "names, configuration and messages of the core, and what a node's parts share",
    imports: ['src/core/ring', 'src/core/version', 'pure-rand', hashes],
    tests: [core],
  },
  'src/core/{node,compose,reactions,view}.ts': { is: '`step`, and the parts wired together', imports: [core] },
  'src/core/ring': {
    is: 'membership as events, and the table: plain functions and data',
    imports: ['src/core', hashes],
    tests: [core],
  },
  'src/core/version': {
    is: 'states of keys, and how they merge: plain functions and data',
    imports: ['src/core'],
    tests: [core],
  },
  'src/core/replica': {
    is: 'the keys that this node holds',
    imports: ['src/core', 'src/core/ring', 'src/core/version', hashes],
    tests: [core],
  },
  'src/core/membership': {
    is: 'the members of the ring, and whether they answer',
    imports: [...ofTheCore, 'src/core/crowd/{crowd,gateways}.ts'],
    tests: [core],
  },
  'src/core/crowd': {
    is: 'large rooms, in which visitors link to a few members',
    imports: [...ofTheCore, 'src/core/membership', 'src/core/coordinator/watch.ts'],
    tests: [core],
  },
  'src/core/relay': {
    is: 'messages through a member, where no direct link is',
    imports: [...ofTheCore, 'src/core/membership', 'src/core/crowd'],
  },
  'src/core/prefix': { is: 'watches of all keys of a prefix, and their sources', imports: ofTheCore, tests: [core] },
  'src/core/presence': {
    is: 'a small state of each node, carried to all others and never stored',
    imports: ['src/core', 'src/core/membership', 'src/core/relay'],
  },
  'src/core/batching': { is: 'when the drivers of a busy node send and commit', imports: ['src/core'] },
  'src/core/coordinator': {
    is: 'requests, and the nodes that they ask',
    imports: [...ofTheCore, 'src/core/batching'],
    tests: [core],
  },
  'src/core/repair': { is: 'hints, comparing, handing over, forgetting', imports: ofTheCore, tests: [core] },
  'src/wire': {
    is: 'bytes ↔ messages, greetings, frames, context tokens; schemas of stored data',
    imports: ['src/core', 'src/core/ring', 'src/core/version', 'src/schema'],
    tests: ['@msgpack/msgpack'],
  },
  'src/room-file': {
    is: 'a room as a file, and back',
    imports: [
      'src/api',
      'src/core',
      'src/core/version',
      'src/runtime/random-id.ts',
      'src/store/{bulk-requests,keyed-queue,validation}.ts',
      'src/wire/token.ts',
    ],
    tests: ['src/store/store.fixture.ts', 'node:fs'],
  },
  'src/collection': {
    is: 'live collections of items, above the public store',
    imports: [
      'src/api',
      'src/async',
      'src/core',
      'src/core/version',
      'src/runtime/random-id.ts',
      'src/schema',
      'src/store/{attachments,validation}.ts',
      'src/wire/token.ts',
      '@standard-schema/spec',
      'idb',
    ],
    tests: [
      'src/index.ts',
      'src/store',
      'src/testing',
      'src/bindings',
      'src/browser/page.fixture.ts',
      'arktype',
      'esbuild',
      'fake-indexeddb',
      'valibot',
      'zod',
    ],
  },
  'src/reconcile': { is: 'union, add-wins map, last write wins', imports: [] },
  'src/schema': { is: 'valibot, for pages whose scripts have added methods to all objects', imports: ['valibot'] },
  'src/signaling': { is: 'the protocol between tabs and signaling server', imports: ['src/schema'] },
  'src/secret': {
    is: 'admission by a secret: keys, sealed signals, and the proof on a link',
    imports: ['src/core', 'src/signaling', 'src/wire/base64-url.ts', hashes, '@noble/ciphers'],
    tests: ['node:crypto'],
  },
  'src/browser': {
    is: 'the host of a store in a page: it puts the ports together from the folders below, and has the clock',
    imports: [...browserParts, 'src/api', 'src/async', 'src/core', 'src/runtime', 'src/secret'],
    tests: browserTests,
  },
  'src/browser/webrtc': {
    is: 'links to peers, by WebRTC',
    imports: [
      'src/browser/signaling',
      'src/browser/identity/namespace.ts',
      'src/api',
      'src/core',
      'src/wire/frames.ts',
      'src/signaling',
      'src/secret',
      'simple-peer',
    ],
    tests: [...browserTests, 'signaling-server/rooms.ts'],
  },
  'src/browser/signaling': {
    is: 'the routes between tabs that have no link yet: the signaling server, tabs of this browser, other peers',
    imports: [
      'src/browser/webrtc/link-payloads.ts',
      'src/browser/webrtc/link-state.ts',
      'src/api',
      'src/core',
      'src/signaling',
      'src/secret',
      'src/schema',
    ],
    tests: browserTests,
  },
  'src/browser/indexeddb': {
    is: 'the disk, by IndexedDB',
    imports: ['src/api', 'src/async', core, 'src/runtime', 'src/wire/stored.ts', 'idb'],
    tests: [...browserTests, 'e2e/builds/databases.ts', 'e2e/builds/recording.ts'],
  },
  'src/browser/identity': {
    is: 'which node a tab is: the names of databases, and the locks on them',
    imports: [
      'src/browser/indexeddb',
      'src/api',
      'src/async',
      'src/core',
      'src/runtime',
      'src/secret',
      'src/schema',
      hashes,
    ],
    tests: browserTests,
  },
  'src/invitations': { is: 'invitations as people pass them on, and the room of a link', imports: [] },
  'src/node': {
    is: 'a node outside of a browser: the entry `tabring/node`, and ports that Node lacks',
    imports: [
      'src/index.ts',
      'src/async',
      'src/invitations',
      'src/api',
      'src/runtime',
      'src/signaling/ice-url.ts',
      'src/browser/rooms.ts',
      'src/browser/webrtc/connection.ts',
      'src/store/{open-store,settings,shutdown,validation}.ts',
      'src/browser/indexeddb/version.ts',
      'src/core',
      'src/testing/memory-storage.ts',
      'node-datachannel',
      'ws',
      'node:*',
    ],
    tests: ['src/testing', 'signaling-server/server.ts', 'scripts/newer-node.mjs'],
  },
  'src/testing': {
    is: 'ports in memory, and the contracts that every port must keep',
    imports: ['src/api', 'src/core', 'src/core/ring', 'src/runtime'],
  },
  'src/testing/playwright.ts': {
    is: "rings of real tabs, for Playwright's tests",
    imports: ['src/api', '@playwright/test'],
  },
  sim: { is: 'the entry of the package for the simulator', imports: [core, 'sim/world', 'sim/run'] },
  'sim/world': {
    is: 'simulated hosts, network, disks, clocks; the plan of a run',
    imports: [core, 'src/wire', 'pure-rand'],
    tests: [cluster, 'node:util'],
  },
  'sim/load': {
    is: 'clients and their requests',
    imports: [core, 'src/reconcile', 'sim/world'],
    tests: ['sim/checkers/fixture.ts'],
  },
  'sim/faults': { is: 'faults of nodes, disks and links', imports: [core, 'sim/world'], tests: [cluster] },
  'sim/checkers': {
    is: 'checkers of what must hold in each run',
    imports: [core, 'sim/world', 'sim/load/clients.ts'],
    tests: [cluster],
  },
  'sim/run': {
    is: 'runs of many seeds, and how they are reported, replayed and shrunk',
    imports: [core, 'sim/world', 'sim/load', 'sim/faults', 'sim/checkers', 'valibot', 'node:*'],
  },
  'sim/scenarios': { is: 'tests of one behaviour each, in a small ring', imports: [core, 'sim/world'] },
  'sim/transcripts': {
    is: 'recorded messages between nodes',
    imports: [core, 'sim/world', 'sim/scenarios'],
    tests: ['node:*'],
  },
  'sim/lessons': {
    is: 'the store explained: stories of the core, recorded step by step for the page',
    imports: [core, 'sim/world', 'sim/transcripts'],
    tests: ['node:fs'],
  },
  'sim/mutants': {
    is: 'planted bugs, which the checkers must find',
    imports: [core, 'sim/world', 'sim/run', 'vite', 'vitest/node', 'node:*'],
  },
  'sim/experiments/paper': {
    is: "the Dynamo paper's figures",
    imports: [core, 'sim/world', 'sim/faults', 'd3-scale', 'd3-shape', 'node:*'],
  },
  'sim/experiments/steps': { is: 'how long single steps take', imports: [core, 'sim/world', 'node:*'] },
  'sim/experiments/scale': {
    is: 'large rings without faults',
    imports: [core, 'src/wire', 'sim/world', 'sim/experiments/paper', 'node:*'],
  },
  'sim/experiments/hall': {
    is: 'a room of hundreds of tabs',
    imports: [core, 'sim/world', 'sim/load', 'sim/faults', 'sim/checkers', 'sim/experiments/paper', 'node:*'],
  },
  'sim/experiments/week': {
    is: 'days in a room with many short visits',
    imports: [core, 'sim/world', 'sim/load', 'sim/checkers', 'sim/experiments/paper', 'node:*'],
  },
  web: {
    is: 'shared by the whole page: router, words, languages, animals',
    imports: ['src/index.ts', 'src/invitations', 'web/locales', 'lit', '@lit/localize'],
    tests: ['node:fs'],
  },
  'web/locales': { is: 'translations, and the modules generated from them', imports: ['lit', '@lit/localize'] },
  'web/{app,main,optional-parts}.ts': {
    is: 'the page',
    imports: [
      'src/index.ts',
      'src/invitations',
      'web',
      'web/theme',
      'web/state',
      'web/shell',
      'web/shop',
      'web/ring',
      'web/fixtures',
      'web/learn',
      'web/story',
      'web/helpers',
      'web/classroom',
      'web/replay',
      'web/locales',
      'lit',
      '@lit/localize',
    ],
  },
  'web/service-worker.ts': { is: 'serves the page while its server is away', imports: ['workbox-precaching'] },
  'web/theme': { is: 'styles and icons', imports: ['web', 'lit'], tests: ['culori'] },
  'web/picture': {
    is: 'the ring as a picture, from plain data alone',
    imports: ['web', 'web/theme', 'lit', '@lit/localize', 'd3-shape'],
  },
  'web/state': {
    is: "the page's view of the store",
    imports: ['src/index.ts', 'web', 'lit', '@lit/localize'],
    tests: ['web/fixtures', 'src/testing'],
  },
  'web/shell': {
    is: 'the frame of the page: alarms, invitation, theme',
    imports: ['web', 'web/theme', 'web/state', 'lit', '@lit/localize', 'uqr'],
    tests: ['src/index.ts', 'web/fixtures'],
  },
  'web/shop': {
    is: 'the demo cart',
    imports: [
      'src/index.ts',
      'src/bindings/{lit,watched-key}.ts',
      'web',
      'web/theme',
      'web/state',
      'web/shell',
      'lit',
      '@lit/localize',
    ],
    tests: ['web/fixtures'],
  },
  'web/story': {
    is: 'a cart in two tabs, told in a minute by two nodes in the page',
    imports: [
      'src/index.ts',
      'src/testing',
      'src/bindings/watched-key.ts',
      'web',
      'web/theme',
      'web/shell',
      'web/shop',
      'lit',
      '@lit/localize',
    ],
  },
  'web/helpers': {
    is: 'simulated tabs for a visitor who is alone',
    imports: ['src/index.ts', 'src/testing', 'web/state'],
  },
  'web/classroom': {
    is: "a teacher's room: signed commands, the teacher's view, and the projector",
    imports: [
      'src/index.ts',
      'src/bindings/lit.ts',
      'src/wire/base64-url.ts',
      'web',
      'web/theme',
      'web/state',
      'web/shell',
      'web/shop',
      'web/picture',
      'web/ring/{scene,announce-failure}.ts',
      'lit',
      '@lit/localize',
    ],
    tests: ['src/testing'],
  },
  'web/replay': {
    is: 'a split and its merge: recorded, packed into a link, and replayed',
    imports: [
      'src/index.ts',
      'src/wire/base64-url.ts',
      'web',
      'web/theme',
      'web/state',
      'web/shop',
      'web/picture',
      'src/schema',
      'lit',
      '@lit/localize',
    ],
    tests: ['src/testing', 'web/fixtures'],
  },
  'web/ring': {
    is: 'the ring, its members and settings',
    imports: [
      'src/index.ts',
      'src/invitations',
      'web',
      'web/theme',
      'web/state',
      'web/shell',
      'web/picture',
      'web/ring/ring-after.ts',
      'lit',
      '@lit/localize',
      'uplot',
    ],
    tests: ['web/fixtures', 'src/core/ring'],
  },
  'web/ring/ring-after.ts': {
    is: 'the ring after a planned change, by plain functions of the core',
    imports: ['src/core/ring', 'src/index.ts', 'web/state'],
  },
  'web/learn': {
    is: 'lessons: the simulator in the page, and goals for real tabs',
    imports: ['src/index.ts', 'sim/lessons', 'web', 'web/theme', 'web/state', 'web/picture', 'lit', '@lit/localize'],
    tests: ['web/fixtures'],
  },
  'web/fixtures': {
    is: 'a made-up store, and a gallery of the page',
    imports: [
      'src/index.ts',
      'web',
      'web/app.ts',
      'web/theme',
      'web/state',
      'web/ring',
      'web/story',
      'web/replay',
      'lit',
      '@lit/localize',
    ],
  },
  'signaling-server': {
    is: 'serves the page and introduces its tabs, in one process',
    imports: [
      'signaling-server/stun',
      roomLogic,
      'src/signaling',
      'node:*',
      'ws',
      'send',
      'mrmime',
      'ipaddr.js',
      'node-forge',
      hashes,
      'src/schema',
    ],
    tests: ['@vitejs/plugin-basic-ssl'],
  },
  [roomLogic]: {
    is: 'the room logic of signaling, for any host',
    imports: ['src/signaling', hashes],
  },
  'signaling-server/cloudflare': {
    is: 'the host of the room logic on Cloudflare Workers: the entry `tabring/cloudflare`',
    imports: [
      roomLogic,
      'signaling-server/{address-limiter,encoded-fragment,ice-servers,limits,origins,proxies,turn}.ts',
      'signaling-server/stun/settings.ts',
      'src/signaling',
      hashes,
    ],
  },
  'signaling-server/stun': {
    is: 'STUN: its messages, and the answers from which tabs learn their public addresses',
    imports: ['signaling-server/{loopback,origins,proxies}.ts', 'src/signaling', 'node:*', 'ipaddr.js'],
    tests: ['signaling-server'],
  },
  'cli/check': {
    is: 'the command `tabring check`',
    imports: [
      'cli/arguments.ts',
      'signaling-server/loopback.ts',
      'signaling-server/stun/message.ts',
      'src/api/ice-servers.ts',
      'src/runtime/random-id.ts',
      'src/signaling',
      'node:*',
      'ws',
      'ipaddr.js',
    ],
  },
  cli: {
    is: 'for Node: the command `tabring`, and the plugin `tabring/vite`',
    imports: [
      'cli/check',
      'signaling-server',
      'signaling-server/stun/settings.ts',
      'src/index.ts',
      'src/invitations',
      'src/node',
      'package.json',
      'node:*',
    ],
    tests: ['scripts/build-cli.mjs', 'vite'],
  },
  'e2e/**': { is: 'tests in real tabs', imports: 'anything' },
  'bench/**': { is: 'benchmarks in real tabs', imports: 'anything' },
  'consumers/**': { is: 'tests of the packed package', imports: 'anything' },
  'docs/.vitepress/**': { is: 'the docs site', imports: 'anything' },
  'integration/**': { is: 'tests with real processes and programs, without a browser', imports: 'anything' },
  'stress/**': { is: 'fuzzers, and the siege of the signaling server', imports: 'anything' },
  'checks/**': { is: 'checks of this repository: imports, formats, rules and docs', imports: 'anything' },
  'scripts/**': { is: 'set-up, builds, and the runner of all tests', imports: 'anything' },
};

/** The folders at the top of the repository that have code. */
export const codeFolders = [...new Set(Object.keys(walls).map((name) => name.replace(/\/.*/, '')))].filter(
  (folder) => folder !== 'docs',
);

/** Only rows that name one of these may import it. `anything` does not include them. */
export const reserved = ['simple-peer', 'idb'];

/** Globals that the core may not use: it gets time, randomness and completions as inputs of `step`. */
export const hostGlobals = [
  'Date',
  'performance',
  'crypto',
  'Promise',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'requestAnimationFrame',
  'requestIdleCallback',
  'fetch',
  'indexedDB',
  'localStorage',
  'console',
  'globalThis',
  'window',
  'self',
  'document',
  'navigator',
  'process',
];
