/**
 * Determines what a trustee must do next for an election. The answer depends on the election's record, the
 * state of its key ceremony, and the trustee's public key.
 */

import type { ElectionWithCeremony } from '../../client/index.ts'
import { assert } from '../../core/base/index.ts'
import {
  awaitedPlaces,
  awaitsFindings,
  type CeremonyStep,
  isDraft,
  memberNumber,
  neededOwners,
  ownerOf,
  statusOf,
  trusteePlace,
} from '../../core/ledger/index.ts'
import type { TrusteeDuty } from '../safety/view-hashes.ts'

const DUTY_OF: Readonly<Record<Exclude<CeremonyStep, 'done'>, TrusteeDuty['kind']>> = {
  certificates: 'certificate',
  commitments: 'commitment',
  dealings: 'dealing',
  /**
   * In the step `keys`, a member checks the shares that it received, then publishes its key or a complaint.
   */
  keys: 'share',
}

/** Returns the current duty of the trustee with this key, or undefined if it has none. */
export function findDueTrusteeDuty(
  election: ElectionWithCeremony,
  publicKey: Uint8Array,
): TrusteeDuty | undefined {
  const duty = findNextDuty(election, publicKey)
  if (duty?.mixing === undefined) return duty

  const { record, ceremony } = election
  const owner = ownerOf(record.draft, ceremony, duty.index)
  assert(owner !== undefined, 'a trustee that shuffles or decrypts owns a key')
  if (awaitsFindings(record, owner)) return undefined
  return duty.kind !== 'shuffle' || record.mixing?.turn === owner ? duty : undefined
}

/**
 * Returns the trustee's duty like {@link findDueTrusteeDuty}, but also returns a shuffle duty if it is not yet this
 * trustee's turn to shuffle, and any duty that waits for the validators' findings.
 */
export function findNextDuty(
  { record, ceremony }: ElectionWithCeremony,
  publicKey: Uint8Array,
): TrusteeDuty | undefined {
  const { draft } = record
  const index = trusteePlace(draft, publicKey)
  if (index === undefined) return undefined

  if (isDraft(record) && ceremony.step !== 'done' && awaitedPlaces(ceremony).includes(index)) {
    const isKey = ceremony.step === 'dealings' && index < draft.mandatoryTrustees.length
    return { kind: isKey ? 'key' : DUTY_OF[ceremony.step], index }
  }

  // The state has only one tally for an election. It covers all finalised ballots and was computed when the
  // election closed (T22).
  const owner = statusOf(record) === 'decrypting' ? ownerOf(draft, ceremony, index) : undefined
  if (owner === undefined) return undefined

  const isNeeded = neededOwners(record, ceremony).includes(owner)
  if (record.mixing === undefined) return isNeeded ? { kind: 'decryption', index } : undefined

  const { turn, shuffles, publications } = record.mixing
  const mixing = {
    shuffles: shuffles.length,
    before: publications.find((publication) => publication.owner === owner),
  }
  if (turn === 0) return isNeeded ? { kind: 'decryption', index, mixing } : undefined

  const mayShuffle = turn === owner || shuffles.every((shuffle) => shuffle.owner !== owner)
  return mayShuffle ? { kind: 'shuffle', index, mixing } : undefined
}

/** Whether the duty is a decryption without shuffles. It has no step or turn that a trustee could miss. */
export function isDecryptionWithoutShuffles({ kind, mixing }: TrusteeDuty): boolean {
  return kind === 'decryption' && mixing === undefined
}

/**
 * Whether the duty is a decryption that is only needed if another trustee fails. Each election picks a
 * threshold of its members by its hash, and the others stand by.
 */
export function isStandbyDecryption({ record, ceremony }: ElectionWithCeremony, duty: TrusteeDuty): boolean {
  const member = memberNumber(ceremony, duty.index)
  if (!isDecryptionWithoutShuffles(duty) || member === undefined) return false
  return (member + (record.electionHash?.[0] ?? 0)) % ceremony.members.length >= record.draft.trusteeThreshold
}

/** Whether the work for this duty is final, and waits for the validators' findings. */
export function isAwaitingValidatorReview(
  { record, ceremony }: ElectionWithCeremony,
  { index }: TrusteeDuty,
): boolean {
  const owner = ownerOf(record.draft, ceremony, index)
  return record.review?.waiting.some((work) => work.owner === owner) === true
}
