/** Writes numbers, shares, times and names for people. Pages load it before the rest of the client. */
export { createFormat, type Format } from './format.ts'
