/** The floor between two tabs: a data channel with nothing above it. */
import type { Page } from '@playwright/test';

declare global {
  var bareEnd: { readonly connection: RTCPeerConnection; readonly channel: RTCDataChannel };
}

/** Runs in a page. Returns its offer, or its answer to this one, with all candidates. */
async function describe(offer?: RTCSessionDescriptionInit): Promise<RTCSessionDescriptionInit> {
  const connection = new RTCPeerConnection({ iceServers: [{ urls: `stun:${location.host}` }] });
  globalThis.bareEnd = { connection, channel: connection.createDataChannel('', { negotiated: true, id: 0 }) };
  if (offer) await connection.setRemoteDescription(offer);
  await connection.setLocalDescription();
  await new Promise((resolve) =>
    connection.addEventListener('icecandidate', ({ candidate }) => candidate?.type !== 'host' && resolve(0)),
  );
  return JSON.parse(JSON.stringify(connection.localDescription));
}

/** Connects the pages. Returns a function that sends so many bytes, and resolves when the receiver has confirmed them. */
export async function bareChannel(sender: Page, receiver: Page, bytes: number): Promise<() => Promise<unknown>> {
  const answer = await receiver.evaluate(describe, await sender.evaluate(describe, undefined));
  await sender.evaluate((answer) => bareEnd.connection.setRemoteDescription(answer), answer);
  await receiver.evaluate(() =>
    bareEnd.channel.addEventListener('message', ({ data }) => data === 'end' && bareEnd.channel.send(data)),
  );
  await sender.waitForFunction(() => bareEnd.channel.readyState === 'open');
  return () =>
    sender.evaluate(async (bytes) => {
      for (let left = bytes; left > 0; left -= 16_384) bareEnd.channel.send(new Uint8Array(Math.min(left, 16_384)));
      bareEnd.channel.send('end');
      await new Promise((resolve) => bareEnd.channel.addEventListener('message', resolve));
    }, bytes);
}
