/**
 * Helps a trustee take part in a mixnet: finds the ciphertexts to work on, and splits the resulting shuffles
 * and decryptions into transactions.
 */

import { concatAll } from '../../base/bytes.ts'
import { sha256 } from '../../crypto/hash.ts'
import { FACTOR_PROOF_BYTES } from '../../election/limits.ts'
import { MAX_MIXING_PART_BYTES } from '../limits.ts'
import { allTrustees, ownerOf, placeOfOwner, trusteePlace } from '../record/trustees.ts'
import type { Mixnet } from '../state/election-state.ts'
import { requireElectionLists, type State } from '../state/state.ts'
import { verifyAuthor } from '../transactions/sign.ts'
import { atStep } from '../transactions/steps.ts'
import type { TransactionOf } from '../transactions/transaction.ts'
import { transactionId, type Unsigned } from '../transactions/transaction-ssz.ts'
import type { AcceptedShuffle, Ceremony, ElectionRecord, ReviewedWork } from '../types.ts'
import { lastShuffledCiphertextsOf } from './mixnet.ts'
import { mixingPieces } from './review.ts'

/** The ciphertexts of a mixnet, with one row for each ranking or grading question. */
export type MixedRows = Mixnet['rows']

/**
 * Returns the ciphertexts to shuffle or decrypt next, or undefined if the election has no mixnet, mixing
 * has not begun, or validators review the count.
 */
export function rowsToShuffle(state: State, uuid: string): MixedRows | undefined {
  const mixnet = requireElectionLists(state, uuid)?.mixnet
  return mixnet && lastShuffledCiphertextsOf(mixnet)
}

/**
 * Whether a shuffle carries the signature of the trustee that the record names as its author. An archive
 * alone does not prove who made a shuffle.
 */
export function isTrusteesShuffle(
  networkId: Uint8Array,
  { draft, safeguards }: Pick<ElectionRecord, 'draft' | 'safeguards'>,
  ceremony: Ceremony,
  { owner, signature }: AcceptedShuffle,
  whole: Uint8Array,
): boolean {
  const trustee = allTrustees(draft)[placeOfOwner(draft, ceremony, owner)]
  const lastPart = trustee && splitMixing(draft.uuid, trustee.publicKey, whole).at(-1)
  const step = safeguards?.shuffleSteps.find((shuffleStep) => shuffleStep.owner === owner)?.step ?? 0
  return lastPart !== undefined && verifyAuthor(networkId, { ...atStep(lastPart, step), signature }).ok
}

/**
 * Splits the compact form of a shuffle or decryption into parts, to be sent one after the other. Call
 * `withStep` on each part before signing it.
 */
export function splitMixing(
  uuid: string,
  trustee: Uint8Array,
  whole: Uint8Array,
): readonly Unsigned<TransactionOf<'mixingPart'>>[] {
  const hash = sha256(whole)
  return Array.from({ length: Math.max(1, Math.ceil(whole.length / MAX_MIXING_PART_BYTES)) }, (_, index) => {
    const content = whole.slice(index * MAX_MIXING_PART_BYTES, (index + 1) * MAX_MIXING_PART_BYTES)
    return { kind: 'mixingPart', uuid, trustee, hash, index, content }
  })
}

/**
 * Splits the output of a `proved-decryption` job (mix.ts) into parts. The last part carries the proof of the
 * decryption's factors.
 */
export function splitProvedDecryption(
  uuid: string,
  trustee: Uint8Array,
  proved: Uint8Array,
): readonly Unsigned<TransactionOf<'mixingPart'>>[] {
  const parts = splitMixing(uuid, trustee, proved.subarray(0, -FACTOR_PROOF_BYTES))
  return parts.with(-1, { ...parts.at(-1)!, factorProof: proved.slice(-FACTOR_PROOF_BYTES) })
}

/** Work for the validators' review: the part that announces it, and its pieces. */
export interface Announcement {
  readonly part: Unsigned<TransactionOf<'mixingPart'>>
  readonly pieces: readonly TransactionOf<'mixingPiece'>[]
}

/** Prepares the output of a `shuffle` or `reviewed-decryption` job (mix.ts) for the trustee's next step. */
export function announcementOf(
  { draft, mixing, safeguards }: ElectionRecord,
  ceremony: Ceremony,
  trustee: Uint8Array,
  made: Uint8Array,
): Announcement {
  const { uuid } = draft
  const trusteeIndex = trusteePlace(draft, trustee)!
  const step = safeguards!.mixingSteps[trusteeIndex]!

  const isDecryption = mixing?.turn === 0
  const whole = isDecryption ? made.subarray(0, -FACTOR_PROOF_BYTES) : made
  const pieces = mixingPieces(uuid, { owner: ownerOf(draft, ceremony, trusteeIndex)!, step }, whole)
  const content = concatAll(pieces.map(transactionId))

  const bare = { kind: 'mixingPart', uuid, trustee, hash: sha256(whole), index: 0, content } as const
  const part = isDecryption ? { ...bare, factorProof: made.slice(-FACTOR_PROOF_BYTES) } : bare
  return { part: atStep(part, step), pieces }
}

/** Whether the trustee that the record names as a work's author has signed the ids of its pieces. */
export function isTrusteesWork(
  networkId: Uint8Array,
  { draft }: Pick<ElectionRecord, 'draft'>,
  ceremony: Ceremony,
  { owner, step, pieces, announced }: ReviewedWork,
): boolean {
  const trustee = allTrustees(draft)[placeOfOwner(draft, ceremony, owner)]?.publicKey
  if (trustee === undefined || announced === undefined) return false
  const part = { uuid: draft.uuid, trustee, index: 0, content: concatAll(pieces), step, ...announced }
  return verifyAuthor(networkId, { kind: 'mixingPart', ...part }).ok
}
