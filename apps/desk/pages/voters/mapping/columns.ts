/** The form in which a clerk says what each column of a list means, and which lines are no voters. */

import { isDeepStrictEqual } from 'node:util'
import { setOf } from '../../../../../core/base/collections.ts'
import {
  collect,
  includesAll,
  includesAny,
  indexesWhere,
  intersect,
  unique,
  without,
} from '../../../../../core/base/lists.ts'
import type { Texts } from '../../../../locales/compiled/desk.ts'
import { type Html, html, listed, userText } from '../../../../office/base/format/html.ts'
import { type RoleColumns, takeEndRows } from '../../../../office/importing/tables/mapping.ts'
import { wholeNumberIn } from '../../../../office/importing/tables/numbers.ts'
import { columnLetter } from '../../../../office/importing/tables/table.ts'
import { ADDRESS_PARTS } from '../../../../office/importing/voters/addresses/address-roles.ts'
import type { VoterListLayout } from '../../../../office/importing/voters/layout.ts'
import type { VoterRole } from '../../../../office/importing/voters/mapping.ts'
import { columnsText, rowText } from '../../../../office/importing/voters/proposal/mapping-warning.ts'
import type { VoterOptions } from '../../../../office/importing/voters/voter-list.ts'
import { CELL_LENGTH_MAX, HEADING_ROWS_MAX, TABLE_ROWS_MAX } from '../../../limits.ts'
import { fileOptionsOf, withRoles, withRows } from '../../../model/voters/mapping.ts'
import type { SubmittedForm } from '../../forms.ts'
import {
  actions,
  attributesOf,
  facts,
  type LabelledValue,
  type PageContent,
  panelOf,
  quiet,
  remark,
  section,
  stack,
} from '../../frame/components.ts'
import { button, errorAt, field, select, selectField } from '../../frame/fields.ts'
import type { FieldErrors } from '../../page.ts'
import { drawLineFields, formatWarnings, isHeadingOpen, linesToConfirm, takeLines } from './warnings.ts'

/** Cuts a long cell off. */
export function shortenCell(text: string): string {
  const letters = [...text]
  return letters.length > CELL_LENGTH_MAX ? `${letters.slice(0, CELL_LENGTH_MAX).join('')}…` : text
}

/** Returns the meanings of each column: those of the submitted form, or else those of the layout. */
function listMeanings(
  { headings, roles }: VoterListLayout,
  form?: SubmittedForm,
): readonly (readonly string[])[] {
  return headings.map((_, column) =>
    form === undefined
      ? meaningsOf(roles, column)
      : form.names
          .filter((name) => name.startsWith(`column-${column}-`))
          .map(form.text)
          .filter(Boolean),
  )
}

/** Says in a line for each column how the desk reads it. `wards` are headings that decide the papers. */
export function drawMeanings(texts: Texts, layout: VoterListLayout, wards: readonly string[]): Html {
  const names = new Map(meaningOptions(texts).map(({ value, text }) => [value, text]))
  const rows = listMeanings(layout).map((values, column): LabelledValue => {
    const meanings = values.map((value) => names.get(value)!)
    if (values.length === 0 && wards.includes(layout.headings[column]!)) meanings.push(names.get('papers')!)
    if (column === layout.columns.weight) meanings.push(texts.voters.votes)
    const heading = shortenCell(layout.headings[column]!) || columnLetter(column)
    return [userText(heading), meanings.length > 0 ? listed(meanings) : quiet(texts.columns.noMeaning)]
  })
  return facts(rows)
}

function findSkippedLines(form: SubmittedForm): readonly number[] {
  return collect(form.names, (name) => /^skip-(\d+)$/.exec(name)?.slice(1).map(Number))
}

/** Draws the fields. The table also has the `named` lines. `form` has answers that are not saved yet. */
export function drawColumnFields(
  texts: Texts,
  layout: VoterListLayout,
  named: readonly number[],
  errors: FieldErrors,
  form?: SubmittedForm,
): PageContent {
  const t = texts.columns
  const { sheet, heading, rows, leftOut, mapping } = layout
  const groups = [
    ...[takeEndRows(rows), leftOut].map((part) => part.map(({ number }) => number)),
    linesToConfirm(layout),
    named,
  ]
  const shown = new Set(groups.flatMap((lines) => lines.slice(0, TABLE_ROWS_MAX)))
  const skipped = form ? findSkippedLines(form) : (mapping.skippedRows ?? [])
  const candidates = sheet.rows.filter((row, i) => i < HEADING_ROWS_MAX || row === heading)
  const isOpen = isHeadingOpen(layout)

  return [
    panelOf(formatWarnings(texts, layout)),
    selectField(
      {
        name: 'headingRow',
        label: t.headingRow,
        chosen: form?.text('headingRow') ?? (isOpen ? '' : `${heading?.number ?? 0}`),
        options: [
          ...(isOpen ? [{ value: '', text: t.chooseHeading }] : []),
          { value: '0', text: t.noHeading },
          ...candidates.map((row) => ({
            value: `${row.number}`,
            text: `${texts.voters.line({ number: row.number })} ${shortenCell(rowText(row))}`,
          })),
        ],
      },
      errors,
    ),
    remark(t.headingHint),
    errorAt('columns', errors),
    section(
      { class: 'columns', id: 'columns', tabindex: 0, 'aria-label': texts.voters.title },
      html`<table><thead>${drawHead(texts, layout, form)}</thead>
<tbody>${drawRows(texts, layout, shown, new Set(skipped))}</tbody></table>`,
    ),
    rows.length + leftOut.length > shown.size &&
      field(
        {
          name: 'lines',
          label: t.otherLines,
          hint: t.otherLinesHint,
          value: form?.text('lines') ?? without(skipped, shown).join(', '),
        },
        errors,
      ),
    drawLineFields(texts, layout, errors, form),
    actions(button(texts.continue, 'columns'), button(t.addMeaning, 'add-meaning', 'plain')),
  ]
}

function drawHead(texts: Texts, layout: VoterListLayout, form?: SubmittedForm): Html {
  const t = texts.columns
  const options = meaningOptions(texts)
  const cells = listMeanings(layout, form).map((values, column) => {
    const name = `${columnLetter(column)} ${shortenCell(layout.headings[column]!)}`.trim()
    const hasEmptyList = values.length === 0 || form?.does === 'add-meaning'
    const lists = (hasEmptyList ? [...values, ''] : values).map((chosen, i) => {
      const id = `column-${column}-${i}`
      return select(
        { id, name: id, chosen, options },
        { 'aria-label': (i === 0 ? t.meaning : t.furtherMeaning)({ name }) },
      )
    })
    return html`<td>${lists}</td>`
  })

  const titles = layout.headings.map(
    (heading, column) =>
      html`<th scope="col">${quiet(columnLetter(column))} ${userText(shortenCell(heading))}</th>`,
  )
  return html`<tr><td></td>${cells}</tr>
<tr><th scope="col">${t.leaveOut}</th>${titles}</tr>`
}

function drawRows(
  { columns: t }: Texts,
  { sheet, heading, headings, doubts }: VoterListLayout,
  shown: ReadonlySet<number>,
  skipped: ReadonlySet<number>,
): Html {
  const rows = without(sheet.rows, [heading])
  const drawWideCell = (text: string): Html => html`<td colspan="${headings.length}">${userText(text)}</td>`

  return stack(
    rows.map((row, i) => {
      const { number, cells } = row
      if (!shown.has(number))
        return shown.has(rows[i - 1]?.number ?? 0) && html`<tr><td>…</td>${drawWideCell('')}</tr>`
      const isTitle = number < (heading?.number ?? 0)
      const box = attributesOf({
        name: `skip-${number}`,
        value: 'yes',
        checked: isTitle || skipped.has(number),
        disabled: isTitle,
      })
      const content = isTitle
        ? drawWideCell(shortenCell(rowText(row)))
        : headings.map((_, column) => html`<td>${userText(shortenCell(cells[column] ?? ''))}</td>`)
      if (doubts.some(({ lines }) => lines?.includes(number)))
        return html`<tr><th scope="row">${t.doubtful.question({ line: number })}</th>${content}</tr>`
      return html`<tr><th scope="row"><label><input type="checkbox"${box}>
<span class="heard">${t.leaveOut}</span> ${number}</label></th>${content}</tr>`
    }),
  )
}

/** The options that a form states, and whether the clerk has seen the table that they give. */
type Answer = { readonly options: VoterOptions; readonly isSeen: boolean } | { readonly errors: FieldErrors }

/** Reads the submitted fields. `weight` has the column that stays proposed for the votes, if any. */
export function takeColumns(
  texts: Texts,
  form: SubmittedForm,
  layout: VoterListLayout,
  before: VoterOptions,
  weight: readonly number[],
): Answer {
  const t = texts.columns
  const headingRow = Number.parseInt(form.text('headingRow'), 10)
  const lines = setOf(layout.sheet.rows, ({ number }) => number)
  if (headingRow !== 0 && !lines.has(headingRow))
    return { errors: { headingRow: t.sentence({ text: t.chooseHeading }) } }

  const words = form
    .text('lines')
    .split(/[\s,;،、，]+/)
    .filter(Boolean)
  const typed = words.map((word) => Number(wholeNumberIn(word)))
  const isBelowHeading = (line: number): boolean => lines.has(line) && line > headingRow
  const wrong = words.find((_, i) => !isBelowHeading(typed[i]!))
  if (wrong !== undefined) return { errors: { lines: t.noLine({ line: wrong }) } }

  const skipped = new Set([...findSkippedLines(form), ...typed].filter(isBelowHeading))
  // The number of the selecting column also fits another line of headings.
  const { selection } = layout
  const selected = selection && { only: { ...selection.only, column: selection.column + 1 } }
  const withSkipped = withRows(
    { ...fileOptionsOf(before), ...selected, headingRow, keepRows: before.keepRows ?? [] },
    layout,
    skipped,
  )
  const { options: answered, errors } = takeLines(texts, form, layout, withSkipped)
  // A line that is no voter may be the new heading.
  const options = { ...answered, skipRows: (answered.skipRows ?? []).filter(isBelowHeading) }

  const meanings = listMeanings(layout, form)
  const isSameHeading = headingRow === layout.mapping.headingRow
  // Other headings give a better proposal, but it must not replace the clerk's own choices.
  if (!isSameHeading && !before.mapping && isDeepStrictEqual(meanings, listMeanings(layout)))
    return { options, isSeen: false }

  const roles = assignRoles(meanings, layout.roles)
  if (roles.name === undefined) return { errors: { columns: t.noName } }
  const clash = describeClash(texts, meanings, layout)
  if (clash !== undefined) return { errors: { ...errors, columns: clash } }
  if (errors !== undefined && isSameHeading) return { errors }

  return {
    options: withRoles(options, { ...roles, weight }),
    isSeen: isSameHeading && includesAll(layout.mapping.skippedRows ?? [], typed),
  }
}

type Label = keyof Texts['columns']['meanings']

interface Meaning {
  readonly value: string
  readonly role: VoterRole
  readonly label: Label
}

const NAME_PARTS = ['given', 'middle', 'name', 'family', 'suffix'] as const
const LINES = ['line', 'line2', 'line3'] as const

function toMeanings(role: VoterRole, labels: readonly Label[], prefix = ''): readonly Meaning[] {
  return labels.map((label) => ({ value: prefix + label, role, label }))
}

/** The meanings of one role stand in the order in which their columns are joined. */
const MEANINGS: readonly Meaning[] = [
  ...toMeanings('name', NAME_PARTS),
  ...(['id', 'email', 'papers'] as const).flatMap((role) => toMeanings(role, [role])),
  ...(['', 'mailing-'] as const).flatMap((prefix) =>
    ADDRESS_PARTS.flatMap((part) => toMeanings(`${prefix}${part}`, part === 'line' ? LINES : [part], prefix)),
  ),
]

/** Returns the options of the drop-down list above a column. */
function meaningOptions({ columns: t }: Texts): readonly { value: string; text: string }[] {
  const options = MEANINGS.map(({ value, label }) => {
    const part = t.meanings[label]
    return { value, text: value === label ? part : t.mailing({ part }) }
  })
  return [{ value: '', text: t.noMeaning }, ...options]
}

/** The parts of a name that has one column, two columns, or more. */
const NAMES = [['name'], ['given', 'family'], ['given', 'middle', 'family', 'suffix']] as const

/** Returns the meanings of one column. The number of votes is none, because another screen asks for it. */
export function meaningsOf(roles: RoleColumns<VoterRole>, column: number): readonly string[] {
  return unique(MEANINGS.map(({ role }) => role)).flatMap((role) => {
    const columns = roles[role] ?? []
    if (!columns.includes(column)) return []
    const values =
      role === 'name'
        ? (NAMES[columns.length - 1] ?? NAMES[2])
        : MEANINGS.filter((meaning) => meaning.role === role).map(({ value }) => value)
    return [values[columns.indexOf(column)] ?? values.at(-1)!]
  })
}

/** Returns the roles for each column's meanings. Columns with one meaning keep the order that they had `before`. */
export function assignRoles(
  meanings: readonly (readonly string[])[],
  before: RoleColumns<VoterRole>,
): RoleColumns<VoterRole> {
  const roles: Partial<Record<VoterRole, readonly number[]>> = {}
  for (const { value, role } of MEANINGS) {
    const chosen = indexesWhere(meanings, (values) => values.includes(value))
    const earlier = intersect(before[role] ?? [], chosen)
    if (chosen.length > 0)
      roles[role] = unique([...(roles[role] ?? []), ...(earlier.length === chosen.length ? earlier : chosen)])
  }
  return roles
}

/** The meanings that lists often spread over several columns. */
const REPEATABLE: readonly Label[] = [
  'middle',
  'suffix',
  'papers',
  'line3',
  'street',
  'number',
  'apartment',
  'extra',
]

/** Names the columns whose meanings exclude each other. Columns that the layout has joined may stay so. */
function describeClash(
  texts: Texts,
  meanings: readonly (readonly string[])[],
  layout: VoterListLayout,
): string | undefined {
  const t = texts.columns
  const before = listMeanings(layout)
  const findColumns = (...values: string[]): number[] =>
    indexesWhere(meanings, (own) => includesAny(values, own))
  const describe = (columns: readonly number[]): string =>
    columnsText(columns, layout.headings.map(shortenCell))

  for (const { value } of MEANINGS.filter(({ label }) => !REPEATABLE.includes(label))) {
    const chosen = findColumns(value)
    if (chosen.length < 2 || chosen.every((column) => before[column]!.includes(value))) continue
    const meaning = meaningOptions(texts).find((option) => option.value === value)!.text
    return t.onlyOne({ meaning, columns: describe(chosen) })
  }

  const named = findColumns('name', 'given', 'middle', 'family')
  if (findColumns('name').length === 0 || named.length === 1) return undefined
  return t.wholeOrParts({ meaning: t.meanings.name, columns: describe(named) })
}
