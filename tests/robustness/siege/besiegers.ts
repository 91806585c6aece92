/**
 * The besiegers, in their own process: sockets that join and do nothing, connections that send nothing, floods, and
 * clients that join and leave all the time. If the server cuts a connection, they open another one, so the siege does
 * not end by itself.
 */

import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { joinOf } from '../../../src/server/test-client.ts';

export interface Siege {
  /** Sockets that have joined and do nothing, 120 for each address. */
  readonly idle: number;
  /** Connections that send nothing. */
  readonly silent: number;
  /** Sockets that send as much as they can. */
  readonly floods: number;
  /** Clients a second that join and leave, from 16 addresses. */
  readonly churn: number;
}

/** The counts so far. */
export interface Besieged {
  readonly idle: number;
  readonly silent: number;
  readonly cut: number;
  readonly joined: number;
  readonly tried: number;
}

const perAddress = 120;
const churners = 16;
/** The most attempts under way at a time. */
const attempts = 200;
const idlerTries = 5;
const tickMs = 10;
/** The pause before a besieger replaces a connection that was cut. */
const againMs = 500;

const [, , url = '', text = ''] = process.argv;
const siege: Siege = JSON.parse(text);
const { hostname, port, host } = new URL(url);
let idle = 0;
let silent = 0;
let cut = 0;
let joined = 0;
let tried = 0;

const addressOf = (group: number, at: number): string => `10.${group}.${Math.floor(at / 250)}.${1 + (at % 250)}`;
const joinFrame = (room: string): string => {
  const id = Array.from({ length: 12 }, () => 'abcdefghijklmnopqrstuvwxyz234567'.charAt(Math.random() * 32)).join('');
  return JSON.stringify(joinOf({ room, id, instance: 'x' }));
};

function member(address: string, room: string): WebSocket {
  const headers = { Origin: url, 'X-Forwarded-For': address };
  const socket = new WebSocket(url.replace('http', 'ws'), { headers, perMessageDeflate: false });
  socket.on('error', () => undefined);
  socket.on('open', () => socket.send(joinFrame(room)));
  return socket;
}

/**
 * More idlers connect at once than the server lets wait, so it may cut one before its request has come. That one tries
 * again, as a tab does. One that has joined does not: the server must keep it.
 */
async function idler(at: number): Promise<void> {
  for (let left = idlerTries; left > 0; left--) {
    if (await tryToIdle(at)) return;
    await sleep(againMs);
  }
}

/** Resolves with whether the socket has joined. */
function tryToIdle(at: number): Promise<boolean> {
  const socket = member(addressOf(1, Math.floor(at / perAddress)), `idle ${Math.floor(at / 100)}`);
  return new Promise((resolve) => {
    socket.once('message', () => {
      idle++;
      socket.once('close', () => idle--);
      resolve(true);
    });
    socket.once('close', () => resolve(false));
  });
}

async function idlers(): Promise<void> {
  for (let at = 0; at < siege.idle; at += attempts) {
    const count = Math.min(attempts, siege.idle - at);
    await Promise.all(Array.from({ length: count }, (_, more) => idler(at + more)));
  }
}

function say(bytes: Buffer | string, said: (socket: Socket, data: Buffer) => void, ended: () => void): void {
  const socket = connect(Number(port), hostname, () => socket.write(bytes));
  socket.on('error', () => undefined);
  socket.on('data', (data: Buffer) => said(socket, data));
  socket.once('close', ended);
}

function silence(): void {
  silent++;
  const again = (): void => {
    silent--;
    cut++;
    setTimeout(silence, againMs);
  };
  say('', () => undefined, again);
}

function flood(at: number): void {
  const socket = member(addressOf(2, at), 'flood');
  const pouring = setInterval(() => {
    for (let count = 0; count < 50 && socket.readyState === WebSocket.OPEN && socket.bufferedAmount < 65_536; count++) {
      socket.send('{"type":"ping"}');
    }
  }, tickMs);
  socket.once('close', () => {
    clearInterval(pouring);
    setTimeout(() => flood(at), againMs);
  });
}

/** Sends upgrade and join at once, and waits only for the welcome. */
function churn(address: string, ended: () => void): void {
  tried++;
  const upgrade = [
    'GET / HTTP/1.1',
    `Host: ${host}`,
    `Origin: ${url}`,
    `X-Forwarded-For: ${address}`,
    'Connection: Upgrade',
    'Upgrade: websocket',
    'Sec-WebSocket-Version: 13',
    'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==',
  ];
  const join = Buffer.from(joinFrame('churn'));
  const frame = Buffer.concat([Buffer.of(0x81, 0x80 | join.length, 0, 0, 0, 0), join]);
  const said = (socket: Socket, data: Buffer): void => {
    if (data.includes('welcome')) joined++;
    // A reset frees the port at once, so the ports do not run out.
    if (data.includes('welcome') || !data.includes(' 101 ')) socket.resetAndDestroy();
  };
  say(Buffer.concat([Buffer.from(`${upgrade.join('\r\n')}\r\n\r\n`), frame]), said, ended);
}

function churning(): void {
  let underWay = 0;
  let due = 0;
  setInterval(() => {
    due = Math.min(attempts, due + (siege.churn * tickMs) / 1000);
    for (; due >= 1 && underWay < attempts; due--) {
      underWay++;
      churn(addressOf(3, tried % churners), () => underWay--);
    }
  }, tickMs);
}

process.on('message', () =>
  process.send?.({ kind: 'besieged', idle, silent, cut, joined, tried } satisfies Besieged & { kind: string }),
);
process.on('disconnect', () => process.exit(0));
await idlers();
for (let at = 0; at < siege.silent; at++) silence();
for (let at = 0; at < siege.floods; at++) flood(at);
if (siege.churn > 0) churning();
process.send?.({ kind: 'ready' });
