/** Cleans and compares voters' names, which different people and programs write in different ways. */
import { normalised } from '../../../../core/base/unicode.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { VOTER_NAME_LENGTH_MAX } from '../../base/limits.ts'
import { asciiDigits } from '../tables/numbers.ts'

/**
 * Matches invisible marks that programs put into cells, such as direction marks and byte-order marks. The
 * zero-width joiner and non-joiner are not matched, because they are part of the spelling of some names.
 */
const UNSEEN = /[\u061c\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff\u00ad]/g

/** Matches a text of Latin-1 in which only spaces and case can differ, as in most names and numbers. */
const PLAIN = /^[ -_a-~À-Þà-ÿ]*$/

/** Normalises a name: trims and collapses whitespace, composes accents (NFC) and removes invisible marks. */
export function cleanName(name: string): string {
  return normalised(name, 'NFC').replace(UNSEEN, '').replace(/\s+/gu, ' ').trim()
}

/**
 * Whether a name contains a Unicode direction override that makes the name display in reverse order. A
 * left-to-right override counts only if the name contains right-to-left letters, because phones also put that
 * override around ordinary numbers.
 */
export function hasReversedText(name: string): boolean {
  const hasRightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/.test(name)
  return name.includes('\u202e') || (name.includes('\u202d') && hasRightToLeft)
}

/**
 * Returns a key for comparing names. The key ignores whitespace, case, character width, zero-width joiners,
 * the way accents are encoded, and the style of apostrophes and dashes.
 */
export function nameKey(name: string): string {
  if (PLAIN.test(name)) return name.replaceAll(' ', '').toLowerCase()
  return normalised(cleanName(name), 'NFKC')
    .replace(/[\s\u200c\u200d]+/gu, '')
    .replace(/[‘’ʼ`´]/g, "'")
    .replace(/[‐‑‒–—−]/g, '-')
    .toUpperCase()
    .toLowerCase()
    .replace(/\u0307/g, '')
}

/**
 * Like `nameKey`, but also ignores commas and the order of the words, as in "Falk, Ines". A text with digits
 * keeps its order, because "Block 1 Flat 2" is not "Block 2 Flat 1".
 */
export function unorderedKey(name: string): string {
  if (/\p{N}/u.test(name)) return nameKey(name)
  return name
    .split(/[\s,，、،]+/u)
    .map(nameKey)
    .filter(Boolean)
    .sort()
    .join(' ')
}

/**
 * Like `nameKey`, but writes a typed 1,042 or 1.042,00 as 1042. Use it to raise a warning, never to match.
 */
export function numberKey(text: string): string {
  const key = nameKey(text)
  const [, whole] = /^(\d+|\d{1,3}(?:[.,'٬]\d{3})+)(?:[.,٫]00?)?$/.exec(asciiDigits(key)) ?? []
  return whole?.replace(/\D/g, '') ?? key
}

/** Returns what is wrong with a voter's name or id, or undefined if nothing is. */
export function voterNameError(name: string): TranslatableMessage | undefined {
  if (name === '') return say.voterName.missing
  if ([...name].length > VOTER_NAME_LENGTH_MAX) return say.voterName.long({ most: VOTER_NAME_LENGTH_MAX })
  if (!/[\p{L}\p{N}\p{Co}]/u.test(name)) return say.voterName.noLetter({ name })
  return /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]/u.test(name) ? say.voterName.control : undefined
}
