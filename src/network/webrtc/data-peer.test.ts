/** The real simple-peer, as it is built for the package, over a made-up RTCPeerConnection. */
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { DataPeer } from './data-peer.ts';

class FakeChannel {
  readyState = 'connecting';
  onopen = (): void => {};
  onmessage = (_: { data: ArrayBuffer }): void => {};
  close(): void {}
}

class FakeConnection {
  readonly channel = new FakeChannel();
  readonly localDescription = { sdp: 'of this end' };
  readonly remoteDescription = { sdp: 'of the other end' };
  onicecandidate = (_: { candidate: object }): void => {};
  onsignalingstatechange = (): void => {};
  createDataChannel = () => this.channel;
  createOffer = () => new Promise(() => {});
  close(): void {}
}

function connecting() {
  const connection = new FakeConnection();
  function RTCPeerConnection() {
    return connection;
  }
  const peer = new DataPeer({ initiator: true, wrtc: { RTCPeerConnection }, config: { iceServers: [] } });
  onTestFinished(() => peer.destroy());
  return { peer, connection };
}

afterEach(() => {
  vi.useRealTimers();
});

test('[NET-1] `_channel` of simple-peer is the data channel', () => {
  const { peer, connection } = connecting();
  expect(peer.channel).toBe(connection.channel);
});

test('[SEC-1] `_pc` of simple-peer has the descriptions of both ends', () => {
  const { peer } = connecting();
  expect(peer.descriptions).toEqual({ local: 'of this end', remote: 'of the other end' });
});

test('[NET-1] simple-peer calls `_maybeReady` when the channel opens, so no statistics are awaited', () => {
  const { peer, connection } = connecting();
  const connected = vi.fn();
  peer.on('connect', connected);
  connection.channel.readyState = 'open';
  connection.channel.onopen();
  expect(connected).toHaveBeenCalledOnce();
});

test('[SEC-1] an open channel is reported again when a description has come', () => {
  const { peer, connection } = connecting();
  const connected = vi.fn();
  peer.on('connect', connected);
  connection.onsignalingstatechange();
  expect(connected).not.toHaveBeenCalled();
  connection.channel.readyState = 'open';
  connection.onsignalingstatechange();
  expect(connected).toHaveBeenCalledOnce();
});

test('[NET-1] the stand-in for streams passes on data at once, as plain bytes', () => {
  const { peer, connection } = connecting();
  const received: unknown[] = [];
  peer.on('data', (data) => received.push(data));
  connection.channel.onmessage({ data: Uint8Array.of(1, 2, 3).buffer });
  expect(received).toStrictEqual([Uint8Array.of(1, 2, 3)]);
});

test('a destroyed peer reports its close, and leaves no timer', async () => {
  vi.useFakeTimers();
  const { peer, connection } = connecting();
  const closed = vi.fn();
  peer.on('close', closed);
  connection.onicecandidate({ candidate: {} });
  peer.destroy();
  await vi.advanceTimersByTimeAsync(10);
  expect(closed).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});
