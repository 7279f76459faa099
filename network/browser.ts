/** Exports the transport for browsers. The transport in `index.ts` is for Node.js. */
export { createPageTransport } from './hosts/page-transport.ts'
