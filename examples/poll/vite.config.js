import { svelte } from '@sveltejs/vite-plugin-svelte';
import { precache, tabring } from 'tabring/vite';

export default {
  base: './',
  plugins: [svelte({ configFile: false }), tabring(), precache()],
  // The store is one chunk on purpose, so that an open page needs no further file.
  build: { chunkSizeWarningLimit: 1000 },
};
