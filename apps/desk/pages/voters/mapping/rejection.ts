/** Explains why a list cannot be read. */

import { collect } from '../../../../../core/base/lists.ts'
import type { Texts } from '../../../../locales/compiled/desk.ts'
import { type Html, userText } from '../../../../office/base/format/html.ts'
import { ADDRESS_PARTS } from '../../../../office/importing/voters/addresses/address-roles.ts'
import type { VoterListLayout } from '../../../../office/importing/voters/layout.ts'
import { nameKey } from '../../../../office/importing/voters/names.ts'
import type { LineError, VoterListRejection } from '../../../../office/importing/voters/voter-list.ts'
import type { ListView } from '../../../model/voters/list.ts'
import { facts, largePanel, panelOf, paragraph } from '../../frame/components.ts'
import { errorText } from '../../frame/errors.ts'
import { formatWarnings } from './warnings.ts'

/** Returns the error of a list, if it lies in certain lines. */
export function lineErrorOf({ list }: ListView): LineError | undefined {
  return !list.ok && 'fault' in list.error ? list.error.fault : undefined
}

/** Returns the lines that cause a refusal. A voter who is listed twice keeps the first line. */
export function linesToSkip(view: ListView): readonly number[] {
  const fault = lineErrorOf(view)
  return fault?.lines.slice(fault.kind === 'twice' ? 1 : 0) ?? []
}

/** Finds a part of the address in which two refused namesakes differ, if the list has no voter numbers. */
export function findNamesakeColumn(view: ListView): number | undefined {
  const roles = view.layout?.roles
  if (lineErrorOf(view)?.kind !== 'twice' || !roles || roles.id?.length) return undefined

  const rows = selectRefusedRows(view)
  const isDistinct = (column: number): boolean =>
    new Set(rows.map(({ cells }) => nameKey(cells[column] ?? '')).filter(Boolean)).size === rows.length
  return collect(ADDRESS_PARTS, (part) => roles[part]).find(isDistinct)
}

/** Draws both lines of a name that is listed twice, with all their cells. */
export function drawNamesakes(texts: Texts, view: ListView): Html | undefined {
  if (lineErrorOf(view)?.kind !== 'twice') return undefined

  return facts(
    selectRefusedRows(view).map(({ number, cells }) => [
      texts.voters.line({ number }),
      userText(cells.filter(Boolean).join(' · ')),
    ]),
  )
}

function selectRefusedRows(view: ListView): VoterListLayout['rows'] {
  return view.layout?.rows.filter(({ number }) => lineErrorOf(view)?.lines.includes(number)) ?? []
}

export function drawListRejection(
  texts: Texts,
  error: VoterListRejection,
  layout: VoterListLayout | undefined,
): Html | undefined {
  const isBlocked = !('fault' in error) && layout?.doubts.some(({ isBlocking }) => isBlocking)
  return layout && isBlocked
    ? panelOf(formatWarnings(texts, layout))
    : largePanel(paragraph(errorText(texts, error)))
}
