/**
 * Encodes and decodes a draft's *companion*: rules, translations and other terms for which a Belenios
 * election has no field. The last line of the election's description names the companion's hash, so the
 * election's hash, and with it every ballot, covers the companion.
 *
 * A companion is JSON with exactly one encoding. So a file cannot show one rule to a person and another one
 * to a program, for example by having a key twice.
 */

import { utf8 } from '../../base/bytes.ts'
import { checkedJson, list, object, text, throwJsonError } from '../../base/json/strict.ts'
import type { CodedError, Result } from '../../base/result.ts'
import { sha256Hex } from '../../base/sha256.ts'
import type { AnyQuestion } from '../question-types.ts'
import { type Appearance, requireAppearance } from './appearance.ts'
import { MAX_COMPANION_BYTES, MAX_TAG_LENGTH } from './limits.ts'
import { requireOptional } from './optional-fields.ts'
import { requireRules } from './parse.ts'
import {
  type ElectionSeries,
  type Provisions,
  requireProvisions,
  requireSeries,
  requireUuid,
} from './provisions.ts'
import type { ElectionRules } from './types.ts'

/**
 * For each language (BCP 47), a map from original texts to translations. Texts without a translation, such as
 * names, stay as they are.
 */
export type Translations = Readonly<Record<string, Readonly<Record<string, string>>>>

export interface Companion {
  readonly rules?: ElectionRules
  readonly translations?: Translations
  /** The voters' time zone, such as `Europe/Athens`. A device may not know the name. */
  readonly timeZone?: string
  readonly provisions?: Provisions
  readonly series?: ElectionSeries
  /** The uuid of the cancelled election of which this one is the corrected copy. */
  readonly corrects?: string
  readonly appearance?: Appearance
}

type Checked<T> = Result<T, CodedError<'draft-invalid'>>

const FORMAT = 1
const LINE = /(?:^|\n\n)Companion: ([0-9a-f]{64})$/

/** Checks a companion against the election's questions, and returns its text. */
export function encodeCompanion(companion: Companion, questions: readonly AnyQuestion[]): Checked<string> {
  return checkedJson('draft-invalid', () =>
    writeCompanion(parseCompanion(writeCompanion(companion), questions)),
  )
}

/** Reads a companion's text. Refuses it unless the election's description names its hash. */
export function decodeCompanion(
  encoded: string,
  election: { readonly description: string; readonly questions: readonly AnyQuestion[] },
): Checked<Companion> {
  return checkedJson('draft-invalid', () => {
    if (splitDescription(election.description).hash !== sha256Hex(utf8(encoded)))
      throwJsonError('companion', "the election's description does not name its hash")
    const companion = parseCompanion(encoded, election.questions)
    return writeCompanion(companion) === encoded
      ? companion
      : throwJsonError('companion', 'is not in its canonical form')
  })
}

/** Appends the line that names a companion's hash to a description. */
export function withCompanionLine(description: string, encoded: string): string {
  const line = `Companion: ${sha256Hex(utf8(encoded))}`
  return description === '' ? line : `${description}\n\n${line}`
}

/** Splits a description into the text that people read and, if it names one, the companion's hash. */
export function splitDescription(description: string): { readonly text: string; readonly hash?: string } {
  const match = LINE.exec(description)
  return match === null ? { text: description } : { text: description.slice(0, match.index), hash: match[1]! }
}

function writeCompanion({
  rules,
  timeZone,
  provisions,
  series,
  corrects,
  appearance,
  translations,
}: Companion): string {
  return JSON.stringify({
    format: FORMAT,
    rules,
    timeZone,
    provisions,
    series,
    corrects,
    appearance,
    translations: translations && translationPairs(translations),
  })
}

/** Writes translations as sorted pairs, because JavaScript reorders keys that look like numbers. */
export function translationPairs(translations: Translations): unknown {
  return sortEntries(translations).map(([language, texts]) => [language, sortEntries(texts)])
}

/** Reverses {@link translationPairs} for untrusted JSON. Call it only inside `checkedJson`. */
export function requireTranslations(json: unknown, readText: Read<string>): Translations {
  return requireMap(json, 'translations', requireTag, (texts, where) =>
    requireMap(texts, where, text, readText),
  )
}

function sortEntries<T>(map: Readonly<Record<string, T>>): readonly (readonly [string, T])[] {
  return Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1))
}

function parseCompanion(encoded: string, questions: readonly AnyQuestion[]): Companion {
  const bytes = utf8(encoded).length
  if (bytes > MAX_COMPANION_BYTES)
    throwJsonError('rules and translations', `${bytes} bytes altogether, at most ${MAX_COMPANION_BYTES}`)

  // The rules are read first. They can list the projects that the appearance is about.
  let rules: ElectionRules | undefined
  const readers = {
    rules: (json: unknown) => (rules = requireRules(json, questions)),
    timeZone: requireTag,
    provisions: requireProvisions,
    series: requireSeries,
    corrects: requireUuid,
    appearance: (json: unknown) => requireAppearance(json, questions, rules),
    translations: (json: unknown) => requireTranslations(json, text),
  }
  const fields = object(JSON.parse(encoded), 'companion', ['format'], Object.keys(readers))
  if (fields.format !== FORMAT) throwJsonError('companion', `its format must be ${FORMAT}`)
  return requireOptional(fields, readers)
}

type Read<T> = (json: unknown, where: string) => T

function requireMap<T>(
  json: unknown,
  where: string,
  readKey: Read<string>,
  read: Read<T>,
): Record<string, T> {
  const pairs = list(json, where, [0, MAX_COMPANION_BYTES], (pair, location) => {
    const [key, value] = list(pair, location, [2, 2], (part) => part)
    return [readKey(key, location), read(value, location)] as const
  })
  return Object.fromEntries(pairs)
}

function requireTag(json: unknown, where: string): string {
  const tag = text(json, where)
  const isTag = tag.length <= MAX_TAG_LENGTH && /^[A-Za-z+-][\w/:+-]*$/.test(tag)
  return isTag ? tag : throwJsonError(where, 'is not the name of a time zone or language')
}
