/**
 * Draws results and longer texts for the clerk's desk, reports and pages. A drawing is a tree of elements,
 * which a server writes as HTML and a page turns into DOM nodes. All three use one style sheet.
 */

export { type AccentColours, accentsOf } from './accents.ts'
export { shownOrder } from './order.ts'
export { drawOverview } from './overview.ts'
export { drawLinked, drawProse, plainProse, tidyLines } from './prose.ts'
export { drawQuestion } from './question.ts'
export { PROSE_STYLE, RESULT_STYLE } from './style.ts'
export { drawVotes } from './tables.ts'
export { type Drawing, draw, paragraphs } from './tree.ts'
