import { precache, tabring } from 'tabring/vite';

export default {
  base: './',
  plugins: [tabring(), precache()],
  build: {
    // The store is one chunk on purpose, so that an open page needs no further file.
    chunkSizeWarningLimit: 1000,
    // The editor seldom changes, so an update of the page need not load it again.
    rolldownOptions: {
      output: { codeSplitting: { groups: [{ name: 'editor', test: /node_modules[\\/]@(codemirror|lezer)/ }] } },
    },
  },
};
