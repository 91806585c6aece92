/** Tells IP addresses from names, on any host. */
import ipaddr from 'ipaddr.js';

/** Takes an IPv6 address without brackets. `ipaddr.isValid` would take "10" or "010.1" for an address. */
export const isIpAddress = (text: string): boolean =>
  ipaddr.IPv4.isValidFourPartDecimal(text) || ipaddr.IPv6.isValid(text);
