/**
 * Exports the HTTP helpers that a web page's first script uses to query a node before the client library has
 * loaded.
 */
export { buildPostOptions, type Fetch, normaliseWebAddress } from './http/requests.ts'
export { buildProtocolPathFromTag } from './protocol-path.ts'
