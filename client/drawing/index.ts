/**
 * Draws a result for the clerk's desk, the report and the observers' page. A drawing is a tree of elements,
 * which a server writes as HTML and a page turns into DOM nodes. All three use one style sheet.
 */
export { drawQuestion } from './question.ts'
export { RESULT_STYLE } from './style.ts'
export { drawVotes } from './tables.ts'
export { type Drawing, paragraphs } from './tree.ts'
