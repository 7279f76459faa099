/** Builds a voter's postal address from the roles of the list's columns. It never interprets a heading. */

import { objectFrom } from '../../../../../core/base/collections.ts'
import { collect, intersect } from '../../../../../core/base/lists.ts'
import { type AddressTexts, orderAddress } from './address-country.ts'
import { ADDRESS_PARTS, type AddressColumns, type AddressPart, STREET_PARTS } from './address-roles.ts'

/** A voter's cells by their headings, in the order of the list. */
export type CellsByHeading = Readonly<Record<string, string>>

const PLACE_PARTS: readonly AddressPart[] = ['postcode', 'city', 'region', 'country']

/** Whether the columns give enough of an address to deliver a letter. */
export function isDeliverable(address: AddressColumns): boolean {
  const has = (part: AddressPart): boolean =>
    Boolean(address[part]?.length || address[`mailing-${part}`]?.length)
  return has('line') || (STREET_PARTS.some(has) && has('city'))
}

/** Whether a letter shows the address. A flat alone is enough for letters that are delivered by hand. */
export function isPrinted(address: AddressColumns): boolean {
  return isDeliverable(address) || Boolean(address.apartment?.length)
}

/** Returns the headings of all columns of an address. */
export function headingsOf(address: AddressColumns): readonly string[] {
  // This runs for each voter, and `flat` is several times slower.
  return ([] as string[]).concat(...Object.values(address))
}

/** Joins the filled cells under these headings. */
export function joinCells(cells: CellsByHeading, headings: readonly string[] = [], separator = ' '): string {
  let text = ''
  for (const heading of headings) if (cells[heading]) text += (text && separator) + cells[heading]
  return text
}

/**
 * Returns the columns that one voter's letter prints, without mailing roles. A mailing address replaces the
 * home address. If the voter has no street at home, columns such as "City" belong to the mailing address.
 */
export function chooseAddressColumns(address: AddressColumns, cells: CellsByHeading): AddressColumns {
  if (!Object.keys(address).some((role) => role.startsWith('mailing'))) return address

  const hasHome = joinCells(cells, address.line) + joinCells(cells, address.street) !== ''
  const isFilled = STREET_PARTS.some((part) => joinCells(cells, address[`mailing-${part}`]) !== '')
  const headings = isFilled ? collect(ADDRESS_PARTS, (part) => address[`mailing-${part}`]) : []
  const mailing = joinCells(cells, headings)
  const hasMailing = isFilled && (!hasHome || isPostal(mailing))
  const keepsPlace = hasMailing && !/[,\n]/.test(mailing) && sharesPlace(address, headings, cells)

  const chosen: AddressColumns = {}
  for (const part of ADDRESS_PARTS) {
    const isKept = !hasMailing || !hasHome || (keepsPlace && PLACE_PARTS.includes(part))
    const mailingColumns = hasMailing ? address[`mailing-${part}`] : undefined
    if (mailingColumns?.length) chosen[part] = mailingColumns
    else if (isKept && address[part]?.length) chosen[part] = address[part]
  }
  return chosen
}

/** Whether a text can be a postal address, unlike "same", "-" or an e-mail address. */
function isPostal(text: string): boolean {
  return /[\p{N}番号,\n]/u.test(text) && !/\S@\S/.test(text)
}

/** Whether the only city follows the mailing address, as in "Address, Mailing address, City". */
function sharesPlace(address: AddressColumns, mailing: readonly string[], cells: CellsByHeading): boolean {
  if (address['mailing-city']?.length || address['mailing-postcode']?.length) return false
  const ordered = intersect(Object.keys(cells), headingsOf(address))
  const first = ordered.findIndex(
    (heading) => address.city?.includes(heading) || address.postcode?.includes(heading),
  )
  return mailing.includes(ordered[first - 1] ?? '')
}

/** Returns the voter's name and address as lines, in the order of the address's country. */
export function formatAddressLines(
  name: string,
  address: AddressColumns,
  cells: CellsByHeading,
  language: string,
): readonly string[] {
  const columns = chooseAddressColumns(address, cells)
  const textOf = (part: AddressPart): string => {
    const separator = part === 'extra' || part === 'line' ? '\n' : ' '
    const text = joinCells(cells, columns[part], separator).replaceAll('\r', '')
    return part === 'apartment' || part === 'box' ? addLabel(text, columns[part]?.[0]) : text
  }
  return orderAddress(name, objectFrom(ADDRESS_PARTS, textOf) as AddressTexts, language)
}

/**
 * Puts its heading before a bare "4B" or "9", as in "Apt 4B" and "PO Box 9". A heading such as "UNIT_NO" or
 * one in kanji would not read as a part of the address.
 */
function addLabel(text: string, heading = ''): string {
  return /^$|\p{L}{2}|#/u.test(text) || /[_\d\p{Script=Han}]/u.test(heading) ? text : `${heading} ${text}`
}
