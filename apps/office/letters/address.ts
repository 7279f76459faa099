/** Builds a voter's postal address from the columns of the list of voters. */
import { headingKey } from '../reading/headings.ts'

type AddressPart = 'whole' | 'extra' | 'street' | 'number' | 'postcode' | 'city' | 'region' | 'country'

const WORDS: Readonly<Record<AddressPart, string>> = {
  whole: `address postaladdress mailingaddress adresse postadresse anschrift postanschrift direccion
    domicilio indirizzo endereco morada adres adress osoite adresa cim lakcim adrese aadress адрес
    адреса διεύθυνση 住所 住所1 地址 通讯地址 주소 כתובת العنوان آدرس`,
  extra:
    'address2 addressline2 careof co adresszusatz zusatz complement complementdadresse 住所2 方書 建物名 建物',
  street: `street streetaddress address1 addressline1 strasse strassehausnummer strasseundhausnummer
    strassenr strasseundnr rue voie calle via rua straat gade gate gata katu ulica ulice utca улица
    вулиця οδός 街道 番地 町名 町名番地 丁目番地`,
  number: 'housenumber houseno hausnummer hausnr numeroderue huisnummer husnummer numerocivico дом',
  postcode: `postcode postalcode zip zipcode plz postleitzahl codepostal cp codigopostal cap
    codicepostale cep postnummer postnr postinumero kodpocztowy psc iranyitoszam индекс почтовыйиндекс
    індекс ταχυδρομικόςκώδικας τκ 郵便番号 邮编 邮政编码 우편번호 מיקוד الرمزالبريدي`,
  city: `city town place ort stadt wohnort ville commune ciudad localidad poblacion citta comune cidade
    localidade plaats woonplaats by stad ort kaupunki miasto miejscowosc mesto obec varos telepules
    город місто πόλη 市 市区町村 城市 도시 עיר المدينة شهر`,
  region: '都道府県 都道府県名',
  country: 'country land pays pais paese kraj maa страна країна χώρα 国 国家 국가 מדינה البلد کشور',
}

const PARTS: ReadonlyMap<string, AddressPart> = new Map(
  (Object.entries(WORDS) as [AddressPart, string][]).flatMap(([part, words]) =>
    words.split(/\s+/).map((word) => [headingKey(word), part] as const),
  ),
)

/** Maps each part of an address to the heading of its column. */
export type AddressColumns = ReadonlyMap<AddressPart, string>

/**
 * Finds the columns that hold the address. Returns undefined if they do not give enough of an address to
 * deliver a letter.
 */
export function addressColumns(headings: readonly string[]): AddressColumns | undefined {
  const columns = new Map<AddressPart, string>()
  for (const heading of headings) {
    const part = PARTS.get(headingKey(heading))
    if (part !== undefined && !columns.has(part)) columns.set(part, heading)
  }
  return columns.has('whole') || (columns.has('street') && columns.has('city')) ? columns : undefined
}

/** Returns the voter's name and address as lines, in the usual order for the language. */
export function addressLines(
  name: string,
  columns: AddressColumns,
  cells: Readonly<Record<string, string>>,
  language: string,
): readonly string[] {
  const cell = (part: AddressPart): string => cells[columns.get(part) ?? ''] ?? ''
  if (/^ja\b/.test(language)) return japaneseLines(name, [...columns.keys()], cell)
  const order = (first: string, second: string, isSwapped: boolean): string =>
    (isSwapped ? [second, first] : [first, second]).filter((text) => text !== '').join(' ')
  const isEnglish = /^en\b/.test(language)
  const isRussian = /^ru\b/.test(language)
  return [
    name,
    cell('extra'),
    ...cell('whole').split(/\r?\n/),
    order(cell('street'), cell('number'), isEnglish || /^fr\b/.test(language)),
    ...(isRussian ? [cell('city'), cell('postcode')] : [order(cell('postcode'), cell('city'), isEnglish)]),
    cell('region'),
    cell('country'),
  ].filter((line) => line !== '')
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
  const place = parts.filter((part) => !['postcode', 'extra', 'country'].includes(part)).map(cell)
  return [
    postcode === '' || postcode.startsWith('〒') ? postcode : `〒${postcode}`,
    ...place.join(/\p{Script=Han}/u.test(place.join('')) ? '' : ' ').split(/\r?\n/),
    cell('extra'),
    cell('country'),
    `${name} 様`,
  ].filter((line) => line !== '')
}
