/** The output and the effect of `tabring serve` and `npm start`. */
import { X509Certificate } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { getCertificate } from '@vitejs/plugin-basic-ssl';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { serve } from './command.ts';

let folder: string;
const ends: (() => unknown)[] = [];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tabring-command-'));
  await writeFile(join(folder, 'index.html'), '<!doctype html><title>Tabring</title>');
});
afterAll(() => rm(folder, { recursive: true }));
afterEach(async () => {
  for (const end of ends.splice(0)) await end();
});

async function start(environment: Record<string, string> = {}, ...args: string[]) {
  const { server, notes } = await serve({
    // Any machine can open files for so few tabs, so the server has no note about its limit.
    environment: { XDG_CACHE_HOME: folder, TABRING_CONNECTIONS: '50', ...environment },
    args,
    dist: folder,
  });
  ends.push(() => server.close());
  return { server, said: notes.join('\n') };
}

/** Makes sure that the port is taken, by this test or by another process. */
async function take(port: number): Promise<void> {
  const other = createServer();
  await new Promise<void>((resolve) => other.once('error', resolve).listen(port, '127.0.0.1', resolve));
  ends.push(() => other.close());
}

it('says that the standard port is taken, and where the data of that address is', async () => {
  await take(7420);
  const { server, said } = await start();
  expect(server.port).toBeGreaterThan(7420);
  expect(said).toContain('Port 7420 is taken');
  expect(said).toMatch(/does not show the data of http:\/\/127\.0\.0\.1:7420/);
  expect((await start({ PORT: '0' })).said).toBe('');
});

it('finds a port beyond those that Windows has reserved, and names the reason', async () => {
  const { listen } = Server.prototype;
  const reserved = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...given) {
    if (Object(given[0]).port >= 10_000) return listen.apply(this, given);
    process.nextTick(() => this.emit('error', Object.assign(new Error('listen'), { code: 'EACCES' })));
    return this;
  });
  ends.push(() => reserved.mockRestore());
  const { server, said } = await start();
  expect(server.port).toBeGreaterThanOrEqual(10_000);
  expect(said).toContain('The system has reserved port 7420');
  await expect(start({ PORT: '7420' })).rejects.toThrow('the system has reserved port 7420');
  await expect(start({ PORT: '80' })).rejects.toThrow('choose 1024 or higher');
});

it('refuses a port that is taken, and says what to do', async () => {
  const { server } = await start({ PORT: '0' });
  await expect(start({ PORT: String(server.port) })).rejects.toThrow(`port ${server.port} is taken`);
  await expect(start({ PORT: 'http' })).rejects.toThrow('the port (PORT or --port) must be a number');
});

it('names the limits of a self-signed certificate, and the alternative', async () => {
  const { server, said } = await start({ PORT: '0' }, '--https');
  expect(server.url).toMatch(/^https:/);
  expect(said).toMatch(/iPhones.*never join/);
  expect(said).toContain('TABRING_CERT');
});

it('serves by https with the user’s own certificate, from one file or two', async () => {
  const pem = await getCertificate(join(folder, 'made'), 'Tabring');
  const [key = ''] = /-----BEGIN [A-Z ]*PRIVATE KEY-----.*?KEY-----/s.exec(pem) ?? [];
  const cert = new X509Certificate(pem);
  const files = { cert: join(folder, 'a.pem'), key: join(folder, 'a-key.pem'), both: join(folder, 'both.pem') };
  await Promise.all([
    writeFile(files.cert, cert.toString()),
    writeFile(files.key, key),
    writeFile(files.both, `${cert}${key}`),
  ]);
  for (const own of [{ TABRING_CERT: files.cert, TABRING_KEY: files.key }, { TABRING_CERT: files.both }]) {
    const { server, said } = await start({ PORT: '0', ...own });
    expect(said).toBe('');
    const shown = await new Promise<string>((resolve, reject) => {
      const socket = connect({ port: server.port, host: '127.0.0.1', rejectUnauthorized: false }, () => {
        resolve(socket.getPeerCertificate().fingerprint256);
        socket.destroy();
      });
      socket.once('error', reject);
    });
    expect(shown).toBe(cert.fingerprint256);
  }
  const wrong = [
    [{ TABRING_KEY: files.key }, 'TABRING_CERT is not set'],
    [{ TABRING_CERT: files.cert }, 'TABRING_KEY'],
    [{ TABRING_CERT: files.key, TABRING_KEY: files.cert }, 'TABRING_CERT'],
    [{ TABRING_CERT: join(folder, 'none.pem') }, 'none.pem'],
    [{ TABRING_CERT: folder, TABRING_KEY: files.key }, 'TABRING_CERT'],
  ] as const;
  for (const [environment, cause] of wrong) await expect(start({ PORT: '0', ...environment })).rejects.toThrow(cause);
});
