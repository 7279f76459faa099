/**
 * Exports the HTTP helpers that a web page's first script uses to query a node before the client library has
 * loaded.
 */
export {
  buildPostOptions,
  buildProtocolPathFromTag,
  type Fetch,
  normaliseWebAddress,
} from './http/requests.ts'
