/** The server of the peers: one document in memory for y-websocket, and HTTP that takes any body and answers `/N` with N bytes. */
import { createServer } from 'node:http';
import { createDecoder, readVarUint } from 'lib0/decoding';
import { createEncoder, type Encoder, length, toUint8Array, writeVarUint } from 'lib0/encoding';
import { WebSocketServer } from 'ws';
import { readSyncMessage, writeSyncStep1 } from 'y-protocols/sync';
import { Doc } from 'yjs';

const syncMessage = 0;
const doc = new Doc();

const server = createServer((request, response) => {
  response.setHeader('Access-Control-Allow-Origin', '*');
  request.resume().once('end', () => response.end(Buffer.alloc(Number(request.url?.slice(1)))));
});

new WebSocketServer({ server }).on('connection', (socket) => {
  const sendSync = (write: (encoder: Encoder) => void): void => {
    const encoder = createEncoder();
    writeVarUint(encoder, syncMessage);
    write(encoder);
    if (length(encoder) > 1) socket.send(toUint8Array(encoder));
  };
  socket.on('message', (message: Buffer) => {
    const decoder = createDecoder(new Uint8Array(message));
    if (readVarUint(decoder) === syncMessage) sendSync((encoder) => readSyncMessage(decoder, encoder, doc, socket));
    // The client takes the echo of its awareness for a heartbeat.
    else socket.send(message);
  });
  sendSync((encoder) => writeSyncStep1(encoder, doc));
});

server.listen(Number(process.env.PORT), () => console.log('the peers are served'));
