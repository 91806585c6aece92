/** Estimates the memory that a client's request takes until its reply ([OVR-1]). */
import type { ClientRequest, PutRequest } from '../client-requests.ts';

/**
 * Bytes of requests that may be under way at once; an aborted one counts until its reply comes.
 * This is half of what a link holds, so that a burst of large values breaks no link ([NET-1]).
 */
export const requestBytesMax = 16_777_216;

/** Bytes that a request takes beside its key and value: a promise, a listener, entries in tables. */
const OVERHEAD = 512;
/** Bytes that an entry of a context takes. Each put has its own copy of the context, which may be longer than its value. */
const ENTRY_BYTES = 256;

export const sizeOfRequest = (key: string, value?: Uint8Array): number =>
  OVERHEAD + 2 * key.length + (value?.length ?? 0);

export const sizeOfValues = ({ value, siblings }: PutRequest): number =>
  siblings?.reduce((sum, sibling) => sum + sibling.value.length, value.length) ?? value.length;

export function sizeOfPut(put: PutRequest): number {
  const { key, context, siblings } = put;
  const entries = context.seen.length + context.live.length + (siblings?.length ?? 0);
  return sizeOfRequest(key) + sizeOfValues(put) + ENTRY_BYTES * entries;
}

/** 0 for the other kinds of requests, which are few and never wait. */
export function bytesOfRequest(request: ClientRequest): number {
  if (request.kind === 'put') return sizeOfPut(request);
  if (request.kind === 'keys') return sizeOfRequest(request.prefix);
  return request.kind === 'get' || request.kind === 'inspect' ? sizeOfRequest(request.key) : 0;
}
