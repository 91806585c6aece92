/**
 * The certificate for https. Browsers give Web Locks and other features to pages of another host only over https.
 * `TABRING_CERT` and `TABRING_KEY` name the files of a certificate.
 *
 * With `--https` alone, the server makes a self-signed one. A browser then warns once and treats the page as secure,
 * but runs no service worker for it. On iPhones, it opens no WebSocket.
 */
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { createSecureContext } from 'node:tls';
import { selfSignedCertificate } from './self-signed.ts';

/** Both in PEM. */
export interface Certificate {
  readonly key: string;
  readonly cert: string;
}

/**
 * Undefined if the user did not ask for https. Throws a RangeError if a file cannot be read, or the two do not match.
 */
export async function certificateIfAsked(
  args: readonly string[],
  environment: Readonly<Record<string, string | undefined>> = process.env,
): Promise<Certificate | undefined> {
  const { TABRING_CERT: cert, TABRING_KEY: key, XDG_CACHE_HOME: cache } = environment;
  if (cert) return ownCertificate(cert, key || cert);
  if (key)
    throw new RangeError('TABRING_KEY is set, but TABRING_CERT is not set: set it to the path of the certificate');
  if (!args.includes('--https')) return undefined;
  const folder = join(cache || join(homedir(), '.cache'), 'tabring');
  const pem = await selfSignedCertificate(folder);
  return { key: pem, cert: pem };
}

async function ownCertificate(certPath: string, keyPath: string): Promise<Certificate> {
  const pem = { cert: await read('TABRING_CERT', certPath), key: await read('TABRING_KEY', keyPath) };
  try {
    createSecureContext(pem);
  } catch (error) {
    const why = `TABRING_CERT and TABRING_KEY must name a certificate and its key, in PEM and without a password`;
    throw new RangeError(`${why}: ${error instanceof Error ? error.message : String(error)}`);
  }
  return pem;
}

async function read(variable: string, path: string): Promise<string> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new RangeError(`${variable}: ${resolve(path)} cannot be read (${why})`);
  }
}
