import { precache, tabring } from 'tabring/vite';

export default {
  base: './',
  plugins: [tabring({ keep: true }), precache()],
  build: {
    // The store is one chunk on purpose, so that an open page needs no further file.
    chunkSizeWarningLimit: 1500,
    rolldownOptions: {
      output: {
        codeSplitting: {
          groups: [
            // The editor seldom changes, so an update of the page need not load it again.
            { name: 'editor', test: /node_modules[\\/]@(codemirror|lezer)/ },
            // The elements load later. With the store in a chunk of its own, they also work if the page's script fails or waits.
            { name: 'tabring', test: /[\\/]lib[\\/]src[\\/]/, tags: ['$initial'] },
          ],
        },
      },
    },
  },
};
