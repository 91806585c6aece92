/** Tells the IP addresses that the internet cannot reach. */
import ipaddr from 'ipaddr.js';

const privateRanges = ['private', 'uniqueLocal', 'carrierGradeNat', 'linkLocal', 'loopback'];

/** Throws for a text that is no IP address. */
export const isPrivate = (address: string): boolean => privateRanges.includes(ipaddr.process(address).range());
