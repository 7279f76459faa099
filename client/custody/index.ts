/**
 * Says in any language who can decrypt an election. Pages can load this module without the rest of the
 * client.
 */
export { type CustodyLines, custodyLines, holderText, loneRegistrarLines } from './lines.ts'
export { CUSTODY_TEXTS, type CustodyTexts, type CustodyWords, ENGLISH_CUSTODY } from './texts.ts'
