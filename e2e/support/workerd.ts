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
  readonly variables?: Readonly<Record<string, unknown>>;
  /** The folder of the page. */
  readonly assets?: string;
}

const entry = fileURLToPath(new URL('../../signaling-server/cloudflare/index.ts', import.meta.url));
const bundles = new Map<string, string>();

/** Fails if the Worker imports a module of Node. */
async function bundle(main: string): Promise<string> {
  if (!bundles.has(main)) {
    const { outputFiles } = await build({ entryPoints: [main], bundle: true, format: 'esm', write: false });
    bundles.set(main, outputFiles[0]?.text ?? '');
  }
  return bundles.get(main) ?? '';
}

/** Adds two routes for tests to the Worker. The count of constructions is in the isolate, which outlives its objects. */
const wrapper = (className: string): string => `
import unsafe from 'workerd:unsafe';
import worker, { ${className} as Original } from 'worker.js';
let constructions = 0;
export class ${className} extends Original {
  constructor(state, environment) {
    super(state, environment);
    constructions += 1;
  }
}
export default {
  async fetch(request, environment) {
    const { pathname } = new URL(request.url);
    if (pathname === '/test/evict') await unsafe.evictAllDurableObjects();
    return pathname.startsWith('/test/') ? Response.json(constructions) : worker.fetch(request, environment);
  },
};`;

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

function configOf(folder: string, { variables = {}, assets }: WorkerdOptions): string {
  const quoted = JSON.stringify;
  const date = quoted(wranglerSetting('compatibility_date'));
  const className = quoted(wranglerSetting('class_name'));
  const bindings = [
    `(name = ${quoted(wranglerSetting('bindings]]\nname'))}, durableObjectNamespace = ${className})`,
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
      durableObjectNamespaces = [(className = ${className}, uniqueKey = "objects", enableSql = true)],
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
    const folder = await mkdtemp(join(tmpdir(), 'tabring-workerd-'));
    await mkdir(join(folder, 'objects'));
    await writeFile(join(folder, 'worker.js'), await bundle(options.main ?? entry));
    await writeFile(join(folder, 'wrapper.js'), wrapper(wranglerSetting('class_name')));
    await writeFile(join(folder, 'assets.js'), assetsWorker);
    await writeFile(join(folder, 'config.capnp'), configOf(folder, options));
    const workerd = new Workerd(folder);
    await workerd.run();
    return workerd;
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

  /** How often this process has constructed a Durable Object. Asking wakes none. */
  constructions(): Promise<number> {
    return this.#ask('constructions');
  }

  /** Whether an object is in memory: only then is its database open, and has a write-ahead log. Asking wakes none. */
  async isAwake(): Promise<boolean> {
    const files = await readdir(join(this.#folder, 'objects'));
    return files.some((name) => /^[\da-f]{64}\.sqlite-wal$/.test(name));
  }

  /** The bytes of all files that the objects have written, as text. */
  async stored(): Promise<string> {
    const folder = join(this.#folder, 'objects');
    const texts = (await readdir(folder)).map((name) => readFile(join(folder, name), 'latin1'));
    return (await Promise.all(texts)).join('');
  }

  /** Rejects if the Worker has thrown, or has logged a failure. */
  async close(): Promise<void> {
    await this.kill();
    await rm(this.#folder, { recursive: true, force: true });
    if (/uncaught|SQLite has failed/i.test(this.#log)) throw new Error(`the Worker has failed: ${this.#log}`);
  }

  async #ask(route: string): Promise<number> {
    const response = await fetch(`${this.url}/test/${route}`);
    if (!response.ok) throw new Error(`workerd answers ${response.status}: ${this.#log}`);
    return Number(await response.text());
  }
}
