import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** In hex digits. Browsers withhold their own, faster SHA-256 from pages that come by plain http. */
export async function sha256Of(bytes: Uint8Array): Promise<string> {
  const digest = await crypto.subtle?.digest('SHA-256', bytes as Uint8Array<ArrayBuffer>);
  return bytesToHex(digest ? new Uint8Array(digest) : sha256(bytes));
}
