/** Documents in memory for y-websocket. As with its own server, each update and awareness state goes to all clients, the sender included. */
import type { IncomingMessage } from 'node:http';
import { createDecoder, readVarUint, readVarUint8Array } from 'lib0/decoding';
import { createEncoder, type Encoder, length, toUint8Array, writeVarUint, writeVarUint8Array } from 'lib0/encoding';
import type { WebSocket } from 'ws';
import { Awareness, applyAwarenessUpdate, encodeAwarenessUpdate } from 'y-protocols/awareness';
import { readSyncMessage, writeSyncStep1, writeUpdate } from 'y-protocols/sync';
import { Doc } from 'yjs';

const syncMessage = 0;
const awarenessMessage = 1;
const rooms = new Map<string, Awareness>();

function send(socket: WebSocket, type: number, write: (encoder: Encoder) => void): void {
  const encoder = createEncoder();
  writeVarUint(encoder, type);
  write(encoder);
  if (length(encoder) > 1) socket.send(toUint8Array(encoder));
}

export function syncDocument(socket: WebSocket, { url = '' }: IncomingMessage): void {
  const awareness = rooms.get(url) ?? new Awareness(new Doc());
  const { doc } = awareness;
  if (!rooms.has(url)) awareness.setLocalState(null);
  rooms.set(url, awareness);
  const sendUpdate = (update: Uint8Array): void => send(socket, syncMessage, (encoder) => writeUpdate(encoder, update));
  const sendStates = (changes: Record<string, number[]>): void => {
    const update = encodeAwarenessUpdate(awareness, Object.values(changes).flat());
    send(socket, awarenessMessage, (encoder) => writeVarUint8Array(encoder, update));
  };
  doc.on('update', sendUpdate);
  awareness.on('update', sendStates);
  socket.on('close', () => {
    doc.off('update', sendUpdate);
    awareness.off('update', sendStates);
  });
  socket.on('message', (message: Buffer) => {
    const decoder = createDecoder(new Uint8Array(message));
    const type = readVarUint(decoder);
    if (type === syncMessage) send(socket, syncMessage, (encoder) => readSyncMessage(decoder, encoder, doc, socket));
    if (type === awarenessMessage) applyAwarenessUpdate(awareness, readVarUint8Array(decoder), socket);
  });
  send(socket, syncMessage, (encoder) => writeSyncStep1(encoder, doc));
  if (awareness.states.size > 0) sendStates({ added: [...awareness.states.keys()] });
}

export function dropDocuments(): void {
  for (const { doc } of rooms.values()) doc.destroy();
  rooms.clear();
}
