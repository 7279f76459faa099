/**
 * Says in any language who can decrypt an election. It needs nothing of the client, so pages can load it by
 * itself.
 */
export { type CustodyLines, custodyLines, holderText, loneRegistrarLines } from './lines.ts'
export { CUSTODY_TEXTS, type CustodyTexts, type CustodyWords, ENGLISH_CUSTODY } from './texts.ts'
