/**
 * A roll in which every voter has one vote can be written in two forms with different hashes: without
 * weights, or with weights of 1. Any registrar can publish either form, and the same voting codes work with
 * both forms.
 */
import { toHex } from '../../../core/base/index.ts'
import { payloadHash } from '../../../core/election/index.ts'

/**
 * Returns the hash of a roll file in hexadecimal. If the same roll in its other form (with or without weights
 * of 1) has the hash `wanted`, returns `wanted` instead.
 */
export function formHash(text: string, wanted?: string): string {
  const json = text.trimEnd()
  const hash = toHex(payloadHash(json))
  if (wanted === undefined || hash === wanted) return hash
  const bare = json.replaceAll(',1"', '"')
  if (/,\d/.test(bare)) return hash
  const other = bare === json ? json.replace(/[\da-f]{64}/g, '$&,1') : bare
  return toHex(payloadHash(other)) === wanted ? wanted : hash
}

/** Whether a roll file has the credentials and weights of the roll with this hash. */
export function isRollOf(text: string, hash: string): boolean {
  return formHash(text, hash) === hash
}
