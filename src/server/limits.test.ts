import { describe, expect, it } from 'vitest';
import { limitsFromEnvironment, limitsWith } from './limits.ts';
import { originsFromEnvironment } from './origins.ts';

describe('[SIG-2] limits and origins from the environment', () => {
  it('each limit has a default', () => {
    expect(limitsFromEnvironment({})).toEqual(limitsWith({}));
    expect(limitsWith({})).toMatchObject({ frameBytes: 65_536, messagesPerSecond: 20, messageBurst: 60 });
  });

  it('each limit has a variable of its name', () => {
    expect(limitsFromEnvironment({ TABRING_PEERS_PER_ROOM: '7' }).peersPerRoom).toBe(7);
    for (const [name, value] of Object.entries(limitsWith({}))) {
      const variable = `TABRING_${name.replace(/[A-Z]/g, '_$&').toUpperCase()}`;
      expect(limitsFromEnvironment({ [variable]: String(value + 1) })).toMatchObject({ [name]: value + 1 });
    }
  });

  it.each(['0', '-1', '1.5', '1e3', 'many', '99999999'])('refuses %s peers, and names the variable', (text) => {
    expect(() => limitsFromEnvironment({ TABRING_PEERS_PER_ROOM: text })).toThrow('TABRING_PEERS_PER_ROOM');
  });

  it('reads lists of origins and hosts, and refuses wrong entries', () => {
    const rule = originsFromEnvironment({ TABRING_ORIGINS: 'https://a.example, http://b.example:8080' });
    expect(rule).toEqual({ origins: ['https://a.example', 'http://b.example:8080'], hosts: [], allowNoOrigin: false });
    const open = { origins: [], hosts: [], allowNoOrigin: true };
    expect(originsFromEnvironment({ TABRING_ALLOW_NO_ORIGIN: '1' })).toEqual(open);
    expect(originsFromEnvironment({ TABRING_HOSTS: 'a.example, B Bücher.example' }).hosts).toEqual([
      'a.example',
      'b',
      'xn--bcher-kva.example',
    ]);
    expect(() => originsFromEnvironment({ TABRING_HOSTS: 'a.example:80' })).toThrow('not a name');
    expect(() => originsFromEnvironment({ TABRING_ORIGINS: 'https://a.example/path' })).toThrow('not an origin');
  });
});
