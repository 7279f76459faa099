/** Lets the clerk choose how a list is read: sheet, columns, spelling and hidden rows. */

import type { Texts } from '../../locales/compiled/desk.ts'
import { type Html, html } from '../../office/html.ts'
import type { VoterOptions } from '../../office/voters/voter-list.ts'
import type { Form } from '../forms.ts'
import { actions, button, choices, form, hidden } from '../frame/parts.ts'
import type { ListView } from './list.ts'

/** Characters of a cell that a choice shows. */
const CELL_SHOWN = 24

/** The form with the choices that this list has. It is open if the desk has a question. */
export function optionsForm(
  texts: Texts,
  uuid: string,
  { sheets, spellings, list }: ListView,
  options: VoterOptions,
  isOpen: boolean,
  /** The page that takes the choices. */
  page = 'voters',
): Html | undefined {
  const t = texts.voters
  const sheet =
    sheets.find(({ name }) => name === options.sheet) ?? (list.ok ? list.value.layout.sheet : sheets[0])
  const rows = sheet?.rows.slice(0, 10) ?? []
  const width = Math.max(0, ...rows.map(({ cells }) => cells.length))
  const sample = (column: number): string =>
    [...new Set(rows.map(({ cells }) => cells[column] ?? '').filter((cell) => cell !== ''))]
      .slice(0, 3)
      .map((cell) => (cell.length > CELL_SHOWN ? `${cell.slice(0, CELL_SHOWN)}…` : cell))
      .join(', ')
  const columns = Array.from({ length: width }, (_, i) => [`${i + 1}`, `${i + 1}: ${sample(i)}`] as const)
  const parts = [
    sheets.length > 1 &&
      select(
        'sheet',
        t.sheet,
        options.sheet,
        t.guess,
        sheets.map(({ name = '' }) => [name, name]),
      ),
    width > 1 && select('nameColumn', t.nameColumn, options.nameColumn, t.guess, columns),
    width > 1 && select('weightColumn', t.weightColumn, options.weightColumn, t.guess, columns),
    spellings.length > 1 &&
      choices({
        name: 'encoding',
        legend: t.spelled,
        ...(options.encoding !== undefined && { value: options.encoding }),
        options: spellings.map(({ encoding, text }) => ({ value: encoding, text, hint: encoding })),
      }),
    rows.length > 0 &&
      sheet!.rows.some(({ isHidden }) => isHidden) &&
      choices({
        name: 'hiddenRows',
        legend: t.hiddenRows,
        ...(options.hiddenRows !== undefined && { value: options.hiddenRows }),
        options: [
          { value: 'keep', text: t.keep },
          { value: 'skip', text: t.skip },
        ],
      }),
  ].filter((part) => part !== false)
  if (parts.length === 0) return undefined
  const content = form(
    page,
    html`${hidden('election', uuid)}${parts}${actions(button(t.read, 'read', isOpen ? undefined : 'secondary'))}`,
  )
  return isOpen ? content : html`<details><summary>${t.isWrong}</summary>${content}</details>`
}

function select(
  name: string,
  label: string,
  chosen: string | undefined,
  guess: string,
  options: readonly (readonly [string, string])[],
): Html {
  const all = [['', guess] as const, ...options]
  return html`<label class="field" for="${name}">${label}</label>
<select id="${name}" name="${name}">${all.map(
    ([value, text]) =>
      html`<option value="${value}"${value === (chosen ?? '') ? html` selected` : undefined}>${text}</option>`,
  )}</select>
`
}

/** Reads the choices. What the clerk leaves to the desk is missing. */
export function optionsFrom(sent: Form): VoterOptions {
  const hiddenRows = sent.text('hiddenRows')
  const texts = (['sheet', 'nameColumn', 'weightColumn', 'encoding'] as const).flatMap((name) => {
    const value = sent.text(name)
    return value === '' ? [] : [[name, value]]
  })
  return {
    ...Object.fromEntries(texts),
    ...((hiddenRows === 'keep' || hiddenRows === 'skip') && { hiddenRows }),
  }
}
