// The development server for the tests, with a port and a cache of its own.
// The command "vite" would refuse to start while "npm run dev" runs.
import { createServer } from 'vite';

const server = await createServer({ server: { host: '127.0.0.1', port: 0 }, cacheDir: 'node_modules/.vite-tests' });
await server.listen();
server.printUrls();
