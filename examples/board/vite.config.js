import { tabring } from 'tabring/vite';

// `dedupe`: a linked package, as Tabring is here, would otherwise bring its own React.
export default { base: './', plugins: [tabring()], resolve: { dedupe: ['react'] } };
