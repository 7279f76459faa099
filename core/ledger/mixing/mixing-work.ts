/**
 * Helps a trustee take part in a mixnet: finds the ciphertexts to work on, and splits the resulting shuffles
 * and decryptions into transactions.
 */
import { sha256 } from '../../crypto/index.ts'
import { type EncryptedTally, FACTOR_PROOF_BYTES } from '../../election/index.ts'
import { allTrustees, placeOfOwner } from '../elections/trustees.ts'
import { MAX_MIXING_PART_BYTES } from '../limits.ts'
import type { Mixnet } from '../state/election-state.ts'
import { findElection, type State } from '../state/state.ts'
import { verifyAuthor } from '../transactions/sign.ts'
import { atStep } from '../transactions/steps.ts'
import type { TransactionOf } from '../transactions/transaction.ts'
import type { Unsigned } from '../transactions/transaction-ssz.ts'
import type { AcceptedShuffle, Ceremony, ElectionRecord } from '../types.ts'
import { tallyToDecrypt } from './mixing.ts'
import { presentRows } from './mixnet.ts'

/** The ciphertexts of a mixnet, with one row for each ranking or grading question. */
export type MixedRows = Mixnet['rows']

/**
 * Returns the ciphertexts to shuffle or decrypt next, or undefined if the election has no mixnet or mixing
 * has not begun.
 */
export function rowsToShuffle(state: State, uuid: string): MixedRows | undefined {
  const mixnet = findElection(state, uuid)?.mixnet
  return mixnet && presentRows(mixnet)
}

/**
 * Returns the tally that the trustees decrypt after the last shuffle, or undefined if the election has no
 * mixnet or mixing has not begun.
 */
export function mixedTallyOf(state: State, uuid: string): EncryptedTally | undefined {
  const election = findElection(state, uuid)
  return election?.mixnet && tallyToDecrypt(election)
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
  const last = trustee && splitMixing(draft.uuid, trustee.publicKey, whole).at(-1)
  const step = safeguards?.shuffleSteps.find((one) => one.owner === owner)?.step ?? 0
  return last !== undefined && verifyAuthor(networkId, { ...atStep(last, step), signature }).ok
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
