import { precache, tabring } from 'tabring/vite';

export default {
  base: './',
  plugins: [tabring({ keep: true }), precache()],
  build: {
    // The store is one chunk on purpose, so that an open page needs no further file.
    chunkSizeWarningLimit: 1500,
    rolldownOptions: {
      // The hooks say 'use client' for frameworks with server components, which means nothing here.
      checks: { moduleLevelDirective: false },
      output: {
        codeSplitting: {
          groups: [
            // React seldom changes, so an update of the page need not load it again.
            { name: 'react', test: /node_modules[\\/]react(-dom)?[\\/]/ },
            // The elements load later. With the store in a chunk of its own, they also work if the page's script fails or waits.
            { name: 'tabring', test: /[\\/]lib[\\/]src[\\/]/, tags: ['$initial'] },
          ],
        },
      },
    },
  },
  // A linked copy of Tabring would otherwise bring its own React.
  resolve: { dedupe: ['react'] },
};
