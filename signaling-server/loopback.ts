/** Tells the names and addresses that only this machine can reach. */
import { isIP } from 'node:net';
import ipaddr from 'ipaddr.js';

/** Takes an IPv6 address with or without brackets. */
export function isLoopback(host: string): boolean {
  const bare = host.toLowerCase().replace(/^\[|\]$|%.*$/g, '');
  if (isIP(bare) !== 0) return ipaddr.process(bare).range() === 'loopback';
  return bare === 'localhost' || bare.endsWith('.localhost');
}
