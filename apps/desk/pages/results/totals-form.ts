/** Draws and checks the form in which a person types the paper totals. */

import { arePositions } from '../../../../client/counting/grade-labels.ts'
import { joinSentences } from '../../../../client/format/format.ts'
import { votesText } from '../../../../client/format/votes.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { unique } from '../../../../core/base/lists.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { ALL_TEXTS } from '../../../locales/compiled/office-eager.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { type Html, type HtmlPart, html, listed, userText } from '../../../office/base/format/html.ts'
import { PAPER_DIFFERENCES_MAX, PAPER_ERRORS_MAX } from '../../../office/base/limits.ts'
import {
  ballotParts,
  countPiledBallots,
  kindOf,
  labelParts,
  pileParts,
  rowScale,
} from '../../../office/counting/paper/paper-figures.ts'
import { describeFaulty } from '../../../office/counting/paper/paper-projects.ts'
import {
  boxesOf,
  explainBudgetLines,
  faultyIn,
  hasSingleDigits,
  labelsOf,
  lineDifferences,
  linesIn,
} from '../../../office/counting/paper/typed-lines.ts'
import { type TotalsProgress, versionOfStep } from '../../model/paper/counting.ts'
import {
  numberInRow,
  personOf,
  type RankedField,
  rankedForFiles,
  rankedLeft,
  rankedOf,
  rowsLeft,
  takeOnce,
  totalsOf,
  typedSheetOf,
} from '../../model/paper/double-entry.ts'
import type { TotalsFields } from '../../store/totals.ts'
import {
  actions,
  block,
  details,
  facts,
  heading,
  largePanel,
  list,
  type PageContent,
  paragraph,
  remark,
  stack,
  strong,
  verbatim,
  withDetailBelow,
} from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { button, electionForm, field, fieldGroup, fileField, foldedFields, hidden } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { drawSavingStatus, paragraphs, submitRow } from '../frame/patterns.ts'
import { numbersTable } from '../frame/view.ts'
import { type FieldErrors, hasErrors } from '../page.ts'
import { listBelow } from '../parts.ts'
import { translateAll } from '../phrases.ts'
import { broughtHtml, paperHeading } from './totals-parts.ts'

/** Draws the form with what this person has typed so far. It omits all on which the two people agree. */
export function drawTypingForm(
  texts: Texts,
  uuid: string,
  papers: readonly TotalsProgress[],
  errors: FieldErrors,
): Html {
  const t = texts.paperTotals
  const person = personOf(papers[0]!.typed)
  const isOnce = papers.every((paper) => paper.isOnce)
  const withLines = papers.filter(({ sheet, typed }) => rankedLeft(sheet, typed).length > 0)
  const isLong = withLines.length > 0 || papers.length > 1
  const isCorrecting = !isOnce && withLines.some(({ typed }) => typed.compared)

  const form = [
    hidden('seen', versionOfStep(papers)),
    papers.map((paper) => [paperHeading(paper), sheetFields(texts, paper, errors)]),
    actions(
      button(isOnce ? t.check : t[`${person}Done`], 'type'),
      isLong && button(texts.save, 'save', 'secondary'),
    ),
    isLong && drawSavingStatus(texts),
    fileFields(texts, papers, errors),
  ]

  const notes = papers.flatMap((paper) => {
    const note = stack([drawDisagreement(texts, paper), broughtHtml(texts, paper)])
    return note.text === '' ? [] : [paperHeading(paper), note]
  })
  return stack([
    notes.length > 0 && largePanel(notes),
    isCorrecting ? heading(t[`${person}Person`]) : paragraph(isOnce ? t.onceStory : t[`${person}Story`]),
    papers.length > 1 && person === 'first' && paragraph(t.leaveEmpty),
    papers.some(({ sheet }) => sheet.isWeighted) && paragraph(t.byWeight),
    electionForm('totals', uuid, form, { autocomplete: 'off', enctype: 'multipart/form-data' }),
  ])
}

function sheetFields(
  texts: Texts,
  { sheet, typed, prefix }: TotalsProgress,
  errors: FieldErrors,
): PageContent {
  const fields = typed.drafts?.[personOf(typed)] ?? {}
  const drawRows = (question?: number): readonly Html[] =>
    rowsLeft(sheet, typed)
      .filter((row) => row.question === question)
      .map((row) => {
        const label = labelParts(sheet, row, ALL_TEXTS[texts.tag]).join()
        // Turn off autocomplete, so that the browser does not suggest what the other person typed.
        const more = {
          class: 'short',
          inputmode: rowScale(sheet, row) ? 'text' : 'numeric',
          autocomplete: 'off',
        }
        return block(
          { class: 'count' },
          field({ name: prefix + row.key, label, value: fields[row.key] ?? '', more }, errors),
        )
      })

  const groups = sheet.questions.map(({ question }, i) => {
    const lines = rankedLeft(sheet, typed)
      .filter(({ index }) => index === i)
      .map(({ key, question }) => linesField(texts, prefix + key, question, fields[key] ?? '', errors))
    const content = [...lines, ...drawRows(i)]
    return content.length > 0 && fieldGroup(strong(userText(question)), content)
  })
  return [drawRows(), groups]
}

/** Draws the field for the ballots of a ranked or graded question, below an example with its answers. */
function linesField(
  texts: Texts,
  key: string,
  question: RankedField['question'],
  value: string,
  errors: FieldErrors,
): Html {
  const t = texts.paperTotals
  const more = { autocomplete: 'off', spellcheck: 'false' }
  const lines = [
    field({ name: key, label: t.ballotLines, value, lines: 8, more }, errors),
    paragraph(t.onLines({ count: 1, lines: '1' }), { class: 'quiet', 'data-line-of': key, hidden: true }),
  ]
  const story = explainBudgetLines(question)
  if (story) return stack([paragraph(translate(story, texts.tag)), lines])

  const kind = kindOf(question) ?? 'places'
  // This example cannot be misread as a list of answers in the order of preference.
  const places = question.answers.length > 2 ? [2, 0, 1] : [0, 1]
  const start = kind === 'marks' ? [1, 0, 1] : places
  const example = question.answers.map((_, i) => start[i] ?? 0)
  const labels = labelsOf(question)
  const boxes = boxesOf(example, labels)
  const blank = translate(say.totals.rows.blank, texts.tag)

  const grades = (statedMethod(question)?.grades ?? []).map((grade, i) =>
    grade === labels[i] ? grade : `${labels[i]} = ${grade}`,
  )

  return stack([
    paragraph(t.linesStory({ kind })),
    list(question.answers.map(userText)),
    grades.length > 0 && paragraph(listed(grades)),
    facts([[verbatim(boxes), listed(ballotParts(question, example, blank))]]),
    details(t.otherLines, [
      facts([
        hasSingleDigits(question) && [verbatim(boxes.replaceAll(' ', '')), t.sameBallot],
        [verbatim(`12 x ${boxes}`), t.twelveBallots],
        [verbatim('-'), blank],
      ]),
      remark(t.asWritten),
    ]),
    lines,
  ])
}

/** Returns the name of the field for a question's ballot file. */
export function fileKey({ index }: RankedField): string {
  return `file-${index + 1}`
}

function fileFields(
  { paperTotals: t, tag }: Texts,
  papers: readonly TotalsProgress[],
  errors: FieldErrors,
): PageContent {
  const fields = papers.flatMap(({ sheet, typed, prefix, member }) =>
    rankedForFiles(sheet, typed).map((one) => {
      const label = (prefix && `${member.title}: `) + one.question.question
      return fileField(prefix + fileKey(one), label, errors)
    }),
  )
  const stories = papers.flatMap(({ sheet }) =>
    rankedOf(sheet).map(({ question }) =>
      question.budget ? translate(say.paperBudgets.layout, tag) : t.fileStory,
    ),
  )
  const content = [paragraphs(unique(stories)), fields, submitRow(t.readFile, 'save', 'secondary')]
  return fields.length > 0 && foldedFields(t.fromFile, content)
}

/** Names the numbers and ballots on which the two people disagreed. */
function drawDisagreement(texts: Texts, { sheet, typed }: TotalsProgress): PageContent {
  const t = texts.paperTotals
  const { compared } = typed
  if (compared === undefined) return undefined

  const places = rowsLeft(sheet, typed).map((row) => {
    const question = sheet.questions[row.question ?? -1]
    const label = listed(labelParts(sheet, row, ALL_TEXTS[texts.tag]))
    return question ? html`${userText(question.question)} ${label}` : label
  })
  const tables = rankedLeft(sheet, typed).map(({ key, question }) => {
    const differences = lineDifferences(question, compared.first?.[key] ?? '', compared.second?.[key] ?? '')
    const rows = differences.map(({ numbers, people }): LabelledNumbers => {
      const parts = listed(pileParts(question, numbers, ALL_TEXTS[texts.tag]))
      const label = question.budget
        ? parts
        : withDetailBelow(parts, userText(boxesOf(numbers, labelsOf(question))))
      const cells = people.map(({ count, lines }) =>
        count === 0 ? 0 : withDetailBelow(count, t.onLines({ count: lines.length, lines: lines.join(', ') })),
      )
      return [label, ...cells]
    })
    return differencesTable(texts, [userText(question.question), t.firstPerson, t.secondPerson], rows)
  })

  return [listBelow(paragraph(t.differ), places), tables.length > 0 && [paragraph(t.linesDiffer), tables]]
}

/** Returns error messages for what one person has typed, if it is unreadable or impossible. */
export function typingErrors(texts: Texts, counting: TotalsProgress, fields: TotalsFields): FieldErrors {
  const t = texts.paperTotals
  const { sheet, typed } = counting
  const errors: Record<string, string> = {}
  for (const row of rowsLeft(sheet, typed)) {
    const scale = rowScale(sheet, row)
    if (numberInRow(sheet, row, fields[row.key]) !== undefined) continue
    const label = [
      sheet.questions[row.question ?? -1]?.question,
      ...labelParts(sheet, row, ALL_TEXTS[texts.tag]),
    ]
      .join(' ')
      .trim()
    errors[row.key] = `${label}: ${scale ? t.noVotes({ step: votesText(1, scale) }) : t.noNumber}`
  }

  for (const { key, question } of rankedLeft(sheet, typed)) {
    const unread = linesIn(question, fields[key] ?? '').filter(({ pile, faulty }) => !pile && !faulty)
    if (unread.length === 0) continue

    const count = question.answers.length
    const labels = labelsOf(question)
    const boxes = arePositions(labels)
      ? t.lineNeeds({ count })
      : t.lineNeedsGrades({ count, grades: labels.join(' ') })
    const { budget } = question
    const needs = budget
      ? translate(say.paperBudgets.lineNeeds({ count: budget.rule.costs.length }), texts.tag)
      : boxes
    errors[key] = [...unread.slice(0, PAPER_ERRORS_MAX).map(t.unreadLine), needs].join(' ')
  }

  return hasErrors(errors) ? errors : findImpossible(texts, counting, fields)
}

function findImpossible(
  texts: Texts,
  { findFaults, sheet, typed }: TotalsProgress,
  fields: TotalsFields,
): FieldErrors {
  const t = texts.paperTotals
  const totals = totalsOf(typedSheetOf(sheet), takeOnce(sheet, typed, fields))!
  const keyOf = (question?: number): string =>
    (
      rankedLeft(sheet, typed).find(({ index }) => index === question) ??
      rowsLeft(sheet, typed).find((row) => row.question === question)
    )?.key ?? ''

  for (const { key, index, question } of rankedOf(sheet)) {
    const { numbers, invalid } = totals.details!
    const sums = {
      entered: countPiledBallots(numbers[index]!),
      invalid: Number(invalid[index]),
      ballots: totals.ballots,
    }
    // The clerk must look at these ballots, because a typing error can break a rule, too.
    const faulty = faultyIn(question, fields[key])
    const count = typed.files?.[key]?.spoiled ?? sumOf(faulty, ({ count }) => count)
    const isBalanced = sums.entered + sums.invalid === sums.ballots
    if (isBalanced && count <= sums.invalid) continue
    const faults = translateAll(texts, describeFaulty(faulty, PAPER_ERRORS_MAX))
    const spoiled = count > 0 && (faults.join(' ') || t.spoiled({ count }))
    return { [keyOf(index)]: joinSentences([spoiled, !isBalanced && t.otherSum(sums)]) }
  }

  return Object.fromEntries(
    findFaults(totals).map(({ field: path, message }) => [
      keyOf(path && Number(path[1])),
      translate(message, texts.tag),
    ]),
  )
}

/** A row's label and its numbers. */
export type LabelledNumbers = readonly [label: HtmlPart, ...numbers: readonly HtmlPart[]]

/** Draws the first differences as a table, and says how many more there are. */
export function differencesTable(
  texts: Texts,
  columns: LabelledNumbers,
  rows: readonly LabelledNumbers[],
): Html {
  const count = rows.length - PAPER_DIFFERENCES_MAX
  return stack([
    numbersTable([columns, ...rows.slice(0, PAPER_DIFFERENCES_MAX)]),
    count > 0 && drawMessage(texts, say.totals.moreDifferences({ count })),
  ])
}
