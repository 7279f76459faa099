/** Exports what a page's first script needs to ask a node before the client is loaded. */
export { type Fetch, post, questionPath, webAddress } from './http/question.ts'
