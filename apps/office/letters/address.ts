/** Builds a voter's postal address from the columns of the list of voters. */
import { HOUSE_NUMBER_MARK, headingKey, kindOf } from '../reading/headings.ts'
import type { Row } from '../reading/table.ts'

export type AddressPart =
  | 'whole'
  | 'apartment'
  | 'box'
  | 'extra'
  | 'street'
  | 'number'
  | 'postcode'
  | 'city'
  | 'region'
  | 'country'

const WORDS: Readonly<Record<AddressPart, string>> = {
  whole: `address adresse anschrift direccion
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

const PARTS: ReadonlyMap<string, AddressPart> = new Map(
  (Object.entries(WORDS) as [AddressPart, string][]).flatMap(([part, words]) =>
    words.split(/\s+/).map((word) => [headingKey(word), part] as const),
  ),
)

/** A part of the home address, or of a separate address for mail. */
type Role = AddressPart | `mailing ${AddressPart}`

const MAILING =
  /^(?:mailing|mail|postal|post|correspondence|versand|zustell|почтовый|送付先)|(?:mailing|postale?|decorrespondance|decorrespondencia)$/
const HOME = /^(?:home|residential|residence|wohn)/

function roleOf(heading: string): Role | undefined {
  if (heading.endsWith(HOUSE_NUMBER_MARK)) return 'number'
  if (kindOf(heading) === 'email') return undefined
  // Try the words in brackets first, as in "Address (mailing)".
  for (const text of [heading.replace(/[()]/g, ''), heading]) {
    const key = headingKey(text).replace(/[_/]/g, '')
    const home = PARTS.get(key) ?? PARTS.get(key.replace(HOME, ''))
    if (home !== undefined) return home
    const mailing = PARTS.get(key.replace(MAILING, ''))
    if (mailing !== undefined) return `mailing ${mailing}`
  }
  return undefined
}

/** Whether a column holds a part of a postal address. */
export function isAddressHeading(heading: string): boolean {
  return roleOf(heading) !== undefined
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
export function houseNumberColumn(headings: readonly string[], rows: readonly Row[]): number | undefined {
  if (headings.some((heading) => roleOf(heading) === 'number')) return undefined
  const preferred = preferredHeadings(headings)
  const column = headings.findIndex(
    (heading, i) =>
      /^(?:n[or°]?|num|number|numm?er|numero|cislo|broj|номер|#)$/.test(headingKey(heading) || heading) &&
      preferred.includes(headings[i - 1] ?? '') &&
      ['street', 'whole'].includes(roleOf(headings[i - 1] ?? '') ?? ''),
  )
  if (column === -1) return undefined
  const streets = rows.map(({ cells }) => cells[column - 1] ?? '').filter((cell) => cell !== '')
  const numbered = streets.filter((street) => /\d\p{L}?(?:$|[\s,])/u.test(street.replace(NUMBER_IN_NAME, '')))
  return 2 * numbered.length < streets.length ? column : undefined
}

/** Maps each part of an address to the heading of its column. */
export type AddressColumns = ReadonlyMap<Role, string>

/**
 * Finds the columns that hold the address. Returns undefined if they do not give enough of an address to
 * deliver a letter.
 */
export function addressColumns(headings: readonly string[]): AddressColumns | undefined {
  const columns = new Map<Role, string>()
  for (const heading of headings) {
    const role = roleOf(heading)
    if (role !== undefined && !columns.has(role)) columns.set(role, heading)
  }
  const has = (part: AddressPart): boolean => columns.has(part) || columns.has(`mailing ${part}`)
  return has('whole') || ((has('street') || has('box')) && has('city')) ? columns : undefined
}

/** Finds the address that letters print. Of two columns for one part, it has the one with the plainer heading. */
export function letterAddress(headings: readonly string[]): AddressColumns | undefined {
  return addressColumns(preferredHeadings(headings))
}

/** Returns the plainest headings of each part: "City" is preferred to "Home city", and that to "City (old)". */
function preferredHeadings(headings: readonly string[]): readonly string[] {
  const ranked = headings.filter(isAddressHeading).map((heading) => ({
    heading,
    role: roleOf(heading),
    rank: /[(（]/.test(heading) ? 2 : Number(!PARTS.has(headingKey(heading).replace(/[_/]/g, ''))),
  }))
  return ranked
    .filter(({ role, rank }) => !ranked.some((other) => other.role === role && other.rank < rank))
    .map(({ heading }) => heading)
}

const PLACE_PARTS: readonly AddressPart[] = ['postcode', 'city', 'region', 'country']

/** Whether the only city follows the mailing address, as in "Address, Mailing address, City". */
function sharesPlace(columns: AddressColumns): boolean {
  const roles = [...columns.keys()]
  const first = roles.findIndex((role) => role === 'city' || role === 'postcode')
  const hasOwn = columns.has('mailing city') || columns.has('mailing postcode')
  return !hasOwn && (roles[first - 1] ?? '').startsWith('mailing')
}

const MAILING_STREETS: readonly Role[] = ['mailing whole', 'mailing street', 'mailing box']

/** Whether a text can be a postal address, unlike "same", "-" or an e-mail address. */
function isPostal(text: string): boolean {
  return /[\p{N}番号,\n]/u.test(text) && !/\S@\S/.test(text)
}

/**
 * Returns the columns that one voter's letter prints. A mailing address replaces the home address. If the
 * voter has no street at home, columns such as "City" belong to the mailing address.
 */
export function columnsFor(
  columns: AddressColumns,
  cells: Readonly<Record<string, string>>,
): ReadonlyMap<AddressPart, string> {
  const isFilled = (role: Role): boolean => columns.has(role) && (cells[columns.get(role)!] ?? '') !== ''
  const hasHome = isFilled('whole') || isFilled('street')
  const mailing = [...columns].flatMap(([role, one]) => (role.startsWith('mailing') ? [cells[one]] : []))
  const hasMailing = MAILING_STREETS.some(isFilled) && (!hasHome || isPostal(mailing.join(' ')))
  // Without a column for a second street, a heading such as "Post town" belongs to the only address.
  const isSingle = !MAILING_STREETS.some((role) => columns.has(role))
  const keepsPlace = hasMailing && sharesPlace(columns) && !/[,\n]/.test(mailing.join(' '))
  const chosen = new Map<AddressPart, string>()
  for (const [role, heading] of columns) {
    const part = role.replace('mailing ', '') as AddressPart
    const isShared = !hasHome || (keepsPlace && PLACE_PARTS.includes(part))
    const isReplaced = hasMailing && (!isShared || columns.has(`mailing ${part}`))
    if (role === part ? !isReplaced : hasMailing || (isSingle && !columns.has(part)))
      chosen.set(part, heading)
  }
  return chosen
}

/** Returns the voter's name and address as lines, in the usual order for the language. */
export function addressLines(
  name: string,
  address: AddressColumns,
  cells: Readonly<Record<string, string>>,
  language: string,
): readonly string[] {
  const columns = columnsFor(address, cells)
  const cell = (part: AddressPart): string => (columns.has(part) ? (cells[columns.get(part)!] ?? '') : '')
  // A bare "4B" or "9" needs its heading, as in "Apt 4B" and "PO Box 9".
  const labelled = (part: AddressPart): string =>
    /^$|\p{L}{2}|#/u.test(cell(part)) ? cell(part) : `${columns.get(part)} ${cell(part)}`
  if (/^ja\b/.test(language)) return japaneseLines(name, [...columns.keys()], cell)
  const [whole, street] = cell('street') === '' ? ['', cell('whole')] : [cell('whole'), cell('street')]
  const house = joined(/^(?:en|fr)\b/.test(language) ? [cell('number'), street] : [street, cell('number')])
  return [
    name,
    cell('extra'),
    whole,
    joined([house, labelled('apartment')], ', '),
    labelled('box'),
    ...placeLines(cell('postcode'), cell('city'), cell('region'), language),
    cell('country'),
  ]
    .flatMap((text) => text.split(/\r?\n/))
    .filter((line) => line !== '')
}

function placeLines(postcode: string, city: string, region: string, language: string): readonly string[] {
  if (/^en\b/.test(language)) return [joined([city, region, postcode])]
  return /^ru\b/.test(language) ? [city, region, postcode] : [joined([postcode, city]), region]
}

function joined(texts: readonly string[], separator = ' '): string {
  return texts.filter((text) => text !== '').join(separator)
}

/**
 * Returns a Japanese address: the postcode first, and the name with an honorific last. The parts in between
 * keep the order of their columns in the list of voters, and are joined without spaces if they contain kanji.
 */
function japaneseLines(
  name: string,
  parts: readonly AddressPart[],
  cell: (part: AddressPart) => string,
): readonly string[] {
  const postcode = cell('postcode').replace(/^(\d{3})(\d{4})$/, '$1-$2')
  const place = parts
    .filter((part) => !['postcode', 'extra', 'apartment', 'box', 'country'].includes(part))
    .map(cell)
    .filter((text) => text !== '')
    // Numbers from two columns must not run together: block 2 and house 3 are 2-3.
    .map((text, i, all) => (/\p{Nd}$/u.test(text) && /^\p{Nd}/u.test(all[i + 1] ?? '') ? `${text}-` : text))
  return [
    postcode === '' || postcode.startsWith('〒') ? postcode : `〒${postcode}`,
    ...place.join(/\p{Script=Han}/u.test(place.join('')) ? '' : ' ').split(/\r?\n/),
    joined([cell('extra'), cell('apartment')]),
    cell('box'),
    cell('country'),
    `${name} 様`,
  ].filter((line) => line !== '')
}
