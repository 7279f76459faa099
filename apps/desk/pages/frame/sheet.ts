/** The desk's renderer of ballot papers. */
import type { WordedAnswer, WordedBallot, WordedQuestion } from '../../../office/acts/draft/worded-ballot.ts'
import { type Html, html, userText } from '../../../office/base/format/html.ts'
import { lineHtml } from '../../../office/documents/report/custody.ts'
import { proseHtml } from '../../../office/documents/report/drawing.ts'
import { organiserHtml, pictureHtml } from '../appearance/parts.ts'
import {
  block,
  heading,
  link,
  list,
  type PageContent,
  paragraph,
  quiet,
  remark,
  section,
  strong,
  subheading,
  tagged,
} from './components.ts'

export function drawBallot({
  organiser,
  name,
  description,
  audience,
  questions = [],
  quorum,
  translations = [],
}: WordedBallot): PageContent {
  return [
    organiserHtml(organiser, organiser?.logo),
    name !== undefined && heading(userText(name)),
    description && proseHtml(description),
    audience && paragraph(lineHtml(audience)),
    questions.map(drawQuestion),
    quorum && drawSentences(quorum),
    translations.map((language) => [
      subheading(language.heading),
      list(
        language.pairs.map(
          ([original = '', text = '']) => html`${userText(original)}<br>${strong(userText(text))}`,
        ),
      ),
    ]),
  ]
}

function drawQuestion({
  number,
  text,
  rule,
  grades,
  document,
  notes,
  answers,
  decision,
}: WordedQuestion): Html {
  return section({ class: 'ballot' }, [
    subheading([number && tagged('span', number, { class: 'place' }), userText(text)]),
    remark(userText(rule)),
    // On a shared line, the name of one grade could look like several grades.
    grades.length > 0 && list(grades.map(userText), 'numbers', { class: 'quiet' }),
    document?.address && paragraph(link(document.address, [userText(document.name), ' (PDF)'])),
    notes.map(remark),
    drawAnswers(answers),
    decision.map(drawSentences),
  ])
}

function drawSentences(sentences: string): Html {
  return paragraph(tagged('bdi', lineHtml(sentences)))
}

function drawAnswers(answers: readonly WordedAnswer[]): Html {
  const items = answers.map(({ text, cost, category, statement, picture, candidates }) => {
    const named = [userText(text), cost && [' ', strong(userText(cost))]]
    const line = html`${named}${category && [' ', quiet(category)]}`
    const profile = [pictureHtml(picture), block({}, [line, statement && proseHtml(statement)])]
    return [
      (statement ?? picture) ? block({ class: 'presented' }, profile) : line,
      candidates && drawAnswers(candidates),
    ]
  })
  return list(
    items,
    answers.some(({ statement, picture, candidates }) => !candidates && (statement ?? picture))
      ? 'rows'
      : 'bullets',
  )
}
