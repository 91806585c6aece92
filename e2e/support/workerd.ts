/**
 * Runs a Worker on workerd, the runtime of Cloudflare Workers, with what Cloudflare and Wrangler add to it: a bundle,
 * the bindings, and static assets. The Worker can reach no network.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { buildSimplePeer, simplePeer } from '../../scripts/simple-peer/build.mjs';
import { fileInManual } from './documented-configs.ts';

// The package has no types.
const require = createRequire(import.meta.url);
const { default: program }: { default: string } = require('workerd');

/** The value of the first setting in the documented wrangler.toml that follows this text. */
export function wranglerSetting(name: string): string {
  const [, value] = new RegExp(`\\b${name} = "(.*?)"`).exec(fileInManual('wrangler.toml')) ?? [];
  if (value === undefined) throw new Error(`the documented wrangler.toml has no ${name}`);
  return value;
}

export interface WorkerdOptions {
  /** The Worker's main module. By default, the source of `tabring/cloudflare`. */
  readonly main?: string;
  /** Binds `KEEPER` too. The default main module is then the source of `tabring/cloudflare/keeper`. */
  readonly hasKeeper?: boolean;
  /** Each new call between objects is carried out, and then fails. Its repetition succeeds. */
  readonly losesAnswers?: boolean;
  readonly variables?: Readonly<Record<string, unknown>>;
  /** The folder of the page. */
  readonly assets?: string;
  /** Code that runs before the main module. */
  readonly prelude?: string;
}

const sourceOf = (entry: string): string => fileURLToPath(new URL(`../../${entry}/index.ts`, import.meta.url));
const bundles = new Map<string, string>();

/** Fails if the Worker imports a module of Node. */
async function bundle(main: string, folder: string): Promise<string> {
  if (!bundles.has(main)) {
    // The package has this build in place of the library.
    const ownPeer = join(folder, 'simple-peer.js');
    buildSimplePeer(ownPeer);
    const { outputFiles } = await build({
      entryPoints: [main],
      bundle: true,
      format: 'esm',
      alias: { [simplePeer]: ownPeer },
      write: false,
    });
    bundles.set(main, outputFiles[0]?.text ?? '');
  }
  return bundles.get(main) ?? '';
}

/** The use of all objects since the process has started, in the units that Cloudflare bills. */
export interface Usage {
  /** Of the Worker itself. */
  readonly workerRequests: number;
  /** Of objects: upgrades, calls and alarms. */
  readonly requests: number;
  /** Messages and ends of sockets that have reached an object. */
  readonly messages: number;
  /** The length of those messages. */
  readonly messageBytes: number;
  readonly rowsRead: number;
  readonly rowsWritten: number;
  /** How long any object has had a timer, which keeps it from hibernating. */
  readonly awakeMs: number;
  /** Those that are set now. An abort leaves this count too high. */
  readonly timers: number;
  readonly constructions: number;
}

/** Adds routes for tests to the Worker, and counts its use. The counts are in the isolate, which outlives its objects. */
const wrapper = (classNames: readonly string[], losesAnswers = false): string => `
import unsafe from 'workerd:unsafe';
import * as original from 'worker.js';
const usage = { workerRequests: 0, requests: 0, messages: 0, messageBytes: 0, rowsRead: 0, rowsWritten: 0, awakeMs: 0, timers: 0, constructions: 0 };

let countedAt = 0;
function countTimers(change) {
  if (usage.timers > 0) usage.awakeMs += Date.now() - countedAt;
  countedAt = Date.now();
  usage.timers += change;
}
for (const kind of ['Timeout', 'Interval']) {
  const [set, clear] = [globalThis['set' + kind], globalThis['clear' + kind]];
  const end = (timer) => {
    if (!timer?.isSet) return;
    timer.isSet = false;
    countTimers(-1);
    clear(timer.id);
  };
  globalThis['clear' + kind] = end;
  globalThis['set' + kind] = (call, ms, ...values) => {
    const ring = () => {
      if (kind === 'Timeout') end(timer);
      call(...values);
    };
    const timer = { isSet: true, id: set(ring, ms) };
    countTimers(1);
    return timer;
  };
}

const calls = new Set();

let usedUp = '';
const planError = () => new Error('Exceeded allowed ' + usedUp + ' in Durable Objects free tier.');

function counted(Original) {
  for (const [method, count] of Object.entries({ fetch: 'requests', alarm: 'requests', webSocketMessage: 'messages', webSocketClose: 'messages' })) {
    const plain = Original.prototype[method];
    Original.prototype[method] &&= function (...values) {
      usage[count] += 1;
      if (method === 'webSocketMessage') usage.messageBytes += values[1].byteLength ?? values[1].length;
      return plain.apply(this, values);
    };
  }
  return class extends Original {
    constructor(state, environment) {
      const { sql } = state.storage;
      const exec = sql.exec.bind(sql);
      sql.exec = (...values) => {
        if (usedUp === 'rows written' && !/^select/.test(values[0])) throw planError();
        const cursor = exec(...values);
        const rows = cursor.toArray();
        usage.rowsRead += cursor.rowsRead;
        usage.rowsWritten += cursor.rowsWritten;
        return { toArray: () => rows };
      };
      // A prelude may shift Date.now, but workerd schedules alarms by the real clock.
      const setAlarm = state.storage.setAlarm.bind(state.storage);
      state.storage.setAlarm = (time) => setAlarm(time - Date.now() + new Date().getTime());
      super(state, environment);
      usage.constructions += 1;
    }
    async fetch(request) {
      if (usedUp === 'volume of requests') throw planError();
      const call = ${losesAnswers} && request.method === 'POST' && (await request.clone().text());
      const response = await super.fetch(request);
      if (!call || calls.has(call)) return response;
      calls.add(call);
      return new Response('the answer is lost');
    }
  };
}
${classNames.map((name) => `export const ${name} = counted(original.${name});`).join('\n')}

export default {
  async fetch(request, environment) {
    const { pathname, searchParams } = new URL(request.url);
    if (pathname === '/test/plan') usedUp = searchParams.get('usedUp');
    if (pathname === '/test/evict') await unsafe.evictAllDurableObjects();
    if (pathname === '/test/abort') await unsafe.abortAllDurableObjects();
    countTimers(0);
    if (pathname.startsWith('/test/')) return Response.json(usage);
    usage.workerRequests += 1;
    return original.default.fetch(request, environment);
  },
};`;

/** By the name of its binding, each class of Durable Objects. */
const classesOf = ({ hasKeeper }: WorkerdOptions): Record<string, string> => ({
  [wranglerSetting('bindings]]\nname')]: wranglerSetting('class_name'),
  ...(hasKeeper && { KEEPER: 'KeptRooms' }),
});

/** In place of Cloudflare's static assets: workerd's own service for a folder knows no index and no types. */
const assetsWorker = `
const types = { html: 'text/html', js: 'text/javascript', css: 'text/css', svg: 'image/svg+xml' };
export default {
  async fetch(request, { FOLDER }) {
    const path = new URL(request.url).pathname.replace(/\\/$/, '/index.html');
    const { status, body } = await FOLDER.fetch('http://folder' + path);
    const type = types[path.split('.').at(-1)] ?? 'application/octet-stream';
    return new Response(body, { status, headers: { 'Content-Type': type } });
  },
};`;

function configOf(folder: string, options: WorkerdOptions): string {
  const { variables = {}, assets } = options;
  const quoted = JSON.stringify;
  const date = quoted(wranglerSetting('compatibility_date'));
  const classes = Object.entries(classesOf(options));
  const namespaces = classes.map(
    ([binding, name]) => `(className = "${name}", uniqueKey = "${binding}", enableSql = true)`,
  );
  const bindings = [
    ...classes.map(([binding, name]) => `(name = "${binding}", durableObjectNamespace = "${name}")`),
    ...(assets === undefined ? [] : [`(name = ${quoted(wranglerSetting('binding'))}, service = "assets")`]),
    ...Object.entries(variables).map(([name, value]) => `(name = ${quoted(name)}, json = ${quoted(quoted(value))})`),
  ];
  return `using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (
  sockets = [(name = "http", service = "main", http = ())],
  services = [
    (name = "main", worker = (
      modules = [(name = "wrapper.js", esModule = embed "wrapper.js"), (name = "worker.js", esModule = embed "worker.js")],
      compatibilityDate = ${date},
      compatibilityFlags = ["unsafe_module"],
      bindings = [${bindings.join(', ')}],
      durableObjectNamespaces = [${namespaces.join(', ')}],
      durableObjectStorage = (localDisk = "storage"),
    )),
    (name = "assets", worker = (
      modules = [(name = "assets.js", esModule = embed "assets.js")],
      compatibilityDate = ${date},
      bindings = [(name = "FOLDER", service = "folder")],
    )),
    (name = "folder", disk = (path = ${quoted(assets ?? folder)})),
    (name = "storage", disk = (path = ${quoted(folder)}, writable = true)),
    (name = "internet", network = (allow = [])),
  ],
);`;
}

export class Workerd {
  readonly #folder: string;
  #process: ChildProcess | undefined;
  #port = 0;
  #log = '';

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async start(options: WorkerdOptions = {}): Promise<Workerd> {
    const workerd = new Workerd(await mkdtemp(join(tmpdir(), 'tabring-workerd-')));
    await workerd.deploy(options);
    return workerd;
  }

  /** Replaces the Worker at once. The port and the storage stay. */
  async deploy(options: WorkerdOptions): Promise<void> {
    const [folder, classes] = [this.#folder, classesOf(options)];
    const { main = sourceOf(options.hasKeeper ? 'src/keeper/cloudflare' : 'src/server/cloudflare') } = options;
    await this.kill();
    for (const binding of Object.keys(classes)) await mkdir(join(folder, binding), { recursive: true });
    await writeFile(join(folder, 'worker.js'), (options.prelude ?? '') + (await bundle(main, folder)));
    await writeFile(join(folder, 'wrapper.js'), wrapper(Object.values(classes), options.losesAnswers));
    await writeFile(join(folder, 'assets.js'), assetsWorker);
    await writeFile(join(folder, 'config.capnp'), configOf(folder, options));
    await this.run();
  }

  /** The objects' storage is in a subfolder for each binding. */
  get folder(): string {
    return this.#folder;
  }

  get log(): string {
    return this.#log;
  }

  get url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  /** Starts the process. After `kill`, it has the same port and the same storage. */
  async run(): Promise<void> {
    const parameters = ['serve', 'config.capnp', '--experimental', '--control-fd=3'];
    const child = spawn(program, [...parameters, `--socket-addr=http=127.0.0.1:${this.#port}`], {
      cwd: this.#folder,
      stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    });
    this.#process = child;
    const [, output, errors, control] = child.stdio;
    for (const stream of [output, errors]) {
      stream?.on('data', (part) => {
        this.#log += String(part);
      });
    }
    if (!(control instanceof Readable)) throw new Error('workerd has no control pipe');
    for await (const line of createInterface(control)) {
      const { event, port } = JSON.parse(line);
      if (event !== 'listen') continue;
      this.#port = port;
      return;
    }
    await this.kill();
    throw new Error(`workerd has not started: ${this.#log}`);
  }

  async restart(): Promise<void> {
    await this.kill();
    await this.run();
  }

  async kill(): Promise<void> {
    const child = this.#process;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    child.kill('SIGKILL');
    await once(child, 'close');
  }

  /** Removes all Durable Objects from memory now, as the runtime does after 10 s without an event. */
  async hibernate(): Promise<void> {
    await this.#ask('evict');
  }

  /** Ends all Durable Objects in the middle of their work. */
  async abort(): Promise<void> {
    await this.#ask('abort');
  }

  /** Imitates a limit of the free plan, which workerd does not enforce. The empty string ends that. */
  async useUp(limit: 'rows written' | 'volume of requests' | ''): Promise<void> {
    await this.#ask(`plan?usedUp=${limit}`);
  }

  /** Asking wakes no object. */
  usage(): Promise<Usage> {
    return this.#ask('usage');
  }

  /** How often this process has constructed a Durable Object. */
  async constructions(): Promise<number> {
    return (await this.usage()).constructions;
  }

  /** The paths of the objects' databases and logs. */
  async files(): Promise<string[]> {
    const names = await readdir(this.#folder, { recursive: true });
    return names.filter((name) => /[\da-f]{64}\.sqlite/.test(name)).map((name) => join(this.#folder, name));
  }

  /** Whether an object is in memory: only then is its database open, and has a write-ahead log. Asking wakes none. */
  async isAwake(): Promise<boolean> {
    return (await this.files()).some((path) => path.endsWith('-wal'));
  }

  /** The bytes of all files that the objects have written, as text. */
  async stored(): Promise<string> {
    // A log goes when its object leaves memory.
    const texts = (await this.files()).map((path) => readFile(path, 'latin1').catch(() => ''));
    return (await Promise.all(texts)).join('');
  }

  /** Rejects if the Worker has thrown, or has logged a failure. */
  async close(): Promise<void> {
    await this.kill();
    await rm(this.#folder, { recursive: true, force: true });
    if (/uncaught|SQLite (has )?failed(?!.*free tier)/i.test(this.#log))
      throw new Error(`the Worker has failed: ${this.#log}`);
  }

  async #ask(route: string): Promise<Usage> {
    const response = await fetch(`${this.url}/test/${route}`);
    if (!response.ok) throw new Error(`workerd answers ${response.status}: ${this.#log}`);
    return response.json();
  }
}
