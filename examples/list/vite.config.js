import { tabring } from 'tabring/vite';

export default { plugins: [tabring()] };
