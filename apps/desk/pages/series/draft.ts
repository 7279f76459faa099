/**
 * The draft of several ballot papers. The form keeps one list of questions. Each question has a paper of its
 * own, unless the clerk puts it on the paper before.
 */

import { setOf } from '../../../../core/base/collections.ts'
import { compact, unique } from '../../../../core/base/lists.ts'
import { CHOOSERS } from '../../../../core/election/rules/choice.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { html, typed, userText } from '../../../office/base/format/html.ts'
import { FEW_VALUES_MAX } from '../../../office/base/limits.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import { valueKey } from '../../../office/importing/voters/values.ts'
import type { WardColumn } from '../../model/voters/wards.ts'
import { beginsPaper, type DraftContent, linesOf, NEW_HEAD, type PaperHead } from '../../store/draft.ts'
import { type FieldReader, type FieldWriter, writerAt } from '../draft/numbered.ts'
import { attributesOf, block, details, type PageContent, quiet } from '../frame/components.ts'
import { fieldset, hidden } from '../frame/fields.ts'
import type { FieldErrors } from '../page.ts'

export interface PaperFieldsView {
  readonly draft: DraftContent
  readonly errors: FieldErrors
  /** The columns of the imported list. Without any, the clerk types a column and its values. */
  readonly wards?: readonly WardColumn[] | undefined
}

/** Draws the fields that name the paper of question `number` and its voters, if there are several papers. */
export function paperFields(texts: Texts, view: PaperFieldsView, number: number): PageContent {
  const t = texts.papers
  const { draft, errors, wards = [] } = view
  if (draft.paperHeads === undefined) return undefined

  const stored = draft.paperHeads[number - 1] ?? NEW_HEAD
  const isChosen = stored.column === CHOOSERS.column
  const head = isChosen ? { ...stored, column: '', values: [] } : stored
  const draw = writerAt(number, errors)
  const audience =
    wards.length > 0
      ? fieldset(
          { name: draw.nameOf('column'), legend: t.audience, hint: t.tickHint },
          wardFields(texts, wards, draw, head),
          errors,
        )
      : [
          draw.input('column', t.column, head.column, { hint: t.columnHint }),
          draw.input('values', t.values, head.values.join('\n'), { hint: t.valuesHint, lines: 2 }),
        ]

  return [
    number > 1 && draw.box('joins', t.joins, !beginsPaper(head, number - 1)),
    block({ class: 'paper-head' }, [
      draw.input('paper', t.name, head.name, { hint: t.nameHint }),
      audience,
      draw.box('chosen', t.chosen, isChosen),
    ]),
  ]
}

function wardFields(
  { papers: t }: Texts,
  wards: readonly WardColumn[],
  { nameOf }: FieldWriter,
  head: PaperHead,
): PageContent {
  const chosen = setOf(head.values, valueKey)
  return withChosen(wards, head).map(({ heading, values }, c) => {
    const isOwn = head.column === '' || nameKey(heading) === nameKey(head.column)
    const isTicked = (value: string): boolean => isOwn && chosen.has(valueKey(value))
    const boxes = values.map(({ value, voters }, i) => {
      const box = attributesOf({ checked: isTicked(value) })
      const count = voters === undefined ? undefined : quiet(t.voters({ count: voters }))
      return html`<label class="choice">
<input type="checkbox" name="${nameOf('ward')}-${c}-${i}" value="${typed(value)}"${box}>
<span>${userText(value)} ${count}</span></label>`
    })
    const isOpen = (c === 0 && values.length <= FEW_VALUES_MAX) || values.some(({ value }) => isTicked(value))
    return details(userText(heading), [hidden(`${nameOf('heading')}-${c}`, heading), boxes], isOpen)
  })
}

/** Adds the chosen values that the list lacks. Dropping them could give a ward's paper to all voters. */
function withChosen(wards: readonly WardColumn[], { column, values }: PaperHead): readonly WardColumn[] {
  const wardColumn = wards.find(({ heading }) => nameKey(heading) === nameKey(column))
  const offered = (column === '' ? wards : compact([wardColumn])).flatMap((one) => one.values)
  const keys = setOf(offered, ({ value }) => valueKey(value))
  const missing = values
    .filter((one) => !keys.has(valueKey(one)))
    .map((value) => ({ value, voters: wardColumn && 0 }))
  if (missing.length === 0) return wards
  if (wardColumn === undefined) return [...wards, { heading: column || '?', values: missing }]
  return wards.with(wards.indexOf(wardColumn), { ...wardColumn, values: [...wardColumn.values, ...missing] })
}

/** Reads the fields of a paper's first question. Ticks in several columns give no column, which is a mistake. */
export function paperHeadFrom({ form, nameOf, text, isYes, row }: FieldReader): PaperHead {
  const name = text('paper')
  const ticks = form.names.filter((one) => one.startsWith(`${nameOf('ward')}-`) && form.text(one))
  const headings = unique(ticks.map((one) => row(Number(one.split('-')[2])).text('heading')))
  const audience =
    ticks.length > 0
      ? { column: headings.length === 1 ? headings[0]! : '', values: ticks.map(form.text) }
      : { column: text('column'), values: linesOf(text('values')) }
  return { ...(name === '' && NEW_HEAD), name, ...(isYes('chosen') ? CHOOSERS : audience) }
}
