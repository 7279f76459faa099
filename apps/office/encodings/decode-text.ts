/**
 * Decodes text files that users supply. Supports UTF-8 and UTF-16, with or without a byte-order mark, and the
 * code pages of older spreadsheet programs. If several code pages fit about equally well, the file is
 * refused, and the error shows how the two best ones decode a cell.
 */
import {
  type CodedError,
  ok,
  type Result,
  refuse,
  unicodeText,
  withPlainLineEnds,
} from '../../../core/base/index.ts'
import { ambiguousListError } from './ambiguous-list.ts'
import { ALIASES, type CodePage, DOUBLE_BYTE_PAGES, SINGLE_BYTE_PAGES } from './code-pages.ts'

export interface DecodedText {
  /** The text without a byte-order mark. Lines end in \n. */
  readonly text: string
  /** The name of the text's encoding, such as `utf-8` or `windows-1252`. */
  readonly encoding: string
}

export type TextRejection = CodedError<'file-unreadable'>

/** Decodes a text in the given encoding, or else detects the encoding. */
export function readTextBytes(bytes: Uint8Array, encoding?: string): Result<DecodedText, TextRejection> {
  const binary = detectBinaryKind(bytes)
  if (binary !== undefined)
    return refuse('file-unreadable', `this is ${binary}; open it, and save it as plain text in UTF-8`)
  if (encoding !== undefined) return decodeAs(bytes, encoding)

  const unicode = decodeUnicode(bytes)
  if (unicode !== undefined) return refuseGarbled(unicode) ?? ok(unicode)
  return refuseDamaged(bytes, 4) ?? decodeLegacy(bytes)
}

/**
 * Identifies a file that is not plain text from its first bytes, and returns a description such as "a PDF".
 * Returns undefined for plain text.
 */
export function detectBinaryKind(bytes: Uint8Array): string | undefined {
  const start = latin1(bytes.subarray(0, 512))
  if (start.startsWith('PK\x03\x04')) {
    const names = latin1(bytes.subarray(0, SAMPLE_BYTES)) + latin1(bytes.subarray(-SAMPLE_BYTES))
    if (names.includes('word/')) return 'a Word document (.docx)'
    if (names.includes('opendocument.text')) return 'a text document (.odt)'
    return names.includes('xl/') || names.includes('opendocument.spreadsheet') ? 'a workbook' : 'a ZIP file'
  }

  // Excel stores an encrypted workbook in the same container format as .xls and .doc files.
  if (start.startsWith('\xd0\xcf\x11\xe0')) {
    const content = Buffer.from(bytes.subarray(0, 1 << 16))
    if (content.includes(Buffer.from('EncryptedPackage', 'utf16le'))) return 'a workbook with a password'
    return Buffer.from(bytes).includes(Buffer.from('WordDocument', 'utf16le'))
      ? 'a file of an old version of Word (.doc)'
      : 'a file of an old version of Excel (.xls)'
  }

  // The oldest .xls files have no container. They begin with the type and length of their first record.
  if (['\t\0\x04\0', '\t\x02\x06\0', '\t\x04\x06\0', '\t\x08\x06\0'].includes(start.slice(0, 4)))
    return 'a file of an old version of Excel (.xls)'
  if (start.startsWith('%PDF')) return 'a PDF'
  if (/^(?:\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBP|II\*\0|MM\0\*|\0{3}.ftyp(?:hei|avi|mif))/s.test(start))
    return 'a picture'
  if (start.startsWith('{\\rtf')) return 'a text with formats (.rtf)'
  if (/^\s*(?:<!doctype html|<html|<table|<\?xml)/i.test(start.replace('\xef\xbb\xbf', '')))
    return 'a web page or XML, whatever its name says'
  return undefined
}

function decodeAs(bytes: Uint8Array, requested: string): Result<DecodedText, TextRejection> {
  const name = ALIASES[requested.toLowerCase()] ?? requested.toLowerCase()
  const page = SINGLE_BYTE_PAGES.find((known) => known.name === name) ?? { name, alphabets: [] }

  let text: string | undefined
  try {
    text = decode(bytes, page)
  } catch {
    return refuse('file-unreadable', `there is no encoding "${requested}"; known are ${KNOWN}`)
  }
  return text === undefined
    ? refuse('file-unreadable', `it is not encoded in ${name}; leave out the encoding, or name another`)
    : ok({ text, encoding: name })
}

const KNOWN = [
  'utf-8',
  'utf-16le',
  ...[...SINGLE_BYTE_PAGES, ...DOUBLE_BYTE_PAGES].map(({ name }) => name),
].join(', ')

/**
 * Decodes bytes; undefined if they are not valid in the encoding. Throws a `RangeError` if the encoding is
 * unknown.
 */
function decode(bytes: Uint8Array, { name, high }: Pick<CodePage, 'name' | 'high'>): string | undefined {
  if (high !== undefined)
    return withPlainLineEnds(latin1(bytes)).replace(
      /[\x80-\xff]/g,
      (byte) => high[byte.charCodeAt(0) - 128] ?? '',
    )
  const decoder = new TextDecoder(name, { fatal: true })
  try {
    return withPlainLineEnds(decoder.decode(bytes))
  } catch {
    return undefined
  }
}

function latin1(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1')
}

/** Decodes UTF-8, UTF-16 and ISO-2022-JP, which can be recognised for certain. */
function decodeUnicode(bytes: Uint8Array): DecodedText | undefined {
  const unicode = unicodeText(bytes)
  if (unicode === undefined) return undefined
  const text = unicode.text.replaceAll('\0', '')
  const japanese = text.includes('\u001b$') ? decode(bytes, { name: 'iso-2022-jp' }) : undefined
  return japanese === undefined ? { ...unicode, text } : { text: japanese, encoding: 'iso-2022-jp' }
}

/**
 * Returns an error if the text looks like UTF-8 with a few damaged bytes. That is the case if it has at least
 * `share` intact non-ASCII characters for each damaged character.
 */
function refuseDamaged(bytes: Uint8Array, share: number): Result<never, TextRejection> | undefined {
  const text = withPlainLineEnds(new TextDecoder().decode(bytes))
  const lost = text.match(/\ufffd+/g)?.length ?? 0
  const intact = text.match(/[^\0-\x7f\ufffd]/gu)?.length ?? 0
  if (lost === 0 || intact < lost * share) return undefined

  const at = text.indexOf('\ufffd')
  return refuse(
    'file-unreadable',
    `line ${lineAt(text, at)}: a letter is damaged (${quoteAround(text, at)}); ` +
      'correct it, and save the file in UTF-8',
  )
}

/**
 * Returns an error if another program has decoded the text wrongly and saved it again ("MÃ¼ller"). Such a
 * file has a valid encoding, but the names in it are garbled.
 */
function refuseGarbled({ text }: DecodedText): Result<never, TextRejection> | undefined {
  const lost = text.indexOf('\ufffd')
  if (lost !== -1)
    return refuse(
      'file-unreadable',
      `line ${lineAt(text, lost)}: letters were lost when the file was saved (${quoteAround(text, lost)}); ` +
        'save it again from its source as "CSV UTF-8" or .xlsx',
    )

  // Matches a UTF-8 sequence of two or three bytes that was misread as windows-1252. The pattern excludes an
  // accented letter followed by quotation marks, dashes or no-break spaces, because that also occurs in
  // correct text, such as "marché »".
  const twice =
    /[ÂÃÄÅÎÏÐÑ](?![\u00a0»«“”‘’…–—])[\u0080-\u00bf‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]|(?<!\p{Lu})[ÂÃ]\u00a0|[ãäåæçèé](?![\u00a0»«“”‘’…–—]{2})[\u0080-\u00bf‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]{2}/u.exec(
      text,
    )
  if (twice === null) return undefined
  return refuse(
    'file-unreadable',
    `line ${lineAt(text, twice.index)}: the letters are garbled (${quoteAround(text, twice.index)}), ` +
      'because a program opened the file in the wrong encoding and saved it; ' +
      'save it again from its source as "CSV UTF-8" or .xlsx',
  )
}

function lineAt(text: string, index: number): number {
  return text.slice(0, index).split('\n').length
}

/** Quotes the cell around a position in a text, for an error message. */
function quoteAround(text: string, index: number): string {
  const start = /[^\r\n,;\t"]*$/.exec(text.slice(Math.max(0, index - 40), index))?.[0] ?? ''
  const end = /^[^\r\n,;\t"]*/.exec(text.slice(index, index + 40))?.[0] ?? ''
  return `"${start}${end}"`
}

const ADVICE =
  'save it in UTF-8 (in Excel as "CSV UTF-8" or .xlsx). ' +
  'The encoding of a list of voters can also be given with --encoding'

/** A text decoded with one code page. `fit` is about 1 if every word fits a language of the code page. */
interface Reading extends DecodedText {
  readonly fit: number
}

/** Minimum `fit` of the best code page, and the minimum margin by which it must beat the second best. */
const FIT_MIN = 0.65
const LEAD_MIN = 0.1
/**
 * The penalty that is subtracted from the `fit` of a rarely used code page, if there is enough text to judge.
 */
const RARE_LAG = 0.15
/**
 * Minimum number of distinct words with non-ASCII letters that a text must have before a common code page is
 * preferred to a rare one.
 */
const EVIDENCE_MIN = 3

/** Decodes a text that is not Unicode, with the code page that gives the most plausible words. */
function decodeLegacy(bytes: Uint8Array): Result<DecodedText, TextRejection> {
  const sample = bytes.subarray(0, SAMPLE_BYTES)
  const raw = latin1(sample)

  const readings: Reading[] = []
  for (const page of SINGLE_BYTE_PAGES) {
    const text = decode(sample, page)
    if (text !== undefined) readings.push({ text, encoding: page.name, fit: scoreSingleByte(text, page) })
  }
  for (const { name, usual } of DOUBLE_BYTE_PAGES) {
    // The sample may end in the middle of a character.
    const text = decode(sample, { name }) ?? decode(sample.subarray(0, -1), { name })
    if (text !== undefined)
      readings.push({
        text,
        encoding: name,
        fit: mixesScripts(text)
          ? 0
          : scoreDoubleByte(raw, usual) +
            (hasAlphabet(text) ? RARE_LAG : 0) -
            (isKorean(name, text) || isShort(raw) ? 0 : RARE_LAG),
      })
  }

  readings.sort((a, b) => b.fit - a.fit)
  const [best] = readings
  const rival = readings.find(({ text }) => text !== best?.text)
  if (best === undefined || best.fit < FIT_MIN)
    return (
      refuseDamaged(bytes, 1) ??
      ambiguousListError(
        'file-unreadable',
        'encoding',
        `it is neither Unicode nor in a code page that its letters show (see line ${findOddLine(bytes)}); ` +
          ADVICE,
      )
    )
  if (rival !== undefined && best.fit - rival.fit < LEAD_MIN)
    return ambiguousListError('file-unreadable', 'encoding', describeDoubt(best, rival))
  return decodeAs(bytes, best.encoding)
}

/** Returns the number of the first line that is not valid UTF-8. */
function findOddLine(bytes: Uint8Array): number {
  const text = withPlainLineEnds(new TextDecoder().decode(bytes))
  return lineAt(text, Math.max(0, text.indexOf('\ufffd')))
}

/** Maximum number of bytes that are examined, which is enough to recognise the language. */
const SAMPLE_BYTES = 1 << 18

function describeDoubt(best: Reading, rival: Reading): string {
  const a = best.text.split(/[\r\n,;\t"]+/)
  const b = rival.text.split(/[\r\n,;\t"]+/)
  const at = a.findIndex((cell, i) => cell !== b[i])
  return (
    'its encoding is unclear: ' +
    `a cell reads "${a[at] ?? ''}" in ${best.encoding} and "${b[at] ?? ''}" in ${rival.encoding}; ${ADVICE}`
  )
}

/**
 * Scores from 0 to 1 how well a single-byte code page fits a text. The score is the average over all words
 * with non-ASCII letters. The text's language is assumed to be the code page's language that fits the most
 * words. A word scores 1 if it fits that language, and 0.5 if it only fits another language of the code page.
 */
function scoreSingleByte(text: string, { alphabets, misfit, isRare }: CodePage): number {
  // The pattern also matches pure ASCII words, which the next line filters out. Otherwise the search would
  // restart at each character of such a word, which is slow.
  const runs = text.match(/[\p{L}\p{M}'’]*[^\p{ASCII}\s]+[\p{L}\p{M}'’]*|[A-Za-z']+/gu) ?? []
  const words = runs.filter((word) => /\P{ASCII}/u.test(word))
  if (words.length === 0) return 0

  let known = 0
  const counts = alphabets.map(() => 0)
  for (const word of words) {
    if (/^[“”„‘’–—…«»§°ºª№€\u00a0·]+$/.test(word)) {
      known++
      for (const i of counts.keys()) counts[i]!++
      continue
    }
    if (misfit?.test(word) || !hasPlainShape(word)) continue
    const letters = word.toLowerCase().replace(/[\p{ASCII}“”„‘’–—«»\u00a0·]/gu, '')
    const fitting = alphabets.map((alphabet) => [...letters].every((letter) => alphabet.includes(letter)))
    if (fitting.includes(true)) known++
    for (const [i, fits] of fitting.entries()) if (fits) counts[i]!++
  }

  const fit = (Math.max(...counts) + known) / 2 / words.length
  const areFew = new Set(words).size < EVIDENCE_MIN
  // If there are only a few words, every word must fit, or the code page is rejected.
  if (areFew && fit < 1) return 0
  return isRare && !areFew ? fit - RARE_LAG : fit
}

const VOWELS = 'aeiouyàáâãäåæèéêëìíîïòóôõöøùúûüýÿœāăąēėęěīįıőūůűų'

/**
 * Whether a word looks real. It must be in lower case, capitalised or all in capitals. Each non-ASCII
 * consonant in the middle of the word must be next to a vowel.
 */
function hasPlainShape(word: string): boolean {
  if (/[\u0080-\u009f]|(?:\p{L}[“”„‘«»§№€·]*|^)[–—…]+\p{L}|\p{L}[“”„‘«»§№€·]+\p{L}/u.test(word)) return false
  // Reject Cyrillic or Greek words in lower case, because a name begins with a capital.
  if (/^(?=\p{Ll})[\p{Script=Cyrillic}\p{Script=Greek}]/u.test(word)) return false
  // A capital A to Z can follow a small letter, as in McDonald, but a non-ASCII capital cannot.
  if (/\p{Ll}(?![A-Z])\p{Lu}|[à-öø-ÿ]\p{Lu}|\p{Lu}(?![A-Z])\p{Lu}\p{Ll}/u.test(word)) return false

  const letters = word.toLowerCase()
  if (!/[a-z]/.test(letters)) return true
  if (mixesScripts(letters)) return false
  for (let i = 0; i < letters.length; i++) {
    const letter = letters[i]!
    if (letter <= '\x7f' || !/\p{L}/u.test(letter)) continue
    const sides = [letters[i - 1], letters[i + 1]].filter((side) => side !== undefined && /\p{L}/u.test(side))
    const isVowel = VOWELS.includes(letter)
    if (!isVowel && sides.length === 2 && !sides.some((side) => VOWELS.includes(side!))) return false
  }
  return true
}

/** Whether a text has too few non-ASCII bytes to prefer one code page to another. */
function isShort(raw: string): boolean {
  return (raw.match(/[\x80-\xff]/g)?.length ?? 0) < 4 * EVIDENCE_MIN
}

/**
 * Whether a text decoded with an Asian code page has capitalised Cyrillic or Greek words. A wrong code page
 * never produces such words.
 */
function hasAlphabet(text: string): boolean {
  return /\p{Lu}(?<=[\p{Script=Cyrillic}\p{Script=Greek}])[\p{Script=Cyrillic}\p{Script=Greek}]{2}/u.test(
    text,
  )
}

/**
 * Whether the code page is EUC-KR and the decoded text is really Korean. Korean is preferred to Chinese if
 * both fit. The reason is that Korean bytes also decode to common characters in a Chinese code page, whereas
 * Chinese bytes hardly ever decode to nothing but Korean syllables.
 */
function isKorean(page: string, text: string): boolean {
  return page === 'euc-kr' && new Set(text.match(/\p{Script=Hangul}/gu)).size >= 2 * EVIDENCE_MIN
}

/** Whether any word in the text mixes Latin and other letters, which indicates a wrong code page. */
function mixesScripts(text: string): boolean {
  return /[A-Za-z](?!\p{Script=Latin})\p{L}|(?!\p{Script=Latin})\p{L}[A-Za-z]/u.test(text)
}

/** Returns the fraction of the non-ASCII bytes that belong to the code page's common characters (`usual`). */
function scoreDoubleByte(raw: string, usual: RegExp): number {
  // A two-byte character begins with a byte above 127, and its second byte may be ASCII.
  let covered = 0
  let total = 0
  for (const run of raw.match(/(?:[\x80-\xff][\x40-\xff]?)+/g) ?? []) {
    total += run.length
    for (const pair of run.match(usual) ?? []) covered += pair.length
  }
  return total === 0 ? 0 : covered / total
}
