/**
 * A page asks with this type in `Accept` whether its site's redirect ends at a server of Tabring. That header survives
 * redirects, and needs no preflight.
 */
export const probeType = 'application/x-tabring-probe';

/** Any page may read the answer. It is the same for each path, so it shows only that a server is here. */
export const probeHeaders = {
  'Content-Type': probeType,
  'Access-Control-Allow-Origin': '*',
  'Cache-Control': 'no-store',
} as const;
