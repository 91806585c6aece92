/** Reads the keeper's problems from the server's health report. */
import { answerTimeoutMs, type Finding } from './finding.ts';

/** Finds nothing if a proxy keeps the report to itself. */
export async function checkHealth(server: URL): Promise<Finding[]> {
  const url = new URL(server);
  url.protocol = url.protocol.replace('ws', 'http');
  url.pathname = url.pathname.replace(/\/?$/, '/healthz');
  const report = await fetch(url, { redirect: 'error', signal: AbortSignal.timeout(answerTimeoutMs) })
    .then((response) => response.text())
    .catch(() => '');
  return [...report.matchAll(/^keeper: (.+)$/gm)].map(([, text = '']) => ({
    verdict: 'FAIL',
    subject: 'keeper',
    text,
  }));
}
