/**
 * The servers of the peers: documents in memory for y-websocket, signaling for y-webrtc, and HTTP that takes any body and answers `/N`
 * with N bytes.
 */
import { createServer } from 'node:http';
import { WebSocketServer } from 'ws';
import { serveTopics } from '../peers/servers.ts';
import { syncDocument } from '../peers/yjs-documents.ts';

const server = createServer((request, response) => {
  response.setHeader('Access-Control-Allow-Origin', '*');
  request.resume().once('end', () => response.end(Buffer.alloc(Number(request.url?.slice(1)))));
});

new WebSocketServer({ server }).on('connection', syncDocument);

await serveTopics(Number(process.env.TOPICS_PORT));
server.listen(Number(process.env.PORT), () => console.log('the peers are served'));
