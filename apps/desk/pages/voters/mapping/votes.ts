/** The questions whether voters have different numbers of votes, and how these numbers are written. */

import { indexesWhere } from '../../../../../core/base/lists.ts'
import type { Texts } from '../../../../locales/compiled/desk.ts'
import { userText } from '../../../../office/base/format/html.ts'
import { columnLetter } from '../../../../office/importing/tables/table.ts'
import type { VoterListLayout } from '../../../../office/importing/voters/layout.ts'
import type { SubmittedForm } from '../../forms.ts'
import { block, type PageContent } from '../../frame/components.ts'
import { choices, selectField } from '../../frame/fields.ts'
import { submitRow, toOptions } from '../../frame/patterns.ts'
import type { FieldErrors } from '../../page.ts'
import { shortenCell } from './columns.ts'

/** Number of cells that stand for a column. */
const SAMPLES = 3

const DATE = /^\d{4}([-./])\d\d?\1\d\d?$|^\d\d?([-./])\d\d?\2\d{2,4}$/

/** Whether the desk proposes a column of votes, or a column without a meaning has numbers other than dates. */
export function mayHaveVotes({ headings, rows, roles, columns, doubts }: VoterListLayout): boolean {
  if (columns.weight !== undefined || doubts.some(({ option }) => option === 'weightColumn')) return true

  const used = Object.values(roles).flat()
  const isNumber = (cell = ''): boolean => /^\P{L}{0,3}\p{N}/u.test(cell) && !DATE.test(cell)
  return headings.some(
    (_, column) => !used.includes(column) && rows.some(({ cells }) => isNumber(cells[column])),
  )
}

/** Draws the question without an answer, because a fee or an age looks just like a number of votes. */
export function drawVotesFields(
  texts: Texts,
  { headings, rows, columns }: VoterListLayout,
  errors: FieldErrors,
  form?: SubmittedForm,
): PageContent {
  const t = texts.columns.votes
  const options = headings.map((heading, column) => {
    const cells = rows
      .slice(0, SAMPLES)
      .map((row) => row.cells[column])
      .filter(Boolean)
    const name = `${columnLetter(column)} ${shortenCell(heading)}`.trim()
    return { value: `${column}`, text: `${name}: ${shortenCell(cells.join(' · '))}` }
  })
  const answers = toOptions(['no', 'yes'], t)
  const chosen = form?.text('weight') ?? `${columns.weight ?? ''}`

  return [
    block({ class: 'option' }, [
      choices(
        {
          name: 'weighted',
          legend: t.question,
          hint: t.hint,
          value: form?.text('weighted') ?? '',
          options: answers,
        },
        errors,
      ),
      block(
        { class: 'if-ticked' },
        selectField(
          { name: 'weight', label: t.column, chosen, options: [{ value: '', text: t.noColumn }, ...options] },
          errors,
        ),
      ),
    ]),
    submitRow(texts.continue, 'votes'),
  ]
}

/** Returns the column with the numbers of votes, or no column. */
export function takeVotes(
  { columns: t }: Texts,
  form: SubmittedForm,
  { headings }: VoterListLayout,
): { readonly weight: readonly number[] } | { readonly errors: FieldErrors } {
  if (form.text('weighted') === 'no') return { weight: [] }
  if (form.text('weighted') !== 'yes') return { errors: { weighted: t.choose } }

  const weight = indexesWhere(headings, (_, column) => `${column}` === form.text('weight'))
  return weight.length > 0 ? { weight } : { errors: { weight: t.votes.noColumn } }
}

/** Asks for the decimal sign by an example from the list, such as 1.250. */
export function drawDecimalFields(
  texts: Texts,
  { rows, columns }: VoterListLayout,
  errors: FieldErrors,
): PageContent {
  const t = texts.columns.votes
  const cells = rows.map((row) => (row.cells[columns.weight!] ?? '').normalize('NFKC'))
  const number = cells.find((cell) => /[.,]/.test(cell)) ?? cells[0]!
  const sign = number.includes(',') ? ',' : '.'
  const otherSign = sign === ',' ? '.' : ','
  const options = [
    { value: sign, text: t.decimals },
    { value: otherSign, text: t.thousands, hint: userText(number.replace(sign, '')) },
  ]

  return [
    choices({ name: 'decimalSign', legend: t.sign({ number }), options }, errors),
    submitRow(texts.continue, 'decimals'),
  ]
}
