/** The terminal's renderer of ballot papers. Each text stands on one line, so that none can pose as another. */
import { accentsOf } from '../../../client/drawing/accents.ts'
import { indent, oneLine } from '../base/format/text.ts'
import { documentLine, profileLines } from '../importing/drafts/appearance/text.ts'
import type { WordedAnswer, WordedBallot, WordedQuestion } from './draft/worded-ballot.ts'

/** The blocks of Unicode whose characters are written from right to left. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefe\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u
const REORDERED =
  'Some characters are written from right to left, so voters may see the words in another order than ' +
  "this terminal. Read the texts on the observers' page or at the desk."

export function sheetLines(ballots: readonly WordedBallot[]): readonly string[] {
  const lines = ballots
    .flatMap(({ name, organiser, description, audience, questions = [], quorum, translations = [] }) => [
      ...filledLines(name, ...organiserLines(organiser), description, audience),
      ...questions.flatMap(questionLines),
      ...filledLines(quorum),
      ...translations.flatMap(({ heading, pairs }) => [
        oneLine(heading),
        ...pairs.flatMap(([original = '', text = '']) => [
          `   - ${oneLine(original)}`,
          `     = ${oneLine(text)}`,
        ]),
      ]),
      '',
    ])
    .slice(0, -1)
  return lines.some((line) => RIGHT_TO_LEFT.test(line)) ? [...lines, REORDERED] : lines
}

function filledLines(...texts: readonly (string | undefined)[]): readonly string[] {
  return texts.flatMap((text) => (text ? oneLine(text) : []))
}

function organiserLines(organiser: WordedBallot['organiser']): readonly string[] {
  if (organiser === undefined) return []
  const { name, colour, logo } = organiser
  const marks = [colour && `colour ${colour}`, logo && 'with a logo'].filter(Boolean).join(', ')
  const legible = colour && accentsOf(colour).light
  return [
    `Organiser${marks && ` (${marks})`}: ${name}`,
    legible === colour ? '' : `The colour is too light for text, so pages use ${legible}.`,
  ]
}

function questionLines(
  { number, text, rule, grades, document, notes, answers, decision }: WordedQuestion,
  index: number,
): readonly string[] {
  return [
    oneLine(`${number ? `${index + 1}. ` : ''}${text} (${rule})`),
    ...answers.flatMap(linesOfAnswer),
    ...[
      ...grades.map((grade, i) => `grade ${i + 1} of ${grades.length}: ${grade}`),
      ...decision,
      ...notes,
      ...(document ? [documentLine(document.name, document.bytes)] : []),
    ].map((line) => `   ${oneLine(line)}`),
  ]
}

/** The cost comes first, so that no name can pose as it. */
function linesOfAnswer({
  text,
  cost,
  category,
  candidates = [],
  ...profile
}: WordedAnswer): readonly string[] {
  return [
    `   - ${oneLine(cost ? `${cost}: ${text}` : text)}`,
    ...(category ? [`       ${oneLine(category)}`] : []),
    ...profileLines(profile),
    ...candidates.flatMap(linesOfAnswer).map(indent),
  ]
}
