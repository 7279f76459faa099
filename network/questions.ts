/**
 * Exports the HTTP helpers with which a page's first script asks a node, before the client library has
 * loaded.
 */
export { type Fetch, post, questionPath, webAddress } from './http/question.ts'
