/**
 * Explains who can decrypt an election, in the language that the caller supplies. Web pages can load this
 * module without the rest of the client.
 */
export { type CustodyLines, custodyLines, holderText, loneRegistrarLines } from './lines.ts'
export { CUSTODY_TEXTS, type CustodyLocale, type CustodyTexts, ENGLISH_CUSTODY } from './texts.ts'
