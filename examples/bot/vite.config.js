import { precache, tabring } from 'tabring/vite';

export default {
  base: './',
  plugins: [tabring({ keep: true }), precache()],
  // The store is one chunk on purpose, so that an open page needs no further file.
  build: { chunkSizeWarningLimit: 1500 },
};
