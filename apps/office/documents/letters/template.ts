/**
 * Parses letter templates, which a city can write for itself. A template is plain text:
 * - A name in braces stands for a field, or for a column in the list of voters.
 * - A line that begins with `# ` is a heading.
 * - An empty line ends a paragraph. Other line breaks are kept.
 *
 * There is no other markup, so a template cannot load or run anything.
 */

import { collect, without } from '../../../../core/base/lists.ts'
import { ok, type Result } from '../../../../core/base/result.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { type RefusalData, refusal } from '../../base/diagnostics/refusal.ts'
import { headingKey } from '../../importing/tables/headings.ts'
import { FIELDS, LATER_FIELDS, type LetterField } from './fields.ts'
import { phrasesIn } from './texts.ts'

/** A part of a line: literal text, a field, or the heading of a column in the list of voters. */
export type TemplatePart =
  { readonly text: string } | { readonly field: LetterField } | { readonly column: string }

export interface TemplateBlock {
  readonly kind: 'heading' | 'paragraph'
  readonly lines: readonly (readonly TemplatePart[])[]
}

/**
 * Parses a template into blocks. `columns` are the column headings in the list of voters. An error message
 * says which line is at fault. The fields in `yielding` give way to a column of the same name.
 */
export function readTemplate(
  text: string,
  columns: readonly string[] = [],
  yielding: readonly LetterField[] = LATER_FIELDS,
): Result<readonly TemplateBlock[], RefusalData<'template-invalid'>> {
  const blocks: TemplateBlock[] = []
  let paragraph: (readonly TemplatePart[])[] = []
  for (const [i, line] of text.split(/\r?\n/).entries()) {
    const isHeading = /^#\s/.test(line)
    const parts = splitLine((isHeading ? line.slice(2) : line).trim(), columns, yielding)
    const [fault] = collect(parts, (part) => findFault(part, columns))
    if (fault !== undefined)
      return refusal('template-invalid', say.lists.atLine({ line: i + 1, text: fault }))
    if (isHeading) blocks.push({ kind: 'heading', lines: [parts] })
    if (isHeading || parts.length === 0) paragraph = []
    else {
      if (paragraph.length === 0) blocks.push({ kind: 'paragraph', lines: paragraph })
      paragraph.push(parts)
    }
  }

  const field = '{credential}'
  if (!hasField(blocks, 'credential')) return refusal('template-invalid', say.template.noCode({ field }))
  if (!hasField(dropEmptyLines(blocks, { description: '', papers: [] }), 'credential'))
    return refusal(
      'template-invalid',
      say.template.sharedLine({ field, first: '{description}', second: '{papers}' }),
    )
  return ok(blocks)
}

/** Whether the template has this field. */
export function hasField(blocks: readonly TemplateBlock[], field: LetterField): boolean {
  return lineHas(partsOf(blocks), field)
}

export function partsOf(blocks: readonly TemplateBlock[]): readonly TemplatePart[] {
  return blocks.flatMap(({ lines }) => lines.flat())
}

/** Returns the headings of the columns that the template prints. */
export function columnsIn(blocks: readonly TemplateBlock[]): readonly string[] {
  return partsOf(blocks).flatMap((part) => ('column' in part ? part.column : []))
}

/** Adds the line about voting on paper, if there is any: to the paragraph with the closing, or at the end. */
export function addPaperLine(
  blocks: readonly TemplateBlock[],
  language: string,
  place: string | undefined,
): readonly TemplateBlock[] {
  return place === undefined ? blocks : addLineAtTimes(blocks, phrasesIn(language).paper({ place }).trim())
}

/** Adds a line to the paragraph that has the closing time, or else at the end. */
export function addLineAtTimes(blocks: readonly TemplateBlock[], text: string): readonly TemplateBlock[] {
  const line = [{ text }]
  const at = blocks.findIndex((block) => block.kind === 'paragraph' && hasField([block], 'closes'))
  if (at < 0) return [...blocks, { kind: 'paragraph', lines: [line] }]
  return blocks.with(at, { kind: 'paragraph', lines: [...blocks[at]!.lines, line] })
}

/** Removes the lines whose field has no value. */
export function dropEmptyLines(
  blocks: readonly TemplateBlock[],
  values: Readonly<Record<'description' | 'papers', { readonly length: number }>>,
): readonly TemplateBlock[] {
  const empty = (['description', 'papers'] as const).filter((field) => values[field].length === 0)
  return empty.reduce(dropLinesOf, blocks)
}

/** Removes every line that contains this field. */
export function dropLinesOf(blocks: readonly TemplateBlock[], field: LetterField): readonly TemplateBlock[] {
  return blocks
    .map(({ kind, lines }) => ({
      kind,
      lines: lines.filter((line) => !lineHas(line, field)),
    }))
    .filter(({ lines }) => lines.length > 0)
}

/**
 * Splits a line into text and fields. An unknown field is kept as text with its braces, and {@link findFault}
 * then refuses it.
 */
function splitLine(
  line: string,
  columns: readonly string[],
  yielding: readonly LetterField[],
): readonly TemplatePart[] {
  return without(line.split(/(\{[^{}]+\})/), ['']).map((text) => {
    if (!text.startsWith('{')) return { text }
    const name = text.slice(1, -1).trim()
    const column =
      columns.find((heading) => heading === name) ??
      columns.find((heading) => headingKey(heading) === headingKey(name))
    const isColumn = column !== undefined && yielding.some((field) => field === name)
    if (Object.hasOwn(FIELDS, name) && !isColumn) return { field: name as LetterField }
    return column === undefined ? { text } : { column }
  })
}

function findFault(part: TemplatePart, columns: readonly string[]): TranslatableMessage | undefined {
  if (!('text' in part)) return undefined
  const [wrong] = /[{｛][^}｝]*[}｝]?|[}｝]/.exec(part.text) ?? []
  const known = [...Object.keys(FIELDS), ...columns].map((name) => `{${name}}`)
  return wrong === undefined ? undefined : say.template.braces({ known: known.join(', '), wrong })
}

export function lineHas(line: readonly TemplatePart[], field: LetterField): boolean {
  return line.some((part) => 'field' in part && part.field === field)
}
