/** A self-signed certificate for `--https`. It is kept until it expires, so browsers do not warn again at each start. */
import { generateKeyPairSync, randomBytes, X509Certificate } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

const lifetimeMs = 30 * 24 * 60 * 60 * 1000;

/** The kinds of names in the extension subjectAltName (RFC 5280, 4.2.1.6). */
const dnsName = 2;
const ipAddress = 7;

/** The key and the certificate in one PEM text. `folder` keeps them for the next start. */
export async function selfSignedCertificate(folder: string): Promise<string> {
  const path = join(folder, '_cert.pem');
  const kept = await readFile(path, 'utf8').catch(() => '');
  if (isValid(kept)) return kept;
  const pem = await createCertificate();
  try {
    // Only this user can read the key.
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await writeFile(path, pem, { mode: 0o600 });
  } catch {
    // The certificate still works. The next start makes another one.
  }
  return pem;
}

function isValid(pem: string): boolean {
  try {
    return Date.parse(new X509Certificate(pem).validTo) > Date.now();
  } catch {
    return false;
  }
}

async function createCertificate(): Promise<string> {
  // Node can make keys but no certificates. The library is large, and most starts do not need it.
  const { pki, md } = (await import('node-forge')).default;
  const { publicKey, privateKey } = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  const name = [{ name: 'commonName', value: 'Tabring' }];
  const certificate = pki.createCertificate();
  certificate.publicKey = pki.publicKeyFromPem(publicKey);
  // The first byte keeps the number positive. Firefox refuses a second certificate with the same issuer and number.
  certificate.serialNumber = `01${randomBytes(15).toString('hex')}`;
  certificate.validity.notBefore = new Date();
  certificate.validity.notAfter = new Date(Date.now() + lifetimeMs);
  certificate.setSubject(name);
  certificate.setIssuer(name);
  certificate.setExtensions([
    { name: 'keyUsage', keyCertSign: true, digitalSignature: true, keyEncipherment: true },
    { name: 'extKeyUsage', serverAuth: true },
    {
      name: 'subjectAltName',
      altNames: [
        { type: dnsName, value: 'localhost' },
        { type: ipAddress, ip: '127.0.0.1' },
        { type: ipAddress, ip: '::1' },
      ],
    },
  ]);
  certificate.sign(pki.privateKeyFromPem(privateKey), md.sha256.create());
  return privateKey + pki.certificateToPem(certificate);
}
