// The development server for the tests, with a port, a cache and a keeper of its own.
// The command "vite" would refuse to start while "npm run dev" runs.
import { rmSync } from 'node:fs';
import { createServer } from 'vite';

const cacheDir = 'node_modules/.vite-tests';
rmSync(`${cacheDir}/tabring-rooms`, { recursive: true, force: true }); // the rooms of the last run
const port = Number(process.env.TEST_PAGE_PORT ?? 0);
const server = await createServer({ server: { host: '127.0.0.1', port, strictPort: true }, cacheDir });
await server.listen();
server.printUrls();
