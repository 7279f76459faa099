/**
 * The warnings about a list. A warning about who is a voter becomes a question without a preselected answer.
 */

import type { Texts } from '../../../../locales/compiled/desk.ts'
import { userText } from '../../../../office/base/format/html.ts'
import { joinName } from '../../../../office/importing/voters/columns.ts'
import type { VoterListLayout } from '../../../../office/importing/voters/layout.ts'
import type { MappingWarning } from '../../../../office/importing/voters/proposal/mapping-warning.ts'
import type { VoterOptions } from '../../../../office/importing/voters/voter-list.ts'
import { TABLE_ROWS_MAX } from '../../../limits.ts'
import type { SubmittedForm } from '../../forms.ts'
import type { PageContent } from '../../frame/components.ts'
import { choices } from '../../frame/fields.ts'
import { translate } from '../../frame/message.ts'
import type { FieldErrors } from '../../page.ts'

function formatWarning(texts: Texts, { message }: MappingWarning): string {
  return texts.columns.sentence({ text: translate(message, texts.tag) })
}

/** Returns the warnings as sentences, except those that the questions on lines and on votes settle. */
export function formatWarnings(texts: Texts, { doubts }: VoterListLayout): readonly string[] {
  return doubts
    .filter(({ option, lines }) => option !== 'weightColumn' && lines === undefined)
    .map((doubt) => formatWarning(texts, doubt))
}

/** Whether the clerk must choose the heading. Every plain list of names could begin with one, so it only warns. */
export function isHeadingOpen({ doubts, heading, headings }: VoterListLayout): boolean {
  return (
    doubts.some(({ option }) => option === 'headingRow') && (heading !== undefined || headings.length > 1)
  )
}

/** Returns the doubtful lines that one screen asks about. The others follow once these are answered. */
export function linesToConfirm({ doubts }: VoterListLayout): readonly number[] {
  return doubts.flatMap(({ lines = [] }) => lines).slice(0, TABLE_ROWS_MAX)
}

export function drawLineFields(
  texts: Texts,
  layout: VoterListLayout,
  errors: FieldErrors,
  form?: SubmittedForm,
): PageContent {
  const t = texts.columns.doubtful
  // A warning quotes only the start of a line, which may lack the name.
  const findName = (line: number): string =>
    joinName(layout.sheet.rows.find(({ number }) => number === line)!.cells, layout.columns)

  return linesToConfirm(layout).map((line) =>
    choices(
      {
        name: `line-${line}`,
        legend: t.question({ line }),
        hint: formatWarning(texts, layout.doubts.find(({ lines }) => lines?.includes(line))!),
        value: form?.text(`line-${line}`) ?? '',
        options: [
          { value: 'keep', text: t.keep, hint: userText(findName(line)) },
          { value: 'skip', text: t.skip },
        ],
      },
      errors,
    ),
  )
}

/** Adds the submitted answers to the options. `errors` is set if a question has no answer. */
export function takeLines(
  { columns: t }: Texts,
  form: SubmittedForm,
  layout: VoterListLayout,
  before: VoterOptions,
): { readonly options: VoterOptions; readonly errors?: FieldErrors } {
  const asked = linesToConfirm(layout)
  const answered = (answer: string): number[] => asked.filter((line) => form.text(`line-${line}`) === answer)
  const keepRows = [...(before.keepRows ?? []), ...answered('keep')]
  const skipRows = [...(before.skipRows ?? []), ...answered('skip')]

  const errors = asked
    .filter((line) => !keepRows.includes(line) && !skipRows.includes(line))
    .map((line) => [`line-${line}`, t.doubtful.unanswered({ line })])
  return {
    options: { ...before, keepRows, skipRows },
    ...(errors.length > 0 && { errors: Object.fromEntries(errors) }),
  }
}
