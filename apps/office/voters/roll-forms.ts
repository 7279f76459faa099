/**
 * Recognises the two forms of a roll. If every voter has one vote, the roll can be written either without
 * weights or with a weight of 1 on each entry. The two forms have different hashes. Any registrar can publish
 * either form, and the same voting codes work with both.
 */
import { toHex } from '../../../core/base/index.ts'
import { payloadHash } from '../../../core/election/index.ts'

/**
 * Returns the hash of a roll file in hexadecimal. If `wanted` is the hash of the same roll in its other form
 * (with or without weights of 1), returns `wanted` instead.
 */
export function formHash(text: string, wanted?: string): string {
  const { json } = rollParts(text)
  const hash = toHex(payloadHash(json))
  if (wanted === undefined || hash === wanted) return hash
  const bare = json.replaceAll(',1"', '"')
  if (/,\d/.test(bare)) return hash
  const other = bare === json ? json.replace(/[\da-f]{64}/g, '$&,1') : bare
  return toHex(payloadHash(other)) === wanted ? wanted : hash
}

/** Whether a roll file has the same credentials and weights as the roll whose hash is `hash`. */
export function isRollOf(text: string, hash: string): boolean {
  return formHash(text, hash) === hash
}

/** Splits a roll file into Belenios' list and the places of the spares. */
export function rollParts(text: string): { readonly json: string; readonly spares: readonly number[] } {
  const whole = text.trimEnd()
  const [head, places = ''] = /^\{"spares":\[([\d,]+)\],"roll":/.exec(whole) ?? []
  if (head === undefined || !whole.endsWith('}')) return { json: whole, spares: [] }
  return { json: whole.slice(head.length, -1), spares: places.split(',').map(Number) }
}

export function rollText(json: string, spares: readonly number[]): string {
  return spares.length === 0 ? json : `{"spares":[${spares.join()}],"roll":${json}}`
}
