/** The questions on how a file becomes cells: its sheet, spelling, separator and hidden rows. */

import { compact } from '../../../../../core/base/lists.ts'
import { present } from '../../../../../core/base/present.ts'
import type { Texts } from '../../../../locales/compiled/desk.ts'
import { listed, userText } from '../../../../office/base/format/html.ts'
import { isMost } from '../../../../office/base/lists.ts'
import { SEPARATORS } from '../../../../office/importing/tables/delimited.ts'
import { takeEndRows } from '../../../../office/importing/tables/mapping.ts'
import type { VoterOptions } from '../../../../office/importing/voters/voter-list.ts'
import type { FileChoices, ListView } from '../../../model/voters/list.ts'
import { fileOptionsOf } from '../../../model/voters/mapping.ts'
import { oneOf } from '../../../store/lists.ts'
import type { SubmittedForm } from '../../forms.ts'
import type { RadioGroup } from '../../frame/fields.ts'
import { toOptions } from '../../frame/patterns.ts'

const HIDDEN_ROWS = ['keep', 'skip'] as const
const SEPARATOR_NAMES = { '\t': 'tab', ';': 'semicolon', ',': 'comma', '|': 'bar' } as const

/** Returns the questions that have several answers for this file. Each is named after its option. */
export function listFileQuestions(
  { columns: t }: Texts,
  view: ListView,
  { sheets, spellings }: FileChoices,
  options: VoterOptions,
): readonly RadioGroup[] {
  const { sheet, encoding, separator, hiddenRows } = { ...view.layout?.mapping, ...options }
  const question = (
    name: keyof typeof t.questions,
    value: string | undefined,
    answers: RadioGroup['options'],
  ): RadioGroup => ({ name, legend: t.questions[name], ...present({ value }), options: answers })
  const hasHiddenRows = sheets.some(({ name, hasHiddenRows }) => hasHiddenRows && name === (sheet ?? name))

  return compact([
    sheets.length > 1 &&
      question(
        'sheet',
        sheet,
        sheets.map(({ name = '' }) => ({ value: name, text: userText(name) })),
      ),
    spellings.length > 0 &&
      question(
        'encoding',
        encoding ?? spellings[0]!.encoding,
        spellings.map((spelling) => ({
          value: spelling.encoding,
          text: listed(spelling.cells),
          hint: spelling.encoding,
        })),
      ),
    (separator !== undefined || mayHaveOtherSeparator(view)) &&
      question(
        'separator',
        separator && SEPARATOR_NAMES[separator],
        toOptions(Object.values(SEPARATOR_NAMES), t.separators),
      ),
    hasHiddenRows && question('hiddenRows', hiddenRows, toOptions(HIDDEN_ROWS, t.hiddenRows)),
  ])
}

function mayHaveOtherSeparator({ list, layout }: ListView): boolean {
  if (layout === undefined) return !list.ok && list.error.code === 'csv-malformed'

  const lines = takeEndRows(layout.rows).map(({ cells }) => cells.join(''))
  return (
    layout.sheet.name === undefined && SEPARATORS.some((sign) => isMost(lines, (line) => line.includes(sign)))
  )
}

/** Adds the submitted answers to the earlier ones. Drops all that was said about columns and lines. */
export function takeFileOptions(form: SubmittedForm, before: VoterOptions): VoterOptions {
  return {
    ...fileOptionsOf(before),
    ...present({
      sheet: form.exact('sheet') || undefined,
      encoding: form.text('encoding') || undefined,
      separator: SEPARATORS.find((sign) => SEPARATOR_NAMES[sign] === form.text('separator')),
      hiddenRows: oneOf(HIDDEN_ROWS, form.text('hiddenRows')),
    }),
  }
}
