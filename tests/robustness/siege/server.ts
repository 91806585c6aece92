/** The besieged signaling server, in its own process. It reports its address, and how much memory it uses. */
import { startServer } from '../../../signaling-server/server.ts';

// All clients are on this machine, so a header names the address for which each of them counts.
const server = await startServer({ proxies: ['127.0.0.0/8'] });
process.on('message', () => process.send?.({ kind: 'memory', ...process.memoryUsage() }));
process.on('disconnect', () => process.exit(0));
process.send?.({ kind: 'ready', url: server.url, connections: server.connections });
