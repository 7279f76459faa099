/** Lets the clerk choose how a list is read: sheet, columns, encoding and hidden rows. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/html.ts'
import type { VoterOptions } from '../../../office/voters/voter-list.ts'
import type { ListView } from '../../model/voters/list.ts'
import type { Form } from '../forms.ts'
import { actions, details, stack } from '../frame/components.ts'
import { button, choices, electionForm, labelFor, select } from '../frame/fields.ts'

/** Maximum number of characters of a sample cell in a drop-down list. */
const CELL_SHOWN = 24

/**
 * Draws the form with the options for reading this list. The form is collapsed unless `isOpen` is set.
 * Callers set it when the desk cannot read the list.
 */
export function optionsForm(
  texts: Texts,
  uuid: string,
  { sheets, spellings, list }: ListView,
  options: VoterOptions,
  isOpen: boolean,
  /** The page to which the form is posted. */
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
      dropDown(
        'sheet',
        t.sheet,
        options.sheet,
        t.guess,
        sheets.map(({ name = '' }) => [name, name]),
      ),
    width > 1 && dropDown('nameColumn', t.nameColumn, options.nameColumn, t.guess, columns),
    width > 1 && dropDown('weightColumn', t.weightColumn, options.weightColumn, t.guess, columns),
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
  const content = electionForm(page, uuid, [
    parts,
    actions(button(t.read, 'read', isOpen ? undefined : 'secondary')),
  ])
  return isOpen ? content : details(t.isWrong, content)
}

function dropDown(
  name: string,
  label: string,
  chosen: string | undefined,
  guess: string,
  options: readonly (readonly [string, string])[],
): Html {
  const all = [['', guess] as const, ...options].map(([value, text]) => ({ value, text }))
  return stack([labelFor(name, label), select({ id: name, name, chosen: chosen ?? '', options: all })])
}

/**
 * Returns the options for reading a list, as submitted in the form. Omits any option that the clerk has left
 * for the desk to guess.
 */
export function optionsFrom(form: Form): VoterOptions {
  const hiddenRows = form.text('hiddenRows')
  const texts = (['sheet', 'nameColumn', 'weightColumn', 'encoding'] as const).flatMap((name) => {
    const value = form.text(name)
    return value === '' ? [] : [[name, value]]
  })
  return {
    ...Object.fromEntries(texts),
    ...((hiddenRows === 'keep' || hiddenRows === 'skip') && { hiddenRows }),
  }
}
