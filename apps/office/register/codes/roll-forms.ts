/**
 * Recognises the two forms of a roll. If every voter has one vote, the roll can be written either without
 * weights or with a weight of 1 on each entry. The two forms have different hashes. Any registrar can publish
 * either form, and the same voting codes work with both.
 *
 * With spare codes, the file wraps the roll: `{"spares":[positions],"roll":[credentials]}`.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { includesAll } from '../../../../core/base/lists.ts'
import { payloadHash } from '../../../../core/election/archive/events.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { madeChanges } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'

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
  const otherForm = bare === json ? json.replace(/[\da-f]{64}/g, '$&,1') : bare
  return toHex(payloadHash(otherForm)) === wanted ? wanted : hash
}

/** Whether a roll file has the same credentials and weights as the roll whose hash is `hash`. */
export function isRollOf(text: string, hash: string): boolean {
  return formHash(text, hash) === hash
}

/** Whether a file is an election's accepted roll, and states no spares or scale that contradict the record. */
export function isRollFileOf(text: string, record: ElectionRecord): boolean {
  const { spares, weightScale } = rollParts(text)
  const unused = record.changes?.unusedSpares ?? []
  const fitsSpares =
    includesAll(new Set(spares), unused) && spares.length <= unused.length + madeChanges(record).length
  const scale = companionOf(record).rules?.weightScale
  return (
    record.roll !== undefined &&
    isRollOf(text, toHex(record.roll.hash)) &&
    (spares.length === 0 || fitsSpares) &&
    (weightScale === undefined || scale === undefined || weightScale === BigInt(scale))
  )
}

/** Splits a roll file into Belenios' list, the places of the spares, and the scale of its list (`scale.ts`). */
export function rollParts(text: string): {
  readonly json: string
  readonly spares: readonly number[]
  readonly weightScale?: bigint
} {
  const whole = text.trimEnd()
  const [head, places, scale] =
    /^\{(?:"spares":\[([\d,]+)\],)?(?:"weightScale":([1-9]\d{0,15}),)?"roll":/.exec(whole) ?? []
  if (head === undefined || !whole.endsWith('}')) return { json: whole, spares: [] }

  const spares = places?.split(',').map(Number) ?? []
  return { json: whole.slice(head.length, -1), spares, ...(scale && { weightScale: BigInt(scale) }) }
}

export function rollText(json: string, spares: readonly number[], weightScale = 1n): string {
  const head =
    (spares.length > 0 ? `"spares":[${spares.join()}],` : '') +
    (weightScale > 1n ? `"weightScale":${weightScale},` : '')
  return head === '' ? json : `{${head}"roll":${json}}`
}
