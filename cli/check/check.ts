/** `tabring check`: tests a deployment from outside, step by step as a tab would use it. */
import { isIP } from 'node:net';
import { UsageError } from '../../src/node/commands/usage-error.ts';
import { withLabel } from '../../src/node/signaling/probe-server.ts';
import { readArguments } from '../arguments.ts';
import { checkBuild } from './build.ts';
import { baseOf, checkOtherPaths, dialedBy } from './dialed.ts';
import { type Finding, lineOf } from './finding.ts';
import { checkHealth } from './health.ts';
import { checkIce } from './ice.ts';
import { checkKeeper } from './keeper.ts';
import { checkPage } from './page.ts';
import { checkSignaling } from './signaling.ts';

export const help = `Usage: tabring check URL [OPTIONS]

Tests a deployment from outside: the page, its build, the WebSocket, the origin, STUN, TURN and the keeper.
Prints one line per check, with a fix for each problem, and exits with code 1 if a check fails.
Run it from a machine other than the server. It leaves no room behind on the keeper.

  URL              the URL that your users open, such as https://shop.example
  --signaling URL  the signaling server, if the page sets its own in openStore`;

export async function run(args: readonly string[]): Promise<void> {
  const options = { signaling: { type: 'string' } } as const;
  const { values, positionals } = readArguments({ args: [...args], options, allowPositionals: true });
  const [address, ...others] = positionals;
  if (address === undefined || others.length > 0)
    throw new UsageError('give one address, as in "tabring check https://shop.example"');
  if (/^\s*wss?:/i.test(address))
    throw new UsageError('give the address of the page, and name its signaling server with --signaling URL');
  const signaling = values.signaling === undefined ? undefined : readAddress(values.signaling);
  for await (const finding of check(readAddress(address), signaling)) {
    console.log(lineOf(finding));
    if (finding.verdict === 'FAIL') process.exitCode = 1;
  }
}

/** Yields each finding as soon as it is known. */
export async function* check(address: URL, signaling?: URL): AsyncGenerator<Finding> {
  const { finding, page, html } = await checkPage(address);
  yield finding;
  const server = new URL(signaling ?? dialedBy(page, html));
  server.protocol = server.protocol.replace('http', 'ws');
  yield* checkBuild(baseOf(page, html), html, signaling ? undefined : server);
  const { findings, iceServers, hasKeeper } = await checkSignaling(server, page);
  yield* findings;
  if (signaling === undefined) yield* await checkOtherPaths(page, server, findings[0]?.verdict === 'ok');
  if (iceServers !== undefined) {
    const keeper = hasKeeper ? await checkKeeper(withLabel(server), page) : undefined;
    yield* await checkIce(iceServers, page, keeper?.verdict === 'ok');
    if (keeper !== undefined) yield keeper;
    if (hasKeeper) yield* await checkHealth(server);
    return;
  }
  yield* await checkHealth(server);
  for (const subject of ['origin', 'STUN', 'TURN'] as const) {
    if (!findings.some((each) => each.subject === subject))
      yield { verdict: 'note', subject, text: 'not checked: fix the failure above first' };
  }
}

/** Takes an address as people type or paste it. An invitation loses its fragment, which has the room's secret. */
export function readAddress(typed: string): URL {
  const text = typed
    .trim()
    .replace(/^["'<]|["'>]$/g, '')
    .replace(/#.*/s, '');
  const hasScheme = /^[a-z][a-z\d+.-]*:\/\//i.test(text);
  const whole = hasScheme ? text.replace(/^ws/i, 'http') : `https://${text}`;
  const url = URL.canParse(whole) ? new URL(whole) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol))
    throw new Error(`${JSON.stringify(text)} is not the URL of a page: give one such as https://shop.example`);
  // A server that is reached by its IP address or as localhost rarely has a certificate.
  const isBare = url.hostname === 'localhost' || isIP(url.hostname.replace(/^\[|\]$/g, '')) !== 0;
  return isBare && !hasScheme ? new URL(`http://${text}`) : url;
}
