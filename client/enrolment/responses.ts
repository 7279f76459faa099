/** Parses the JSON responses of enrolment servers. Fields that this release does not know are dropped. */

import { mapValues, objectFrom } from '../../core/base/collections.ts'
import { isObject, isTexts } from '../../core/base/unknown.ts'
import type { EnrolledAs } from '../api/enrolment.ts'
import type { DeskKey, DeskNotice, DeskRefusal, EntryReceipt } from '../api/enrolment-messages.ts'

type Fields = Readonly<Record<string, unknown>>
type Types<T> = { readonly [K in keyof T]-?: 'string' | 'number' }

/**
 * Whether a value has the given type. A number must also be finite and not negative, because all numbers here
 * are versions or timestamps. `Intl` cannot format some negative timestamps, and JSON cannot store infinity.
 */
function hasType(value: unknown, type: 'string' | 'number'): boolean {
  return typeof value === type && (typeof value !== 'number' || (Number.isFinite(value) && value >= 0))
}

/** Picks the fields named in `types` from `value`. Undefined if a field is missing or has the wrong type. */
function pickFields<T>(value: unknown, types: Types<T>): T | undefined {
  if (!isObject(value)) return undefined
  const names = Object.keys(types)
  const isRight = names.every((name) => hasType((value as Fields)[name], types[name as keyof T]))
  return isRight ? (objectFrom(names, (name) => (value as Fields)[name]) as T) : undefined
}

/**
 * Maximum length of a text from an enrolment server; the server's settings have the same limit. A longer text
 * could push the page's own text off the screen.
 */
const TEXT_LENGTH_MAX = 300

function shortLine(text: string): string {
  return text.slice(0, TEXT_LENGTH_MAX).replace(/[\s\p{Cc}\u2800\u3164\u115f\u1160\uffa0]+/gu, ' ')
}

/** Truncates each string in `fields` and collapses it to a single line. */
function withShortTexts<T extends object>(fields: T): T {
  const short = (value: unknown): unknown => (typeof value === 'string' ? shortLine(value) : value)
  return mapValues(fields, (value) => short(value)) as T
}

export function parseEnrolmentRejection(json: unknown): DeskRefusal | undefined {
  const fields = pickFields<DeskRefusal>(json, { code: 'string', message: 'string' })
  // Callers use this code as their own error code, so accept only a short identifier.
  return fields && /^[a-z-]{1,40}$/.test(fields.code) ? withShortTexts(fields) : undefined
}

function pickKey(json: unknown): DeskKey | undefined {
  const types = { publicKey: 'string', registrar: 'string', until: 'number', signature: 'string' } as const
  return pickFields<DeskKey>((json as { readonly key?: unknown } | null | undefined)?.key, types)
}

export function parseReceipt(json: unknown): EntryReceipt | undefined {
  const types = { tickets: 'string', time: 'number', signature: 'string' } as const
  const fields = pickFields<Omit<EntryReceipt, 'key'>>(json, types)
  const key = pickKey(json)
  return fields && key && { ...fields, key }
}

type SignedPerson = EnrolledAs & { readonly signature: string }

/**
 * Parses the entry's owner from an enrolment server's response to an entry. Returns undefined for older
 * servers, which do not send the owner.
 */
export function parsePerson(json: unknown): SignedPerson | undefined {
  const { person } = (json ?? {}) as Fields
  return pickFields<SignedPerson>(person, { name: 'string', votes: 'string', signature: 'string' })
}

/**
 * Parses an enrolment server's notice (`enrolment.json`). The caller must check the version, which might be
 * newer than this release supports.
 */
export function parseNotice(json: unknown): DeskNotice | undefined {
  const fields = pickFields<Omit<DeskNotice, 'key' | 'desks' | 'contact' | 'time'>>(json, {
    version: 'number',
    network: 'string',
    election: 'string',
    opensAt: 'number',
    closesAt: 'number',
    registrar: 'string',
    provider: 'string',
  })
  const key = pickKey(json)
  if (fields === undefined || key === undefined) return undefined

  const { desks, contact } = json as Fields
  if (!isTexts(desks)) return undefined

  const texts = withShortTexts({ ...fields, ...(typeof contact === 'string' && { contact }) })
  return {
    ...texts,
    ...pickFields<{ time: number }>(json, { time: 'number' }),
    desks: desks.map(shortLine),
    key,
  }
}
