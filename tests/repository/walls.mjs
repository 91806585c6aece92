/**
 * What each folder may import. check-walls.mjs enforces it for all files but tests, and docs/ARCHITECTURE.md says what the folders have.
 * A name is a file or a folder with its subfolders. A name with `{a,b}` covers several, which count as one.
 */

/**
 * From the bottom up. A file belongs to the longest name that matches it. It imports from that name and from earlier lines, and not from the
 * other names of its line.
 */
export const layers = [
  // The pure core. Its parts get each other from the files that wire them together, and never import those.
  'src/core src/reconcile src/async',
  // The paper's Dynamo. Its ring and versions are in the first line, since messages and stored data are made of them.
  'src/core/dynamo/{capabilities,extensions}',
  'src/core/dynamo/replica',
  'src/core/dynamo/coordinator src/core/dynamo/membership src/core/dynamo/repair',
  'src/core/dynamo/reactions',
  'src/core/dynamo/{node.ts,parts.ts,compose.ts,listeners.ts,environment.ts,view.ts}',
  // What browsers add.
  'src/core/capabilities',
  'src/core/forgetting src/core/monitoring src/core/pacing',
  'src/core/batching',
  'src/core/lists',
  'src/core/presence src/core/routes',
  'src/core/devices',
  'src/core/{node.ts,wiring,view.ts}',
  'src/wire',
  // The simulator runs the core without a store.
  'src/api sim/{world,faults,scenarios,transcripts,lessons}',
  'src/room',
  'src/runtime src/network',
  'src/browser',
  'src/store',
  'src/collection src/presence src/sqlite',
  'src/history',
  'src/backup src/bindings src/testing',
  'src/index.ts',
  // Entries of their own, so that a page without them loads none of their code.
  'src/files src/yjs',
  'web',
  // No page loads anything from here on.
  'src/server',
  'src/node',
  'src/keeper',
  'src/vite',
  // Programs that are built on src, which imports none of them.
  'signaling-server',
  'cli',
  'sim/{index.ts,load,checkers,compare,experiments,histories,run,mutants}',
];

/** These import less than their layers allow: only their own files, and the given ones. */
export const narrow = {
  // The paper's Dynamo stands alone. It knows only the core's contract with its driver, and the helpers of a step.
  'src/core/dynamo':
    'src/core/{basics,step,notes,ids.ts,limits.ts,config.ts,ready.ts,client-requests.ts,message.ts,message-contents.ts,storage.ts}',
  // The server only introduces tabs, and knows nothing of their data.
  'src/server': 'src/wire/{signaling,validation,version.ts,base64.ts}',
  'signaling-server': 'src/{server,wire/signaling}',
  // The store reaches the network by a port.
  'src/store': 'src/{core,async,wire,api,room,runtime,browser}',
  // These use the page's own copy of the store, and must not bring a second one.
  'src/{files,yjs}': 'src/{index.ts,api/options.ts,async,core,wire} src/store/{internals.ts,extensions}',
  'web/elements':
    'src/{index.ts,api,room/names,backup/restore/labels.ts} src/store/{internals.ts,extensions} web/room-parts',
  'web/offline': 'src/wire/revision.ts',
  // The demo is an application like any other.
  'web/{app.ts,main.ts,shop,shell}': 'web src/{index.ts,bindings,room/invitations}',
};

/** Each library with the folders that may import it. Users of other entries need not install an optional peer. */
export const libraries = {
  '@noble/hashes pure-rand': 'src sim web/words/value-text.ts',
  '@noble/ciphers @noble/curves': 'src/{room,keeper}',
  '@scure/base': 'src/wire/{base64,base64-url}.ts',
  valibot: 'src/wire/validation cli sim/run',
  'simple-peer': 'src/network/webrtc',
  idb: 'src/browser/indexeddb sim/histories',
  '@standard-schema/spec': 'src/{collection,bindings}',
  'yjs y-protocols': 'src/yjs src/testing/search/peers.ts sim/{compare,histories}',
  'fast-check @sinonjs/fake-timers': 'src/testing/search/peers.ts',
  react: 'src/{bindings,files,yjs}/react.ts',
  lit: 'src/{bindings,files}/lit.ts web',
  '@lit/localize @tanstack/lit-virtual uplot uqr workbox-precaching': 'web',
  'd3-scale d3-shape': 'web/picture sim/experiments',
  '@playwright/test': 'src/testing/{playwright.ts,tabs}',
  'node ws ipaddr.js':
    'signaling-server src/{server,node,keeper/node,vite,testing/search,testing/tabs} cli sim/{compare,experiments,histories,run,mutants}',
  'node-datachannel': 'src/node',
  'send mrmime node-forge': 'signaling-server',
  'esbuild vite vitest fake-indexeddb prosemirror-model y-prosemirror': 'sim/{histories,mutants}',
};

/** These lie above Node's folders, but run in a Worker or a page. So nothing that they load may import a module of Node. */
export const withoutNode = ['src/server/cloudflare/index.ts', 'src/keeper/cloudflare/index.ts', 'sim/index.ts'];

/** The folders at the top of the repository that have code. Only the first ones have walls. */
export const walled = ['src', 'sim', 'web', 'signaling-server', 'cli'];
export const codeFolders = [...walled, 'e2e', 'bench', 'examples', 'tests', 'scripts'];
