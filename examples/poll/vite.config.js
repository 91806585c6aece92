import { svelte } from '@sveltejs/vite-plugin-svelte';
import { precache, tabring } from 'tabring/vite';

export default {
  base: './',
  plugins: [svelte({ configFile: false }), tabring({ keep: true }), precache()],
  build: {
    // The store is one chunk on purpose, so that an open page needs no further file.
    chunkSizeWarningLimit: 1500,
    // The elements load later. With the store in a chunk of its own, they also work if the page's script fails or waits.
    rolldownOptions: {
      output: { codeSplitting: { groups: [{ name: 'tabring', test: /[\\/]lib[\\/]src[\\/]/, tags: ['$initial'] }] } },
    },
  },
};
