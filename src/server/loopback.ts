/** Tells the names and addresses that only this machine can reach. */
import ipaddr from 'ipaddr.js';
import { isIpAddress } from './ip-address.ts';

/** Takes an IPv6 address with or without brackets. */
export function isLoopback(host: string): boolean {
  const bare = host.toLowerCase().replace(/^\[|\]$|%.*$/g, '');
  if (isIpAddress(bare)) return ipaddr.process(bare).range() === 'loopback';
  return bare === 'localhost' || bare.endsWith('.localhost');
}
