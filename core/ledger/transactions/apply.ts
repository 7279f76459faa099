/**
 * Applies an accepted transaction to its election. `check.ts` and `verify.ts` must have accepted the
 * transaction. This module refuses a transaction for only two faults, which show up while it is applied: a
 * completed roll with the wrong hash, and a verification key that another trustee already uses.
 */

import {
  assert,
  compareBytes,
  equalBytes,
  ok,
  type Result,
  refuse,
  unreachable,
  utf8,
} from '../../base/index.ts'
import { encodePoint, POINT_BYTES } from '../../crypto/index.ts'
import {
  type AnyBallot,
  computeResult,
  decodePartialDecryption,
  electionKey,
  headAfterBallots,
  nextEvent,
  ownedDecryptionJson,
  payloadHash,
} from '../../election/index.ts'
import { anyDecryptionJson, anyResultJson } from '../../election/internal.ts'
import {
  type CeremonyOutcome,
  leaveOut,
  missingTrusteeParts,
  sharesRoot,
  withPart,
} from '../ceremony/ceremony.ts'
import type { CeremonyMoment } from '../ceremony/ceremony-time.ts'
import type { CeremonyTransaction } from '../ceremony/check-ceremony.ts'
import { convictedBy } from '../ceremony/verify-ceremony.ts'
import { hasSignedSpares, withSignedSpares, withSpares } from '../changes/spares.ts'
import { missingPieces } from '../elections/pieces.ts'
import { lacksReturnKey } from '../elections/return-key.ts'
import { withFactorProof } from '../elections/safeguards.ts'
import {
  areDecryptionsComplete,
  ownerOf,
  structureFault,
  trusteeName,
  trusteePlace,
  trusteesOf,
} from '../elections/trustees.ts'
import { MAX_REASON_BYTES, ROLL_DEPTH } from '../limits.ts'
import { withBallotNumbers } from '../mixing/mixnet.ts'
import { newPendingRoll, type PendingRoll, withChunk } from '../roll/pending-roll.ts'
import { flatEntries, voterOf, weightAt } from '../roll/roll.ts'
import {
  countingBallot,
  type ElectionState,
  electionWith,
  type TallyChanges,
  withBallots,
  withRecord,
} from '../state/election-state.ts'
import { boardEntries, boardKey, type ChangeLog, chunkKey } from '../state/image.ts'
import { zeroList } from '../state/list-tree.ts'
import type { CeremonyMember } from '../types.ts'
import type { Decoded } from './decoded.ts'
import { afterRollBegun, afterSignatureStep } from './steps.ts'
import type { Rejection, TransactionOf } from './transaction.ts'

type Applied = Result<ElectionState, Rejection>

/**
 * Adds a trustee's message to the key ceremony. `id` is the transaction's id. Freezes the election if the
 * ceremony is then done and the roll is accepted. If the message is a complaint, the current attempt at the
 * ceremony ends.
 */
export function applyCeremonyStep(
  election: ElectionState,
  transaction: CeremonyTransaction,
  { id, moment, log }: { readonly id: Uint8Array; readonly moment: CeremonyMoment; readonly log: ChangeLog },
): Applied {
  const { record, ceremony } = election
  const place = trusteePlace(record.draft, transaction.trustee)
  assert(place !== undefined, 'a checked step of a ceremony is by a trustee')
  const add = (part: Omit<CeremonyMember, 'place'>): Applied =>
    ok(frozen({ ...election, ceremony: withPart(record.draft, ceremony, place, part, moment) }))
  switch (transaction.kind) {
    case 'ceremonyCertificate': {
      const { certificate } = transaction
      const twin = ceremony.members.find((other) => hasSameSigner(other.certificate, certificate))
      return twin === undefined
        ? add({ certificate })
        : refuse('ceremony-invalid', `the verification key of ${trusteeName(record.draft, twin.place)}`)
    }
    case 'ceremonyCommitment':
      return add({ commitment: transaction.commitment })
    case 'ceremonyDealing': {
      const { polynomial, shares } = transaction
      return add({ dealing: { polynomial, sharesRoot: sharesRoot(shares), transaction: id } })
    }
    case 'trusteeKey':
    case 'ceremonyKey':
      return add({ key: transaction.key })
    case 'ceremonyComplaint': {
      const fault = convictedBy(election, transaction)
      return ok(afterAttempt(election, leaveOut(record.draft, ceremony, [fault], moment), log))
    }
    default:
      return unreachable(transaction)
  }
}

/**
 * Whether two trustees' certificates have the same verification key. If so, one party is acting as both
 * trustees, because each certificate's signature proves knowledge of the private key.
 *
 * Two certificates are allowed to have the same encryption key, because a certificate does not prove
 * knowledge of that key's private half. If duplicates were refused, a party could publish another trustee's
 * encryption key first and so lock that trustee out. A party gains nothing else by copying an encryption key
 * (core/election/ceremony/certificate.ts).
 */
function hasSameSigner(one: Uint8Array | undefined, other: Uint8Array): boolean {
  return one !== undefined && equalBytes(one.subarray(0, POINT_BYTES), other.subarray(0, POINT_BYTES))
}

export function afterAttempt(
  election: ElectionState,
  { ceremony, failure }: CeremonyOutcome,
  log: ChangeLog,
): ElectionState {
  const next = { ...election, ceremony }
  return failure === undefined ? next : abandoned(next, failure, log)
}

export function abandoned(election: ElectionState, reason: string, log: ChangeLog): ElectionState {
  for (const roll of election.rolls) removeChunks(election, roll, log)
  return withRecord(
    { ...election, rolls: [] },
    { phase: 'abandoned', reason: cutText(reason, MAX_REASON_BYTES) },
  )
}

/** Shortens a text to at most `maxBytes` bytes of UTF-8, with an ellipsis at the end if it was longer. */
function cutText(text: string, maxBytes: number): string {
  if (utf8(text).length <= maxBytes) return text
  let cut = ''
  let bytes = 3
  for (const character of text) {
    bytes += utf8(character).length
    if (bytes > maxBytes) break
    cut += character
  }
  return `${cut}\u2026`
}

/**
 * Adds a chunk to its roll. A chunk with a new roll hash starts a new roll, which replaces the registrar's
 * pending one.
 *
 * From protocol version 4 on, if a chunk completes a roll that turns out to be invalid, the transaction is
 * accepted and the roll is dropped. Finding the roll's fault can take seconds. If the transaction were
 * refused, the registrar could resend it and make every proposer repeat that work.
 */
export function applyRollChunk(
  election: ElectionState,
  chunk: TransactionOf<'rollChunk'>,
  log: ChangeLog,
): Applied {
  const before = election.rolls.find(({ registrar }) => equalBytes(registrar, chunk.registrar))
  const isSame = before !== undefined && equalBytes(before.hash, chunk.rollHash)
  const bytes = flatEntries(chunk.entries)
  const next = withChunk(isSame ? before : newPendingRoll(chunk), chunk.index, bytes)
  if (!next.ok) {
    if (!isSame || election.record.safeguards === undefined) return next
    removeChunks(election, before, log)
    return ok({ ...election, rolls: election.rolls.filter((roll) => roll !== before) })
  }
  if (before !== undefined && !isSame) removeChunks(election, before, log)
  log.put(chunkKey(election.index, chunk.registrar, chunk.index), bytes)
  const rolls = isSame
    ? election.rolls.map((roll) => (roll === before ? next.value : roll))
    : [...election.rolls.filter((roll) => roll !== before), next.value]
  const published = { ...election, rolls }
  return ok(isSame ? published : afterRollBegun(published, chunk.registrar, before !== undefined))
}

export function removeChunks(election: ElectionState, roll: PendingRoll, log: ChangeLog): void {
  for (const index of roll.chunks.keys()) log.remove(chunkKey(election.index, roll.registrar, index))
}

/**
 * Removes a registrar's earlier roll signature when the registrar signs again. Applies from protocol version
 * 4 on.
 *
 * This prevents the following attack. A dishonest registrar copies an honest registrar's roll and publishes
 * it first. The honest registrar signs that copy, but later corrects its own roll and deletes the old voting
 * codes. If the old signature stayed valid, the outdated copy could be accepted.
 */
function withoutSignature(election: ElectionState, registrar: Uint8Array): ElectionState {
  if (election.record.safeguards === undefined) return election
  const rolls = election.rolls.map((roll) => ({
    ...roll,
    signers: roll.signers.filter((signer) => !equalBytes(signer, registrar)),
  }))
  return afterSignatureStep({ ...election, rolls }, registrar)
}

/**
 * Adds a registrar's signature to a roll. Once enough signatures name the same spares, the roll is accepted
 * and never changes again (T11, T12).
 */
export function applyRollSignature(
  before: ElectionState,
  { registrar, rollHash, spares }: TransactionOf<'rollSignature'>,
  log: ChangeLog,
): Applied {
  const election = withSignedSpares(withoutSignature(before, registrar), registrar, spares)
  const pending = election.rolls.find(({ roll, hash }) => roll !== undefined && equalBytes(hash, rollHash))
  assert(pending?.roll !== undefined, 'a checked signature is under a complete roll')
  const all = [...pending.signers, registrar]
  const signers = all.filter((signer) => hasSignedSpares(election.record, signer, spares))
  if (signers.length < election.record.draft.registrarThreshold) {
    const rolls = election.rolls.map((other) => (other === pending ? { ...pending, signers: all } : other))
    return ok({ ...election, rolls })
  }
  for (const other of election.rolls) if (other !== pending) removeChunks(election, other, log)
  const { hash, isWeighted, roll } = pending
  const { root, voters, totalWeight } = roll
  const accepted = withRecord(
    {
      ...election,
      rolls: [],
      roll,
      counting: zeroList(ROLL_DEPTH, voters),
      strikes: zeroList(ROLL_DEPTH, voters),
      numbersHashes: zeroList(ROLL_DEPTH, voters),
    },
    { roll: { registrar: pending.registrar, hash, root, isWeighted, voters, totalWeight, signers } },
  )
  return ok(frozen(withSpares(accepted, roll, spares)))
}

export function applyReturnKey(election: ElectionState, { key }: TransactionOf<'returnKey'>): ElectionState {
  return frozen(withRecord(election, { returnKey: key }))
}

/**
 * Freezes the election once its roll is accepted, its key ceremony is done, and any return codes have their
 * key. The ledger computes the election's key and hash itself (T16).
 */
function frozen(election: ElectionState): ElectionState {
  const { roll, ceremony, record } = election
  if (roll === undefined || ceremony.step !== 'done' || lacksReturnKey(record)) return election
  const fault = structureFault(record.draft, ceremony)
  // Only colluding trustees can make the keys impossible to combine. Abandon the election instead of stopping
  // the network.
  if (fault !== undefined) return withRecord(election, { phase: 'abandoned', reason: fault })
  const publicKey = electionKey(trusteesOf(record.draft, ceremony))
  const computed = electionWith(record.draft, publicKey)
  return withRecord(
    { ...election, election: computed },
    { phase: 'frozen', electionKey: encodePoint(publicKey), electionHash: computed.hash },
  )
}

/** A ballot that has passed its checks in the block that is being executed. */
export interface CastBallot extends Pick<Decoded, 'hash' | 'id' | 'accelerator'> {
  readonly ballot: AnyBallot
}

/**
 * Appends a block's ballots to the board. From now on, the ballot that counts for each voter is the last one
 * in chain order (T13).
 */
export function applyBallots(
  election: ElectionState,
  ballots: readonly CastBallot[],
  tally: TallyChanges,
  log: ChangeLog,
): ElectionState {
  const { roll, record } = election
  assert(roll !== undefined && record.board !== undefined, 'an open election has a roll and a board')
  const last = new Map<number, CastBallot>()
  const places = ballots.map((cast) => {
    const place = voterOf(roll, cast.ballot)
    assert(place !== undefined, "a checked ballot's credential is on the roll")
    last.set(place, cast)
    return place
  })
  let { voted, votedWeight } = record
  const next = withBallotNumbers(election, last, log)
  for (const [place, { ballot, accelerator }] of last) {
    const weight = record.roll?.isWeighted === false ? 1n : weightAt(roll, place)
    const replaced = countingBallot(election, place)
    if (replaced === undefined) {
      voted += 1
      votedWeight += weight
    } else tally.withdraw(replaced, weight)
    tally.add(ballot, weight, accelerator)
  }
  const ids = ballots.map(({ hash }) => hash)
  for (let i = 1; i < ids.length; i++)
    assert(compareBytes(ids[i - 1]!, ids[i]!) < 0, 'a block has its ballots once each, ascending by id')
  const board = headAfterBallots(
    record.board,
    ballots.map(({ id }) => id),
  )
  log.put(boardKey(election.index, election.ballots.length), boardEntries(ids, places))
  return withRecord(withBallots(next, ids, places), { board, voted, votedWeight })
}

export function applyDecryption(
  election: ElectionState,
  { trustee, decryption, factorProof }: TransactionOf<'partialDecryption'>,
): Applied {
  const { draft } = election.record
  const place = trusteePlace(draft, trustee)
  const owner = place === undefined ? undefined : ownerOf(draft, election.ceremony, place)
  const decoded = decodePartialDecryption(decryption)
  assert(owner !== undefined && decoded.ok, 'a checked decryption is well-formed and from a trustee')
  const payload = payloadHash(
    ownedDecryptionJson(owner, payloadHash(anyDecryptionJson(draft.questions, decoded.value))),
  )
  return ok(
    withResult(
      withRecord(withFactorProof(election, owner, factorProof), {
        decryptions: [...election.record.decryptions, { owner, decryption }],
        board: nextEvent(election.record.board, 'PartialDecryption', payload).head,
      }),
    ),
  )
}

function withResult(election: ElectionState): ElectionState {
  const { record, tally, ceremony } = election
  assert(tally !== undefined, 'an election is decrypted after its tally')
  if (!areDecryptionsComplete(record, ceremony)) return election
  const decryptions = record.decryptions.map(({ owner, decryption }) => {
    const decoded = decodePartialDecryption(decryption)
    assert(decoded.ok, 'a published decryption is well-formed')
    return { owner, decryption: decoded.value }
  })
  const result = computeResult(trusteesOf(record.draft, ceremony), tally, decryptions, record.votedWeight)
  // Computing the result can fail only if a wrong decryption factor was accepted before protocol version 4.
  // Abandon the election instead of stopping the network.
  if (!result.ok)
    return withRecord(election, { phase: 'abandoned', reason: `no result: ${result.error.detail}` })
  return withRecord(election, {
    phase: 'tallied',
    result: result.value,
    board: nextEvent(record.board, 'Result', payloadHash(anyResultJson(record.draft.questions, result.value)))
      .head,
  })
}

/** Describes what an election lacks before it can be frozen; undefined if nothing is missing. */
export function missingParts({ record, ceremony, roll, rolls }: ElectionState): string | undefined {
  const parts: string[] = [...missingTrusteeParts(record.draft, ceremony)]
  if (missingPieces(record) > 0) parts.push('the administrator has not published all files')
  if (roll === undefined) {
    const threshold = record.draft.registrarThreshold
    const complete = rolls.filter((pending) => pending.roll !== undefined)
    const signatures = Math.max(0, ...complete.map(({ signers }) => signers.length))
    if (signatures >= threshold) parts.push('the registrars have signed different spare codes')
    else if (complete.length > 0) parts.push(`the roll is signed by ${signatures} of ${threshold} registrars`)
    else parts.push(rolls.length > 0 ? 'no roll is complete' : 'there is no roll')
  }
  if (parts.length === 0 && lacksReturnKey(record))
    return 'the first registrar, which prints the letters, has not published the key of the return codes'
  return parts.length === 0 ? undefined : parts.join('; ')
}
