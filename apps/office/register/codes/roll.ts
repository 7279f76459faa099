/** Reads and checks a roll file: the public credentials of an election. */

import { join } from 'node:path'
import { memberFor } from '../../../../client/group/member.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { present } from '../../../../core/base/present.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import { POINT_BYTES } from '../../../../core/crypto/group.ts'
import { payloadHash } from '../../../../core/election/archive/events.ts'
import { type HashedRoll, hashedRoll, parseRoll } from '../../../../core/election/voters/roll.ts'
import type { FlatRoll } from '../../../../core/election/voters/roll-stream.ts'
import { type WeightGroup, weightGroups } from '../../../../core/election/voters/secrecy.ts'
import { MAX_TOTAL_WEIGHT, MAX_VOTERS } from '../../../../core/ledger/limits.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say, warn } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { ofFile } from '../../base/error.ts'
import { readText } from '../../base/files/read-write.ts'
import { ROLL_BYTES_MAX } from '../../base/limits.ts'
import { scaleOf } from '../../importing/voters/scale.ts'
import { pointAt } from './issue.ts'
import { rollParts } from './roll-forms.ts'
import { type WeightReport, weightReport, weightsOf, weightWarning } from './weight-report.ts'

/** A roll file that was read and checked. */
export interface RollFile extends HashedRoll {
  /** The places of the spare codes among the entries, ascending. */
  readonly spares?: readonly number[]
  /** The weight of one vote in the list from which the roll was made, unless it is 1. */
  readonly weightScale?: bigint
  /** The fingerprint of the sealed register, if the draft names a maker and the register was checked. */
  readonly fingerprint?: Uint8Array
}

/** Reads and checks a roll file. If an entry is invalid, the error says which one. */
export async function readRoll(file: string): Promise<RollFile> {
  const { json, spares, ...scale } = rollParts(await readText(file, ROLL_BYTES_MAX))
  const hash = payloadHash(json)
  const roll = ofFile(file, parseRoll(json))

  const { voters, totalWeight } = roll
  if (voters > MAX_VOTERS || totalWeight > MAX_TOTAL_WEIGHT)
    throw new Refusal(
      'roll-invalid',
      say.register.rollTooLarge({
        file,
        count: voters,
        hasSpares: spares.length > 0,
        total: `${totalWeight}`,
        most: MAX_VOTERS,
        mostVotes: `${MAX_TOTAL_WEIGHT}`,
      }),
    )
  if (spares.some((index, i) => index >= voters || index <= (spares[i - 1] ?? -1)))
    throw new Refusal('roll-invalid', say.register.damagedSpares({ file }))

  return { ...roll, ...scale, hash, ...(spares.length > 0 && { spares }) }
}

/** The numbers of letters for a roll. */
export interface LetterCounts {
  readonly people: number
  readonly spareLetters: number
}

export function letterCounts({ voters, spares = [] }: Pick<RollFile, 'voters' | 'spares'>): LetterCounts {
  return { people: voters - spares.length, spareLetters: spares.length }
}

/** A roll, with what its letters need. */
export interface LettersRoll extends FlatRoll, LetterCounts {
  /** The weights of the people. */
  readonly groups: readonly WeightGroup[]
}

/** Returns the roll in the text of a roll file, for its letters. */
export function rollForLetters(text: string): Result<LettersRoll, CodedError<string>> {
  const { json, spares } = rollParts(text)
  const roll = parseRoll(json)
  if (!roll.ok) return roll

  const unused = new Set(spares)
  const groups = weightGroups(roll.value.weights.filter((_, index) => !unused.has(index)))
  return ok({ ...roll.value, ...letterCounts({ ...roll.value, spares }), groups })
}

type ScaledRoll = FlatRoll & Pick<RollFile, 'weightScale'>

/** Returns the part of a roll that belongs to people. */
export function rollOfPeople(roll: RollFile): ScaledRoll {
  if (roll.spares === undefined) return roll

  const spares = new Set(roll.spares)
  const weights = roll.weights.filter((_, index) => !spares.has(index))
  const credentials = new Uint8Array(weights.length * POINT_BYTES)
  for (let index = 0, kept = 0; index < roll.voters; index++)
    if (!spares.has(index)) credentials.set(pointAt(roll.credentials, index), POINT_BYTES * kept++)
  const totalWeight = BigInt(sumOf(weights))
  const scale = present({ weightScale: roll.weightScale })
  return { ...scale, voters: weights.length, isWeighted: roll.isWeighted, totalWeight, credentials, weights }
}

/**
 * Converts the roll to the form (with or without weights of 1) that the election has accepted. Returns the
 * roll unchanged if the election has not accepted a roll with the same voters.
 */
export function asAccepted(roll: RollFile, { roll: accepted }: ElectionRecord): RollFile {
  if (accepted === undefined || accepted.isWeighted === roll.isWeighted) return roll
  if (roll.totalWeight !== BigInt(roll.voters)) return roll
  const otherForm = hashedRoll({ ...roll, isWeighted: accepted.isWeighted })
  return equalBytes(otherForm.hash, accepted.hash) ? { ...roll, ...otherForm } : roll
}

/** Warns if the voters' weights could reveal how someone voted. `paper` names their ballot paper. */
export function warnOfWeights(
  voters: readonly { readonly weight: bigint }[] | ScaledRoll,
  reporter: Pick<Reporter, 'warn'>,
  paper?: string,
): WeightReport {
  const weights = 'weights' in voters ? voters.weights : weightsOf(voters)
  const scale = 'weights' in voters ? voters.weightScale : scaleOf(voters)
  const warning = weightWarning(weights, { scale })
  if (warning)
    warn(reporter, paper === undefined ? warning : (t) => t.papers.about({ name: paper, text: warning(t) }))
  return weightReport(weights)
}

/** Whether an election has accepted another roll than that in `out`. The copy of a paper has its own folder. */
export async function hasOtherRoll(
  id: string,
  out: string,
  records: readonly ElectionRecord[],
): Promise<boolean> {
  for (const record of records) {
    const { uuid } = record.draft
    if (record.roll === undefined || memberFor(record).codesId !== id) continue
    const roll = await readRoll(join(out, uuid === id ? '' : uuid, 'roll.json'))
    if (!isAcceptedBy(record, roll)) return true
  }
  return false
}

/** Whether an election has accepted this roll, in either of its forms. */
export function isAcceptedBy(record: ElectionRecord, roll: RollFile): boolean {
  return record.roll !== undefined && equalBytes(asAccepted(roll, record).hash, record.roll.hash)
}
