/** Fits the limits of the server to the file descriptors that the system gives the process ([SIG-2]). */

/** Sockets that were cut take a moment to close, so the server accepts this many more than the limits allow. */
export const closingSocketsMax = 32;

/** For the process itself: its modules and pipes. */
const ownDescriptors = 64;

/** An HTTP connection needs its socket, and the file that it is sent. */
const descriptorsPerRequest = 2;

/** The part of all descriptors that HTTP connections may take. Sockets of tabs get the rest. */
const shareOfRequests = 1 / 4;

/** The limits, lowered to the files that the process can open. If `descriptors` is undefined, they stay as they are. */
export function withinDescriptors<Bounds extends { readonly connections: number; readonly requests: number }>(
  bounds: Bounds,
  descriptors: number | undefined,
): Bounds {
  if (descriptors === undefined) return bounds;
  const available = Math.max(descriptorsPerRequest + 1, descriptors - closingSocketsMax - ownDescriptors);
  const requestsMax = Math.max(1, Math.floor((available * shareOfRequests) / descriptorsPerRequest));
  const requests = Math.min(bounds.requests, requestsMax);
  const connections = Math.min(bounds.connections, available - requests * descriptorsPerRequest);
  return { ...bounds, requests, connections };
}

/** How many files the system lets this process open; undefined if that is unknown, or unlimited. */
export function descriptorsOfProcess(): number | undefined {
  // Otherwise the report looks up the host name of each open socket, and an application may have many.
  const excludeNetwork = Boolean(Reflect.get(process.report, 'excludeNetwork'));
  Object.assign(process.report, { excludeNetwork: true });
  const report: { userLimits?: { open_files?: { soft?: unknown } } } = Object(process.report.getReport());
  Object.assign(process.report, { excludeNetwork });
  const soft = report.userLimits?.open_files?.soft;
  return typeof soft === 'number' ? soft : undefined;
}
