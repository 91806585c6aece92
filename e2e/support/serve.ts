/**
 * Serves the page and signaling in a separate process, which may be in another network. Arguments: folder, host, port.
 */
import { startServer } from '../../signaling-server/server.ts';

const [dist = '', host = '', port = ''] = process.argv.slice(2);
const { url } = await startServer({ dist, host, port: Number(port) });
console.log(url);
