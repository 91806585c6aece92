/** The servers of the contest, all on loopback: pages, signaling servers, and a proxy before these that can be cut. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect, createServer as createTcpServer, type Server, type Socket } from 'node:net';
import { type WebSocket, WebSocketServer } from 'ws';
import { dropDocuments, syncDocument } from './yjs-documents.ts';

export interface Listening extends Disposable {
  readonly port: number;
}

async function listening(server: Server, port = 0): Promise<Listening & { readonly sockets: Set<Socket> }> {
  const sockets = new Set<Socket>();
  server.on('connection', (socket) => sockets.add(socket.on('close', () => sockets.delete(socket))));
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    sockets,
    [Symbol.dispose]() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** Serves these scripts by their paths, and a page for the script `main.js` of each folder. */
export function servePages(scripts: ReadonlyMap<string, Uint8Array>): Promise<Listening> {
  // An isolated page has a clock of 5 us, others one of 100 us.
  const isolated = { 'cross-origin-opener-policy': 'same-origin', 'cross-origin-embedder-policy': 'require-corp' };
  const page = '<!doctype html><link rel="icon" href="data:,"><script type="module" src="main.js"></script>';
  const server = createServer(({ url = '' }, response) => {
    const script = scripts.get(url);
    response.writeHead(200, { ...isolated, 'content-type': script ? 'text/javascript' : 'text/html' });
    response.end(script ?? page);
  });
  return listening(server);
}

/** The signaling server of y-webrtc and of the floor. The one that comes with y-webrtc listens on all addresses. */
export function serveTopics(port = 0): Promise<Listening> {
  const server = createServer();
  const topicsOf = new Map<WebSocket, string[]>();
  new WebSocketServer({ server }).on('connection', (socket) => {
    socket.on('close', () => topicsOf.delete(socket));
    socket.on('message', (text) => {
      const { type, topic, topics } = JSON.parse(String(text));
      if (type === 'subscribe') topicsOf.set(socket, topics);
      if (type === 'ping') socket.send(JSON.stringify({ type: 'pong' }));
      if (type !== 'publish') return;
      for (const [other, topics] of topicsOf) if (topics.includes(topic)) other.send(String(text));
    });
  });
  return listening(server, port);
}

/** The server of y-websocket. */
export function serveDocuments(): Promise<Listening> {
  const server = createServer().on('close', dropDocuments);
  new WebSocketServer({ server }).on('connection', syncDocument);
  return listening(server);
}

/** Passes connections on to a port. While the proxy is cut, each connection is ended at once. */
export async function proxyTo(port: number): Promise<Listening & { cut(isCut: boolean): void }> {
  let isOpen = true;
  const server = createTcpServer({ noDelay: true }, (near) => {
    if (!isOpen) {
      near.destroy();
      return;
    }
    const far = connect({ port, host: '127.0.0.1', noDelay: true });
    near.pipe(far).pipe(near);
    for (const socket of [near, far]) socket.on('error', () => undefined);
    near.on('close', () => far.destroy());
    far.on('close', () => near.destroy());
  });
  const proxy = await listening(server);
  const cut = (isCut: boolean): void => {
    isOpen = !isCut;
    if (isCut) for (const socket of proxy.sockets) socket.destroy();
  };
  return { ...proxy, cut };
}
