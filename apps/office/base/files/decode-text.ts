/**
 * Decodes the text files that users supply. `jschardet` names the code page of a file that is not Unicode.
 * Names are too short for a sure guess, so a person confirms it by some cells, and a script needs a minimum score.
 */

import iconv from 'iconv-lite'
import { detectAll } from 'jschardet'
import { countDistinct, sortBy, sortNumbers } from '../../../../core/base/lists.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import { unicodeText, withPlainLineEnds } from '../../../../core/base/unicode.ts'
import { say, type TranslatableMessage } from '../diagnostics/message.ts'
import { refusal } from '../diagnostics/refusal.ts'
import { ambiguousListError } from './ambiguous-list.ts'

export interface DecodedText {
  /** The text without a byte-order mark. Lines end in \n. */
  readonly text: string
  /** The name of the text's encoding, such as `utf-8` or `windows-1252`. */
  readonly encoding: string
}

export type TextRejection = CodedError<'file-unreadable'>

/** The code pages in which Windows saves text. `jschardet` confuses the others, so they need a person's yes. */
const WINDOWS_PAGES = [
  ...[1252, 1250, 1251, 1253, 1254, 1255, 1256, 1257].map((number) => `windows-${number}`),
  ...['cp874', 'cp932', 'gb18030', 'big5', 'cp949'],
]
const CODE_PAGES = [...WINDOWS_PAGES, 'macintosh', 'koi8-r', 'ibm866', 'cp850', 'cp852']

const OWN_NAMES: Readonly<Record<string, string>> = { macroman: 'macintosh', cp866: 'ibm866' }

/** Minimum score of a guess that no person confirms. `jschardet` often gives a right one less than 0.1. */
const CONFIDENCE_MIN = 0.03

/** Maximum number of readings in an error, and of cells that show a reading. */
const EXAMPLES_MAX = 3

/** Decodes a text in the given encoding. Without one, refuses a text whose encoding is unclear. */
export function readTextBytes(bytes: Uint8Array, encoding?: string): Result<DecodedText, TextRejection> {
  const binary = detectBinaryKind(bytes)
  if (binary) return refusal('file-unreadable', binaryMessage(binary, say.lists.notText))
  if (isTooDeep(bytes)) return refusal('file-unreadable', say.files.deep({ max: JSON_DEPTH_MAX }))
  if (encoding !== undefined) return decodeAs(bytes, encoding.toLowerCase())

  const unicode = unicodeText(bytes)
  if (unicode) return refuseGarbled({ ...unicode, text: unicode.text.replaceAll('\0', '') })

  const [best] = guessCodePages(bytes)
  const isLikely = best && best.confidence >= CONFIDENCE_MIN && WINDOWS_PAGES.includes(best.encoding)
  const decoded = isLikely ? decodeAs(bytes, best.encoding) : undefined
  if (decoded?.ok) return refuseGarbled(decoded.value)

  const spellings = listSpellings(bytes).slice(0, EXAMPLES_MAX)
  return ambiguousListError('file-unreadable', 'encoding', say.lists.unclearEncoding, 'choose-encoding', {
    spellings,
  })
}

/** Maximum depth of a file of JSON. `JSON.parse` has no limit, and needs gigabytes for a large file of brackets. */
const JSON_DEPTH_MAX = 1000

function isTooDeep(bytes: Uint8Array): boolean {
  if (!/^[\s\xef\xbb\xbf]*[[{]/.test(latin1(bytes.subarray(0, 64)))) return false
  for (let at = 0, depth = 0, isText = false; at < bytes.length; at++) {
    const sign = String.fromCharCode(bytes[at]!)
    if (sign === '"') isText = !isText
    else if (isText) at += Number(sign === '\\')
    else if (sign === ']' || sign === '}') depth--
    else if ((sign === '[' || sign === '{') && ++depth > JSON_DEPTH_MAX) return true
  }
  return false
}

/** Decodes a text that must not rest on a guess, such as a draft, which cannot be corrected once it is published. */
export function readUnicode(bytes: Uint8Array): Result<string, TextRejection> {
  if (hasCodePage(bytes)) return refusal('file-unreadable', say.lists.notUnicode)
  const read = readTextBytes(bytes)
  return read.ok ? ok(read.value.text) : read
}

/** Returns the best guess for a person to confirm; undefined if the text is Unicode, or damaged Unicode. */
export function offerEncoding(bytes: Uint8Array): string | undefined {
  const [best] = hasCodePage(bytes) ? listSpellings(bytes) : []
  const decoded = best && decodeAs(bytes, best.encoding)
  return decoded?.ok && refuseGarbled(decoded.value).ok ? decoded.value.encoding : undefined
}

/** Whether a file is a text in a code page, unlike a workbook or a text in Unicode. */
export function hasCodePage(bytes: Uint8Array): boolean {
  return !detectBinaryKind(bytes) && !unicodeText(bytes)
}

function guessCodePages(bytes: Uint8Array): readonly { encoding: string; confidence: number }[] {
  return detectAll(bytes, { detectEncodings: CODE_PAGES, minimumThreshold: 0 }).flatMap(
    ({ encoding, confidence }) => {
      const name = encoding?.toLowerCase()
      return name ? { encoding: OWN_NAMES[name] ?? name, confidence } : []
    },
  )
}

function decodeAs(bytes: Uint8Array, encoding: string): Result<DecodedText, TextRejection> {
  const decode = findDecoder(encoding)
  if (decode === undefined) {
    const known = ['utf-8', 'utf-16le', ...CODE_PAGES].join(', ')
    return refusal('file-unreadable', say.lists.unknownEncoding({ encoding, known }))
  }
  const text = decode(bytes)
  // Windows itself accepts the five bytes that windows-1252 leaves undefined.
  return text.includes('\ufffd') && encoding !== 'windows-1252'
    ? refusal('file-unreadable', say.lists.otherEncoding({ encoding }))
    : ok({ text: withPlainLineEnds(text), encoding })
}

/**
 * Prefers the decoders of Node.js, by which stored lists were read: `iconv-lite` has other characters in Big5.
 * But Node.js lacks some pages.
 */
function findDecoder(encoding: string): ((bytes: Uint8Array) => string) | undefined {
  try {
    const decoder = new TextDecoder(encoding)
    if (decoder.encoding !== 'windows-1252') return (bytes) => decoder.decode(bytes)
    // Its five undefined bytes are lost letters, and not control characters.
    return (bytes) => decoder.decode(bytes).replace(/[\x80-\x9f]/g, '\ufffd')
  } catch {
    return iconv.encodingExists(encoding) ? (bytes) => iconv.decode(bytes, encoding) : undefined
  }
}

/** How some cells of a text read in one encoding. */
export interface Spelling {
  readonly encoding: string
  readonly cells: readonly string[]
}

/** Returns the different readings of a text that is not Unicode, the likeliest first. All show the same cells. */
export function listSpellings(bytes: Uint8Array): readonly Spelling[] {
  const likeliest = [...guessCodePages(bytes).map(({ encoding }) => encoding), ...CODE_PAGES]
  // A bar can also be the second byte of a character.
  const cells = latin1(bytes)
    .matchAll(/(?:[^\r\n,;\t"|]|(?<=[\x80-\xff])\|){1,1000}/g)
    .map(([cell]) => cell)
  const sample = Buffer.from([...cells.filter(isAffected).take(SAMPLE_CELLS)].join('\n'), 'latin1')
  const readings = new Map<string, { encoding: string; place: number }>()
  for (const encoding of CODE_PAGES) {
    const decoded = decodeAs(sample, encoding)
    if (!decoded.ok) continue
    const place = likeliest.indexOf(encoding)
    const reading = readings.getOrInsert(decoded.value.text, { encoding, place })
    reading.place = Math.min(place, reading.place)
  }

  const all = sortBy(readings, ([, { place }]) => place).map(([text, { encoding }]) => ({
    encoding,
    cells: text.split('\n').map(shorten),
  }))
  // The likeliest readings must differ in sight, and as many of the others as possible.
  const shown = chooseCells(all[0]?.cells.length ?? 0, (indexes) => {
    const countLooks = (some: readonly Spelling[]): number =>
      countDistinct(some, ({ cells }) => indexes.map((i) => cells[i]).join('\n'))
    const letters = countLetters(indexes.map((i) => all[0]!.cells[i]!))
    return countLooks(all.slice(0, EXAMPLES_MAX)) * 1e6 + countLooks(all) * 1e3 + letters
  })
  return all.map(({ encoding, cells }) => ({ encoding, cells: shown.map((i) => cells[i]!) }))
}

/** Picks the indexes of a few cells, one after the other, as long as one raises the score. */
function chooseCells(count: number, score: (indexes: readonly number[]) => number): readonly number[] {
  let best: readonly number[] = []
  for (let round = 0, most = 0; round < EXAMPLES_MAX; round++)
    for (let i = 0, chosen = best; i < count; i++) {
      const points = score([...chosen, i])
      if (points > most) [best, most] = [[...chosen, i], points]
    }
  return sortNumbers(best)
}

/** Counts the different characters that depend on the encoding. */
function countLetters(cells: readonly string[]): number {
  return new Set(cells.join('').match(/[^\0-\x7f]/gu)).size
}

function shorten(cell: string): string {
  return cell.trim().slice(0, EXAMPLE_LENGTH_MAX)
}

/** Maximum number of affected cells in which readings are compared, so that a long list is quick. */
const SAMPLE_CELLS = 5000

/** Maximum number of characters of a cell that shows a reading. */
const EXAMPLE_LENGTH_MAX = 60

function isAffected(cell: string): boolean {
  return /[^\0-\x7f]/.test(cell)
}

/** Names an encoding for a preview, with the cells that show most of the letters that depend on it. */
export function describeEncoding(encoding: string, cells: readonly string[], option = '--encoding'): string {
  const sample = [...cells.values().filter(isAffected).take(SAMPLE_CELLS).map(shorten)]
  const affected = chooseCells(sample.length, (indexes) => countLetters(indexes.map((i) => sample[i]!))).map(
    (i) => `"${sample[i]}"`,
  )
  return affected.length === 0 || encoding.startsWith('utf')
    ? `encoding ${encoding}`
    : `encoding ${encoding}, which reads ${affected.join(', ')} (if that is misspelt, give ${option})`
}

/** Maximum number of bytes at each end of a ZIP file that are searched for the names of its parts. */
const SAMPLE_BYTES = 1 << 18

/** Says what a file is, and how to save it instead. */
export function binaryMessage(kind: string, message = say.lists.notList): TranslatableMessage {
  return kind === 'locked' ? say.lists.locked : message({ kind: say.lists.kind({ kind }) })
}

/** Returns the kind of a file that is not plain text, such as `pdf`, from its first bytes. */
export function detectBinaryKind(bytes: Uint8Array): string | undefined {
  const start = latin1(bytes.subarray(0, 512))
  if (start.startsWith('PK\x03\x04')) {
    const names = latin1(bytes.subarray(0, SAMPLE_BYTES)) + latin1(bytes.subarray(-SAMPLE_BYTES))
    if (names.includes('word/')) return 'docx'
    if (names.includes('opendocument.text')) return 'odt'
    return names.includes('xl/') || names.includes('opendocument.spreadsheet') ? 'workbook' : 'zip'
  }

  // Excel stores an encrypted workbook in the same container format as .xls and .doc files.
  if (start.startsWith('\xd0\xcf\x11\xe0')) {
    const content = Buffer.from(bytes.subarray(0, 1 << 16))
    if (content.includes(Buffer.from('EncryptedPackage', 'utf16le'))) return 'locked'
    return Buffer.from(bytes).includes(Buffer.from('WordDocument', 'utf16le')) ? 'doc' : 'xls'
  }

  // The oldest .xls files have no container. They begin with the type and length of their first record.
  if (['\t\0\x04\0', '\t\x02\x06\0', '\t\x04\x06\0', '\t\x08\x06\0'].includes(start.slice(0, 4))) return 'xls'
  if (start.startsWith('%PDF')) return 'pdf'
  if (/^(?:\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBP|II\*\0|MM\0\*|\0{3}.ftyp(?:hei|avi|mif))/s.test(start))
    return 'picture'
  if (start.startsWith('{\\rtf')) return 'rtf'
  if (/^\s*(?:<!doctype html|<html|<table|<\?xml)/i.test(start.replace('\xef\xbb\xbf', ''))) return 'html'
  return undefined
}

/** Reads each byte as one character. */
export function latin1(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1')
}

/**
 * Returns an error if another program has decoded the text wrongly and saved it again ("MÃ¼ller"). Such a
 * file has a valid encoding, but the names in it are garbled.
 */
function refuseGarbled(decoded: DecodedText): Result<DecodedText, TextRejection> {
  const { text } = decoded
  const lost = text.indexOf('\ufffd')
  if (lost !== -1) return refuseCell(text, lost, say.lists.lettersLost)

  // Matches a UTF-8 sequence of two or three bytes that was misread as windows-1252. The pattern excludes an
  // accented letter followed by quotation marks, dashes or no-break spaces, because that also occurs in
  // correct text, such as "marché »".
  const twice =
    /[ÂÃÄÅÎÏÐÑ](?![\u00a0»«“”‘’…–—])[\u0080-\u00bf‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]|(?<!\p{Lu})[ÂÃ]\u00a0|[ãäåæçèé](?![\u00a0»«“”‘’…–—]{2})[\u0080-\u00bf‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]{2}/u.exec(
      text,
    )
  return twice ? refuseCell(text, twice.index, say.lists.garbled) : ok(decoded)
}

/** Refuses a text, and quotes the cell around a position in it. */
function refuseCell(
  text: string,
  index: number,
  message: typeof say.lists.garbled,
): Result<never, TextRejection> {
  const line = text.slice(0, index).split('\n').length
  const [start] = /[^\r\n,;\t"]*$/.exec(text.slice(Math.max(0, index - 40), index))!
  const [end] = /^[^\r\n,;\t"]*/.exec(text.slice(index, index + 40))!
  return refusal('file-unreadable', say.lists.atLine({ line, text: message({ text: start + end }) }))
}
