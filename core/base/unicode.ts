/**
 * Decodes text files as editors and Windows programs save them: UTF-8 or UTF-16, with or without a byte-order
 * mark.
 */
import { jsonOf } from './bytes.ts'

export interface UnicodeText {
  /** The text without its byte-order mark. Lines end in \n. */
  readonly text: string
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be'
}

/** Decodes a text. Undefined if the bytes are not Unicode. */
export function unicodeText(bytes: Uint8Array): UnicodeText | undefined {
  const encoding = detectEncoding(bytes)
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes)
    return { text: withPlainLineEnds(text).replace(/^\ufeff+/, ''), encoding }
  } catch {
    return undefined
  }
}

/**
 * Parses a JSON file that an editor may have saved as UTF-16 or with a byte-order mark. Returns undefined if
 * the bytes are not JSON.
 */
export function unicodeJson(bytes: Uint8Array): unknown {
  return jsonOf(unicodeText(bytes)?.text ?? '')
}

/**
 * Maximum number of consecutive accents (combining marks) that `normalised` keeps. No real text has that
 * many.
 */
const MAX_ACCENTS = 256
/**
 * Matches a run of accents. The half-width Japanese sound marks U+FF9E and U+FF9F are included, because they
 * normalise to accents. The run's length is limited, because the regular expression uses stack space for each
 * character.
 */
const ACCENTS = /[\p{M}\uff9e\uff9f]{1,4096}/gu

/**
 * Normalises a text of any length. Very long runs of accents are shortened first, because normalisation sorts
 * each run in quadratic time.
 */
export function normalised(text: string, form: 'NFC' | 'NFKC' | 'NFKD'): string {
  if (text.length <= MAX_ACCENTS) return text.normalize(form)

  let end = -1
  const short = text.replace(ACCENTS, (run: string, at: number) => {
    const goesOn = at === end
    end = at + run.length
    return goesOn ? '' : [...run].slice(0, MAX_ACCENTS).join('')
  })
  return short.normalize(form)
}

/** Converts the line ends of Windows and of old Macintoshes to \n. */
export function withPlainLineEnds(text: string): string {
  return text.includes('\r') ? text.replace(/\r\n?/g, '\n') : text
}

/** Maximum number of bytes examined to recognise UTF-16. */
const SAMPLE_BYTES = 1 << 16

/**
 * Detects the encoding. UTF-16 without a byte-order mark is recognised by the zero bytes in its spaces,
 * separators and line ends. UTF-8 text normally has no zero bytes, although some programs leave a few behind
 * after a table cell.
 */
function detectEncoding(bytes: Uint8Array): UnicodeText['encoding'] {
  const [first, second] = bytes
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'

  const sample = bytes.subarray(0, SAMPLE_BYTES)
  let even = 0
  let odd = 0
  for (const [i, byte] of sample.entries())
    if (byte === 0) {
      if (i % 2 === 0) even++
      else odd++
    }

  if ((even + odd) * 20 < sample.length || bytes.length % 2 === 1) return 'utf-8'
  return odd > even ? 'utf-16le' : 'utf-16be'
}
