import { precache, tabring } from 'tabring/vite';

export default {
  base: './',
  plugins: [tabring(), precache()],
  build: {
    // The store is one chunk on purpose, so that an open page needs no further file.
    chunkSizeWarningLimit: 1000,
    rolldownOptions: {
      // The hooks say 'use client' for frameworks with server components, which means nothing here.
      checks: { moduleLevelDirective: false },
      // React seldom changes, so an update of the page need not load it again.
      output: { codeSplitting: { groups: [{ name: 'react', test: /node_modules[\\/]react(-dom)?[\\/]/ }] } },
    },
  },
  // A linked copy of Tabring would otherwise bring its own React.
  resolve: { dedupe: ['react'] },
};
