/** Draws the result of one question: the verdict first, then the figures, and last the rule. */
import type { CountPart } from '../counting/parts.ts'
import type { QuestionView } from '../verdict/view-types.ts'
import { drawGrades, drawRounds, drawSeats } from './pictures.ts'
import { drawCountTable, drawVotes } from './tables.ts'
import { type Drawing, draw, drawBox, paragraphs } from './tree.ts'

/** Draws all that stands below a question's heading. */
export function drawQuestion(view: QuestionView): Drawing {
  const { question, headline, reasons, seats, table, details, rule } = view
  const verdict = headline.map((line) => draw('p', {}, draw('strong', {}, line)))
  const notes = [...(table?.notes ?? []), ...rule]

  return drawBox(
    'decision',
    verdict.length > 0 && drawBox('headline', verdict),
    paragraphs(reasons),
    seats.length > 0 && drawSeats(seats),
    table && drawVotes(question, table),
    details.map(drawPart),
    notes.length > 0 && drawBox('small-print', paragraphs(notes)),
  )
}

function drawPart(part: CountPart): Drawing {
  switch (part.kind) {
    case 'text':
      return paragraphs(part.lines)
    case 'table':
      return drawCountTable(part)
    case 'picture':
      return drawGrades(part)
    case 'rounds':
      return drawRounds(part)
  }
}
