import { precache } from 'tabring/vite';

export default { plugins: [precache()], build: { chunkSizeWarningLimit: 1500 } };
