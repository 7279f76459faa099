/** Names the columns that letters leave out, and the voters whose letters may not arrive. */

import { compact, includesAny } from '../../../../../core/base/lists.ts'
import { say, someOf, type TranslatableMessage } from '../../../base/diagnostics/message.ts'
import type { Optional } from '../../../base/lists.ts'
import { HOUSE_NUMBER_MARK, kindOf } from '../../tables/headings.ts'
import { isDitto } from '../../tables/table.ts'
import {
  type CellsByHeading,
  chooseAddressColumns,
  headingsOf,
  isDeliverable,
  isPrinted,
  joinCells,
} from './address.ts'
import { type AddressColumns, type AddressPart, STREET_PARTS } from './address-roles.ts'

/** The columns that psephos itself writes into the file of credentials. */
export const OWN_COLUMNS: readonly string[] = ['name', 'credential', 'weight', 'voting link']

const GAPS = ['missing', 'incomplete', 'noNumber'] as const
export type AddressGap = (typeof GAPS)[number]

/**
 * Returns the warnings about the addresses of letters. `placed` are the columns that the template prints. If
 * one of them belongs to the address, the letters have no address block. `isMappingSeen` says that a clerk has
 * seen the meaning of every column, so that only a template can leave one out by mistake.
 */
export function checkAddresses(
  voters: Iterable<{ readonly name: string; readonly columns?: CellsByHeading | undefined }>,
  address: AddressColumns,
  placed: readonly string[] = [],
  isMappingSeen = false,
): readonly TranslatableMessage[] {
  const hasAddress = isPrinted(address)
  const hasBlock = hasAddress && !laysOutAddress(address, placed)

  const unprinted = new Set<string>()
  const gaps: Record<AddressGap, string[]> = { missing: [], incomplete: [], noNumber: [] }
  for (const { name, columns: cells = {} } of voters) {
    const printed = hasBlock ? [...headingsOf(chooseAddressColumns(address, cells)), ...placed] : placed
    for (const heading of Object.keys(cells)) {
      if (cells[heading] === '' || unprinted.has(heading) || printed.includes(heading)) continue
      if (!printed.map(unmark).includes(unmark(heading))) unprinted.add(unmark(heading))
    }
    const gap = findAddressGap(address, cells)
    if (gap) gaps[gap].push(name)
  }

  const mayBeNeeded = (heading: string): boolean =>
    isMappingSeen
      ? !hasBlock && headingsOf(address).map(unmark).includes(heading)
      : !OWN_COLUMNS.includes(heading) && kindOf(heading) !== 'email'
  const leftOut = [...unprinted].filter(mayBeNeeded)

  return compact<TranslatableMessage>([
    !hasAddress && placed.length === 0 && say.address.none,
    leftOut.length > 0 &&
      say.address.leftOut({ columns: leftOut.map((heading) => `"${heading}"`).join(', ') }),
    ...GAPS.map(
      (gap): Optional<TranslatableMessage> =>
        gaps[gap].length > 0 && ((t) => t.address[gap]({ names: someOf(t, gaps[gap], String) })),
    ),
  ])
}

/** Returns the heading that a column has in the list of voters. */
function unmark(heading: string): string {
  return heading.replace(HOUSE_NUMBER_MARK, '')
}

/** Whether a template that prints the columns `placed` lays out the address itself. */
export function laysOutAddress(address: AddressColumns, placed: readonly string[]): boolean {
  return includesAny(placed, headingsOf(address))
}

/** Returns the fault of a voter's postal address; undefined if it has none, or if the list has no addresses. */
export function findAddressGap(address: AddressColumns, cells: CellsByHeading): AddressGap | undefined {
  if (!isDeliverable(address)) return undefined

  const columns = chooseAddressColumns(address, cells)
  const text = (...parts: readonly AddressPart[]): string =>
    parts.map((part) => joinCells(cells, columns[part])).join('')
  const texts = headingsOf(columns).map((heading) => cells[heading] ?? '')
  if (!/[\p{L}\p{N}]/u.test(texts.join(''))) return 'missing'
  if (texts.some(isDitto)) return 'incomplete'

  // A single column with a comma or several lines can hold the whole address.
  const isWhole = columns.line?.length === 1 && /[,\n]/.test(text('line'))
  const lacks = (part: AddressPart): boolean =>
    Boolean((columns[part] ?? address[part])?.length) && text(part) === '' && !isWhole
  if (text(...STREET_PARTS) === '' || lacks('city') || lacks('postcode')) return 'incomplete'
  return /[\p{N}番号]/u.test(text(...STREET_PARTS, 'number', 'extra')) ? undefined : 'noNumber'
}
