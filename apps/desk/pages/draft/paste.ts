/**
 * Adds the answers that the clerk has pasted, one on each line. Spreadsheets separate columns with tabs. The
 * desk does not guess what a second column means, and never splits a line at a comma.
 */

import { sumOf } from '../../../../core/base/collections.ts'
import { MAX_ANSWERS } from '../../../../core/ledger/limits.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { listAmounts } from '../../../office/importing/tables/amounts.ts'
import { readDelimited } from '../../../office/importing/tables/delimited.ts'
import { valueIn } from '../../model/failures.ts'
import { type SubmittedForm, withFields } from '../forms.ts'
import { details } from '../frame/components.ts'
import { translate } from '../frame/message.ts'
import { submitRow, toOptions } from '../frame/patterns.ts'
import type { FieldErrors } from '../page.ts'
import { readerAt, writerAt } from './numbered.ts'
import { isRowUsed, numbersIn } from './order.ts'

/** What a second column can mean: the rest of the answer, or another field of the answer. */
export type SecondColumn = 'answer' | 'statement' | 'cost'
type PastedAnswer = Readonly<Partial<Record<SecondColumn, string>>>
type Messages = Texts['editor']['paste']

/** The line breaks of word processors. */
const SOFT_BREAKS = /[\v\f\u0085\u2028\u2029]/g

/** A form with the fields that the desk has filled in, and the mistakes that kept it from filling others. */
export interface AmendedForm {
  readonly form: SubmittedForm
  readonly errors: FieldErrors
}

/** Draws the folded box for the answers of a question (`1`) or a party list (`1-2`). A refused text stays in it. */
export function drawPasteFields(
  { editor: { paste: t } }: Texts,
  number: number | string,
  meanings: readonly SecondColumn[],
  { form, errors }: { readonly form?: SubmittedForm; readonly errors: FieldErrors },
  isOpen = false,
): Html {
  const draw = writerAt(number, errors)
  const name = draw.nameOf('paste')
  const value = form?.exact(name) ?? ''
  const content = [
    draw.input('paste', t.label, value, { hint: t.hint, lines: 6 }),
    draw.select(
      'second',
      t.second,
      toOptions(['none', ...meanings], t.meanings),
      form?.text(draw.nameOf('second')),
    ),
    submitRow(t.add, name, 'secondary'),
  ]
  return details(t.title, content, isOpen || value !== '')
}

/** Moves the pasted answers into the fields after each question's last answer. */
export function addPastedAnswers(form: SubmittedForm, { tag, editor: { paste: t } }: Texts): AmendedForm {
  const fields: Record<string, string> = {}
  const errors: Record<string, string> = {}
  for (const box of form.names.filter((name) => /^paste(-\d+)+$/.test(name))) {
    if (form.text(box) === '') continue

    const { text, nameOf, row } = readerAt(form, box.replace('paste-', ''))
    const last = numbersIn(form, nameOf('answer')).findLast((number) => isRowUsed(row(number))) ?? 0
    const second = text('second')
    const answers = splitAnswers(form.exact(box), second, t)
    if (typeof answers === 'string') errors[box] = answers
    else if (second === 'cost' && text('decides') !== 'budget') errors[box] = t.noBudget
    else if (last + answers.length > MAX_ANSWERS)
      errors[box] = translate(say.draft['answers-many']({ max: MAX_ANSWERS }), tag)
    else {
      fields[box] = ''
      // The new costs may come from another spreadsheet than those about which the desk has asked.
      if (second === 'cost') fields[nameOf('amounts')] = ''
      for (const [k, answer] of answers.entries())
        for (const [key, value] of Object.entries(answer)) fields[row(last + k + 1).nameOf(key)] = value
    }
  }
  return { form: withFields(form, fields), errors }
}

/** Returns the answers of a pasted text, or the reason why it is unclear. */
function splitAnswers(text: string, second: string, t: Messages): readonly PastedAnswer[] | string {
  const rows = splitRows(text)
  if (rows === undefined) return t.quotes

  const answers: PastedAnswer[] = []
  for (const { number: line, cells } of rows) {
    const [answer = '', extra, ...more] = second === 'answer' ? [cells.filter(Boolean).join(' ')] : cells
    if (answer.includes('\n') || cells.some((cell) => cell.includes('\t'))) return t.quotes
    const isBroken = (second === 'statement' ? answer : cells.join()).search(SOFT_BREAKS) >= 0
    if (answer === '' || more.length > 0 || isBroken) return t.columns({ line })
    if (extra !== undefined && second !== 'statement' && second !== 'cost') return t.unclear({ line })
    answers.push(extra === undefined ? { answer } : { answer, [second]: extra.replace(SOFT_BREAKS, '\n') })
  }
  const total = findTotal(answers)
  return total === undefined ? answers : t.total({ line: rows[total]!.number })
}

/** Returns the index of the last or first answer, if its cost is the sum of two or more others. */
function findTotal(answers: readonly PastedAnswer[]): number | undefined {
  const readings = answers.map(({ cost = '' }) => listAmounts(cost))
  // A cost such as 12.500 has a larger and a smaller reading.
  for (const reading of [0, -1]) {
    const cents = readings.map((amounts) => Math.round(Number(amounts.at(reading) ?? 0) * 100))
    const half = sumOf(cents) / 2
    const index = [cents.length - 1, 0].find((at) => cents[at] === half)
    if (index !== undefined && cents.filter(Boolean).length > 2) return index
  }
  return undefined
}

/** Splits a text into lines and cells; undefined if its quotation marks leave that in doubt. */
function splitRows(pasted: string): readonly { number: number; cells: readonly string[] }[] | undefined {
  // Word processors copy the bullets of a list. In a table, their line breaks stay inside a cell.
  const plain = pasted.replace(/(?<=^|[\v\f\u0085])[•\uf0b7]\t/gm, '')
  const isTable = plain.split('\n').some((line) => line.trim().includes('\t'))
  const text = isTable ? plain : plain.replace(SOFT_BREAKS, '\n')

  if (text.includes('\t')) return valueIn(readDelimited(text, '\t'))

  const lines = text.split('\n').map((line) => line.trim())
  // Spreadsheets put a cell of several lines in quotation marks. All other marks belong to the answer.
  if (lines.some((line) => line.startsWith('"') && line.split('"').length % 2 === 0)) return undefined
  return lines.flatMap((line, i) => (line === '' ? [] : [{ number: i + 1, cells: [line] }]))
}
