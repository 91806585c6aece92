import { precache, tabring } from 'tabring/vite';

export default {
  base: './',
  plugins: [tabring(), precache()],
  build: {
    // The store is one chunk on purpose, so that an open page needs no further file.
    chunkSizeWarningLimit: 1000,
    // The hooks say 'use client' for frameworks with server components, which means nothing here.
    rolldownOptions: { checks: { moduleLevelDirective: false } },
  },
  // A linked copy of Tabring would otherwise bring its own React.
  resolve: { dedupe: ['react'] },
};
