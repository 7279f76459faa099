/** Defines the roles that columns can have in a postal address, and proposes them from the headings. */

import { collect } from '../../../../../core/base/lists.ts'
import { isMost } from '../../../base/lists.ts'
import { HOUSE_NUMBER_MARK, headingKey, indexHeadings, kindOf } from '../../tables/headings.ts'
import { columnCells, type TableRow } from '../../tables/table.ts'

/**
 * The parts of an address. Each column of `line` is printed as a line of its own. So is each column of `extra`,
 * such as "c/o", which stands above the others. The columns of any other part are joined by spaces.
 */
export const ADDRESS_PARTS = [
  'line',
  'street',
  'number',
  'apartment',
  'extra',
  'box',
  'postcode',
  'city',
  'region',
  'country',
] as const
export type AddressPart = (typeof ADDRESS_PARTS)[number]

/** The parts of which an address needs at least one. */
export const STREET_PARTS: readonly AddressPart[] = ['line', 'street', 'box']

/** A part of the home address, or of a separate address for mail that only some voters have. */
export type AddressRole = AddressPart | `mailing-${AddressPart}`
export const ADDRESS_ROLES: readonly AddressRole[] = [
  ...ADDRESS_PARTS,
  ...ADDRESS_PARTS.map((part) => `mailing-${part}` as const),
]

/** The headings of each role's columns, in the order in which they are printed. */
export type AddressColumns = Partial<Record<AddressRole, readonly string[]>>

const WORDS: Readonly<Record<AddressPart, string>> = {
  line: `address adresse anschrift direccion
    domicilio indirizzo endereco morada adres adress osoite adresa cim lakcim adrese aadress адрес
    адреса διεύθυνση 住所 住所1 地址 通讯地址 주소 כתובת العنوان آدرس`,
  extra:
    'address2 addressline2 careof co adresszusatz zusatz complement complementdadresse 住所2 方書 建物名 建物',
  street: `street streetaddress address1 addressline1 strasse strassehausnummer strasseundhausnummer
    str strassenr strasseundnr rue voie calle via rua straat gade gate gata katu ulica ulice utca улица
    вулиця οδός 街道 番地 町名 町名番地 丁目番地`,
  number: `housenumber houseno streetnumber streetno hausnummer hausnr hnr numeroderue numerodecasa
    huisnummer husnummer numerocivico дом 住居番号 رقمالمنزل`,
  apartment:
    'apt aptno aptsuite aptunit apartment apartmentnumber flat suite appartement piso квартира кв 部屋番号',
  box: 'pobox postbox postfach boitepostale apartado postbus',
  postcode: `postcode postalcode zip zipcode plz postleitzahl codepostal cp codigopostal cap
    codicepostale cep postnummer postnr postinumero kodpocztowy psc iranyitoszam индекс почтовыйиндекс
    індекс ταχυδρομικόςκώδικας τκ 郵便番号 邮编 邮政编码 우편번호 מיקוד الرمزالبريدي`,
  city: `city town place ort stadt wohnort ville commune ciudad localidad poblacion citta comune cidade
    localidade plaats woonplaats by stad ort kaupunki miasto miejscowosc mesto obec varos telepules
    город місто πόλη 市 市区町村 城市 도시 עיר المدينة شهر`,
  region: 'state province stateprovince provincia область 都道府県 都道府県名',
  country: 'country land pays pais paese kraj maa страна країна χώρα 国 国家 국가 מדינה البلد کشور',
}

const PARTS = indexHeadings(WORDS)

const MAILING =
  /^(?:mailing|mail|postal|post|correspondence|versand|zustell|почтовый|送付先)|(?:mailing|postale?|decorrespondance|decorrespondencia)$/
const HOME = /^(?:home|residential|residence|wohn)/

function guessRole(heading: string): AddressRole | undefined {
  if (heading.endsWith(HOUSE_NUMBER_MARK)) return 'number'
  if (kindOf(heading) === 'email') return undefined

  // Try the words in brackets first, as in "Address (mailing)".
  for (const text of [heading.replace(/[()]/g, ''), heading]) {
    const key = headingKey(text).replace(/[_/]/g, '')
    const home = PARTS.get(key) ?? PARTS.get(key.replace(HOME, ''))
    if (home) return home
    const mailing = PARTS.get(key.replace(MAILING, ''))
    if (mailing) return `mailing-${mailing}`
  }
  return undefined
}

/** Whether a column holds a part of a postal address. */
export function isAddressHeading(heading: string): boolean {
  return guessRole(heading) !== undefined
}

/** Matches a number in the name of a street, as in "Calle 5", "9 de Julio" and "Rue du 8 Mai 1945". */
const NUMBER_IN_NAME = new RegExp(
  '^(?:calle|cll?|carrera|cra|av|avda|avenida|avenue|diagonal|transversal|pasaje|ruta|rua|rue|route|road|' +
    'highway|street|straße|strasse)\\.? ?\\d+|\\b\\d\\d? de |\\bdu \\d\\d?(?:er)? \\p{L}+(?: \\d{4})?',
  'giu',
)

/**
 * Finds a column such as "No." that has house numbers, not voter numbers. It must directly follow the street,
 * and most streets must lack a number of their own.
 */
export function findHouseNumbers(headings: readonly string[], rows: readonly TableRow[]): number | undefined {
  if (headings.some((heading) => guessRole(heading) === 'number')) return undefined

  const isStreet = (heading = ''): boolean => {
    const role = guessRole(heading)
    const isPlainer = (other: string): boolean => guessRole(other) === role && rankOf(other) < rankOf(heading)
    return (role === 'street' || role === 'line') && !headings.some(isPlainer)
  }
  const column = headings.findIndex(
    (heading, i) =>
      /^(?:n[or°]?|num|number|numm?er|numero|cislo|broj|номер|#)$/.test(headingKey(heading) || heading) &&
      isStreet(headings[i - 1]),
  )
  if (column === -1) return undefined

  const lacksNumber = (street: string): boolean =>
    !/\d\p{L}?(?:$|[\s,])/u.test(street.replace(NUMBER_IN_NAME, ''))
  return isMost(columnCells(rows, column - 1).filter(Boolean), lacksNumber) ? column : undefined
}

/** Proposes the roles of a list's columns. Of two columns for one part, it takes the plainer heading. */
export function proposeAddress(headings: readonly string[]): AddressColumns {
  const columns = collect(headings, classifyHeading)
    .sort((a, b) => a.line - b.line || rankOf(a.heading) - rankOf(b.heading))
    .filter(
      (column, i, sorted) =>
        sorted.findIndex(({ role, line }) => role === column.role && line === column.line) === i,
    )
  const has = (role: string): boolean => columns.some((column) => column.role === role)
  const hasMailing = STREET_PARTS.some((part) => has(`mailing-${part}`))

  const address: AddressColumns = {}
  for (const { heading, role: headed } of columns) {
    // A street is the first line if the numbered lines begin later, as in "Street, Address 2".
    const lines = columns.find(({ role }) => role === headed.replace('street', 'line'))
    let role = lines && lines.line > 1 ? lines.role : headed
    // Without a column for a second street, a heading such as "Post town" belongs to the only address.
    const part = role.replace('mailing-', '') as AddressPart
    if (!hasMailing && role !== part && !has(part)) role = part
    address[role] = [...(address[role] ?? []), heading]
  }
  return address
}

/** Matches the number in a heading such as "Address line 2" or "Street 2 (mailing)". */
const LINE_NUMBER = /(?<!\d)[1-9](?= ?(?:\(|$))/

/** Reads a heading. `line` is the number of a numbered line, and 0 for all other columns. */
function classifyHeading(
  heading: string,
): { readonly heading: string; readonly role: AddressRole; readonly line: number } | undefined {
  const plain = heading.replace(/[１-９]/g, (digit) => digit.normalize('NFKC'))
  const [digit] = LINE_NUMBER.exec(plain) ?? []
  const first =
    digit && (guessRole(plain.replace(LINE_NUMBER, '1')) ?? guessRole(plain.replace(LINE_NUMBER, '')))
  if (first && /line|street/.test(first))
    return { heading, role: first.startsWith('mailing') ? 'mailing-line' : 'line', line: Number(digit) }

  const role = guessRole(heading)
  return role && { heading, role, line: 0 }
}

/** Ranks "City" before "Home city", and that before "City (old)". */
function rankOf(heading: string): number {
  return /[(（]/.test(heading) ? 2 : Number(!PARTS.has(headingKey(heading).replace(/[_/]/g, '')))
}
