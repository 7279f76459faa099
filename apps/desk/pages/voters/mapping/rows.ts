/** The question which lines of a list are meant, if a column such as "Voted on paper" may say so. */

import { compact } from '../../../../../core/base/lists.ts'
import type { Texts } from '../../../../locales/compiled/desk.ts'
import { userText } from '../../../../office/base/format/html.ts'
import type { VoterListLayout } from '../../../../office/importing/voters/layout.ts'
import type { MappingOptions } from '../../../../office/importing/voters/mapping.ts'
import {
  findValueColumns,
  openColumns,
  openColumnWarning,
  toRowSelection,
} from '../../../../office/importing/voters/open-columns.ts'
import { columnsText } from '../../../../office/importing/voters/proposal/mapping-warning.ts'
import { selectionMessage } from '../../../../office/importing/voters/selection.ts'
import { valueKey } from '../../../../office/importing/voters/values.ts'
import type { SubmittedForm } from '../../forms.ts'
import { actions, type PageContent, paragraph } from '../../frame/components.ts'
import { button, checkbox, fieldGroup } from '../../frame/fields.ts'
import { translate } from '../../frame/message.ts'
import { paragraphs } from '../../frame/patterns.ts'
import { shortenCell } from './columns.ts'

/** Draws a box for each value. No box is ticked until the clerk has chosen. */
export function drawRowFields(texts: Texts, layout: VoterListLayout, form?: SubmittedForm): PageContent {
  const t = texts.columns
  const { headings, selection, rows } = layout
  const keys = selection?.only.values?.map(valueKey)
  const isSelected = (value?: string): boolean =>
    value === undefined ? keys === undefined : keys?.includes(valueKey(value)) === true

  return [
    paragraph(t.rowsStory),
    selection && paragraphs(describeRows(texts, layout)),
    findValueColumns(layout).map(({ column, choices }) =>
      fieldGroup(
        userText(columnsText([column], headings.map(shortenCell))),
        choices.map(({ value, places }, i) => {
          const name = `value-${column}-${i}`
          const isTaken = column === selection?.column && isSelected(value)
          const shown = value === undefined ? t.filledCell : shortenCell(value) || t.emptyCell
          const label = `${shown} (${places.length})`
          return checkbox(name, label, form ? form.text(name) !== '' : isTaken)
        }),
      ),
    ),
    selection && openColumns(layout).length > 0 && checkbox('settled', t.otherColumns, false),
    actions(
      button(t.tickedRows, 'rows'),
      button(t.allRows({ count: (selection?.among ?? rows).length }), 'all-rows', 'secondary'),
    ),
  ]
}

/** Returns the ticked values; undefined unless they are all of one column. */
export function takeRows(form: SubmittedForm, layout: VoterListLayout): MappingOptions['only'] {
  return toRowSelection(
    findValueColumns(layout).flatMap(({ column, choices }) =>
      choices.flatMap((choice, i) => (form.text(`value-${column}-${i}`) ? [{ column, ...choice }] : [])),
    ),
  )
}

/** Says which lines are taken, and names the open columns, apart from those with the headings `used`. */
export function describeRows(
  texts: Texts,
  layout: VoterListLayout,
  used: readonly string[] = [],
): readonly string[] {
  const { selection, headings } = layout
  return compact([
    selection && selectionMessage(selection, headings),
    ...openColumns(layout, used)
      .filter(({ column }) => column !== selection?.column)
      .map((open) => openColumnWarning(open, layout).message),
  ]).map((message) => texts.columns.sentence({ text: translate(message, texts.tag) }))
}
