/**
 * The delays before a node repeats a request that was refused, or that found no data ([RETRY-1]). Frequent retries would keep the keeper from
 * sleeping, which costs its operator money. So a caller waits for an event that could change the answer. These delays, all in ms, are the
 * fallback for changes that no event reports. docs/design/network.md lists the callers.
 */
import { backoff } from './backoff.ts';

const firstMs = 1000;
const lastMs = 30_000;
/** This many retries keep the short delays: they are over before the keeper falls asleep. */
const quickRetries = 3;
const firstWakeMs = 300_000;
const lastWakeMs = 1_800_000;

/** The delay after this number of retries, if the next one wakes no keeper. */
export const retryDelay = (retries: number): number => backoff({ least: firstMs, most: lastMs }, retries);

/** The delay after this number of retries, if the next one would wake the keeper or keep it awake. */
export const wakingRetryDelay = (retries: number): number =>
  retries < quickRetries
    ? retryDelay(retries)
    : backoff({ least: firstWakeMs, most: lastWakeMs }, retries - quickRetries);

/** The delay before another attempt at a link that a node can do without. Each attempt costs a phone hundreds of packets. */
export const linkRetryDelay = (retries: number): number => wakingRetryDelay(retries);

/** The delay after this number of retries, if the server has another protocol. Only a deployment can end that ([SIG-47]). */
export const versionRetryDelay = (retries: number): number => backoff({ least: lastMs, most: firstWakeMs }, retries);

/** The least delay if the server has refused a tab. The tab must poll to notice that the user has logged in, which an idle user seldom does. */
export const loginRetryDelay = (idleMs: number): number => Math.min(firstWakeMs, idleMs / 10);
