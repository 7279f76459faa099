/**
 * Counts rankings and grades by the method of their question, and explains the result in any language. Pages
 * load it only if an election needs it.
 */
export { blankIn, type Counted, countNumbers, type Numbers } from './counted.ts'
export { explainCount, explainNumbers, explainResult, methodText, tieRules } from './explain.ts'
export { type CountPart, type PicturePart, type TablePart, winnerLines } from './parts.ts'
export * from './result-rows.ts'
export { COUNT_TEXTS, type CountTexts, type CountWords, PLAIN_ENGLISH } from './texts.ts'
export { countView, numbersView } from './view.ts'
