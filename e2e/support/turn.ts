/** A relay on loopback with the settings of docs/OPERATION.md, if coturn is installed. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getCertificate } from '@vitejs/plugin-basic-ssl';
import { credentialsOf, type TurnWithSecret } from '../../src/server/turn.ts';
import { fileInManual, withChanges } from './documented-configs.ts';
import { freePort } from './free-port.ts';

const program = 'turnserver';
const secret = 'known to both servers';

export class Turn {
  /** For a signaling server that gives credentials to tabs: by UDP alone, and by UDP, TCP and TLS. */
  readonly options: TurnWithSecret;
  readonly byAllTransports: TurnWithSecret;
  /** The file of the relay's self-signed certificate. */
  readonly certificate: string;
  readonly #process: ChildProcess;
  readonly #folder: string;

  private constructor(process: ChildProcess, folder: string, port: number, tlsPort: number) {
    this.#process = process;
    this.#folder = folder;
    const udp = `turn:127.0.0.1:${port}?transport=udp`;
    this.options = { urls: [udp], secret };
    this.byAllTransports = {
      urls: [udp, `turn:127.0.0.1:${port}?transport=tcp`, `turns:127.0.0.1:${tlsPort}`],
      secret,
    };
    this.certificate = join(folder, 'pem');
  }

  /** For a page that has credentials. */
  get server(): RTCIceServer {
    const { urls, ...credentials } = credentialsOf(this.options, 'aaaaaaaaaaaa');
    return { urls: [...urls], ...credentials };
  }

  /** Why this machine can run none; undefined if it can. */
  static unavailable(): string | undefined {
    const { error } = spawnSync(program, ['--version']);
    return error && `coturn is not installed (${error.message})`;
  }

  static async start(): Promise<Turn> {
    const folder = await mkdtemp(join(tmpdir(), 'tabring-turn-'));
    const port = await freePort();
    const file = join(folder, 'config');
    const tlsPort = await freePort();
    const pem = join(folder, 'pem');
    await writeFile(pem, await getCertificate(folder, 'Tabring'));
    const changes = {
      SECRET: secret,
      '/etc/coturn/fullchain.pem': pem,
      '/etc/coturn/privkey.pem': pem,
      'tls-listening-port=5349': `tls-listening-port=${tlsPort}`,
    };
    await writeFile(file, withChanges(fileInManual('/etc/turnserver.conf'), changes));
    const process = spawn(
      program,
      [
        '-c',
        file,
        '--no-dtls',
        '--allow-loopback-peers',
        '--listening-ip',
        '127.0.0.1',
        '--relay-ip',
        '127.0.0.1',
        '--listening-port',
        String(port),
        '--userdb',
        join(folder, 'users'),
        '--pidfile',
        join(folder, 'pid'),
        '--log-file',
        'stdout',
        '--simple-log',
      ],
      { cwd: folder, stdio: ['ignore', 'pipe', 'ignore'] },
    );
    const turn = new Turn(process, folder, port, tlsPort);
    await turn.#isUp();
    return turn;
  }

  async #isUp(): Promise<void> {
    let said = '';
    // By default, the end of the loop would close the stream to which the program still writes.
    const output = this.#process.stdout?.iterator({ destroyOnReturn: false }) ?? [];
    for await (const text of output) {
      said += text;
      if (said.includes('Total General servers')) break;
    }
    this.#process.stdout?.resume();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const ended = once(this.#process, 'exit');
    this.#process.kill();
    await ended;
    await rm(this.#folder, { recursive: true, force: true });
  }
}
