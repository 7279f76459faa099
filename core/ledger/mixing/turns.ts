/**
 * Passes the turn from trustee to trustee, and notes accepted work and faults in an election's record. The
 * rules are the same whether blocks verify the work (mixing.ts) or validators review it (review.ts).
 */
import { assert } from '../../base/assert.ts'
import { sumOf } from '../../base/collections.ts'
import { present } from '../../base/present.ts'
import { nextEvent, ownedDecryptionJson, payloadHash } from '../../election/archive/events.ts'
import { shuffleBytes } from '../../election/mixnet/bytes.ts'
import { sizedTallyJson } from '../../election/tally/encrypted-tally.ts'
import { FURTHER_MIXING_MS, MAX_MIXED, MAX_MIXING_PART_BYTES, MIXING_MS } from '../limits.ts'
import { countMixnetQuestions } from '../record/preconditions.ts'
import { neededOwners, placeOfOwner } from '../record/trustees.ts'
import { type ElectionState, withElectionRecordFields } from '../state/election-state.ts'
import { type ChangeLog, encodeMixingPartDbKey } from '../state/image.ts'
import { withFactorProof, withSafeguards } from '../state/update.ts'
import { incrementMixingStepNumber } from '../transactions/steps.ts'
import type { BlockMoment, ElectionRecord, Mixing, MixingFaultKind, Parameters, Review } from '../types.ts'

function mixingProgressOf({ record }: ElectionState): Mixing {
  assert(record.mixing !== undefined, 'the ballots of this election are mixed')
  return record.mixing
}

/** Returns the review of an election whose count the validators review. */
export function requireCountReview({ review }: ElectionRecord): Review {
  assert(review !== undefined, 'the validators review this count')
  return review
}

/** Appends `EndBallots` and `EncryptedTally` to the board. `file` is the hash of the tally's JSON. */
export function appendTallyEvents(election: ElectionState, file: Uint8Array): ElectionState {
  const { voted, votedWeight, board } = election.record
  const sized = sizedTallyJson(voted, votedWeight, file)
  const end = nextEvent(board, 'EndBallots').head
  return withElectionRecordFields(election, {
    board: nextEvent(end, 'EncryptedTally', payloadHash(sized)).head,
  })
}

/** Gives the turn to the next trustee, or ends the shuffling if enough trustees have shuffled. */
export function beginNextShuffleTurn(election: ElectionState, moment: BlockMoment): ElectionState {
  const mixing = mixingProgressOf(election)
  const { record, ceremony } = election
  const countFaults = (owner: number): number =>
    sumOf(mixing.faults, (fault) => (fault.owner === owner ? fault.times : 0))
  const needed = neededOwners({ draft: record.draft, decryptions: mixing.shuffles }, ceremony)
  const [turn = 0] = [...needed].sort((a, b) => countFaults(a) - countFaults(b) || a - b)

  const deadline = turn === 0 ? 0 : moment.time + computeShuffleTurnMs(election, moment)
  const board = turn === 0 ? nextEvent(record.board, 'EndShuffles').head : record.board
  return withElectionRecordFields(election, { ...present({ board }), mixing: { ...mixing, turn, deadline } })
}

/** Returns the length of a turn in this election. */
export function computeShuffleTurnMs({ record }: ElectionState, { bounds }: BlockMoment): number {
  assert(bounds !== undefined, 'protocol versions with a mixnet bound its steps')
  return mixingTurnMs(countMixnetQuestions(record.draft), record.voted, bounds)
}

/**
 * Returns the time that an honest trustee needs to check the ballots, to shuffle them, and to publish all
 * parts.
 */
export function mixingTurnMs(
  questions: number,
  ballots: number,
  { heartbeatMs, roundTimeoutMs }: Pick<Parameters, 'heartbeatMs' | 'roundTimeoutMs'>,
): number {
  const parts = Math.ceil(shuffleBytes(questions, ballots) / MAX_MIXING_PART_BYTES)
  const firstCiphertexts = Math.min(questions * ballots, MAX_MIXED)
  const workMs = firstCiphertexts * MIXING_MS + (questions * ballots - firstCiphertexts) * FURTHER_MIXING_MS
  return heartbeatMs + (4 + parts) * roundTimeoutMs + workMs
}

/** Skips a trustee whose turn has run out. Returns the same object if nothing changes. */
export function enforceShuffleDeadline(
  election: ElectionState,
  moment: BlockMoment & { readonly stalledMs: number },
  log: ChangeLog,
): ElectionState {
  const { mixing, review } = election.record
  if (mixing === undefined || mixing.turn === 0 || review?.waiting[0] !== undefined) return election

  const deadline = mixing.deadline + moment.stalledMs
  if (moment.time >= deadline) return skipFaultyShuffler(election, 'silent', moment, log)
  return moment.stalledMs === 0 ? election : withMixingFields(election, { deadline })
}

/** Notes a fault of the trustee whose turn it is, and begins the next turn. */
export function skipFaultyShuffler(
  election: ElectionState,
  kind: MixingFaultKind,
  moment: BlockMoment,
  log: ChangeLog,
): ElectionState {
  const { turn } = mixingProgressOf(election)
  const trusteeIndex = placeOfOwner(election.record.draft, election.ceremony, turn)
  const cleared = incrementMixingStepNumber(dropIncompleteMixingUpload(election, turn, log), trusteeIndex)
  return beginNextShuffleTurn(recordMixingFault(cleared, turn, kind), moment)
}

export function recordMixingFault(
  election: ElectionState,
  owner: number,
  kind: MixingFaultKind,
): ElectionState {
  const { faults } = mixingProgressOf(election)
  const isSameFault = (fault: Mixing['faults'][number]): boolean =>
    fault.owner === owner && fault.kind === kind
  const times = (faults.find(isSameFault)?.times ?? 0) + 1
  return withMixingFields(election, {
    faults: [...faults.filter((fault) => !isSameFault(fault)), { owner, kind, times }],
  })
}

/** Drops a trustee's incomplete shuffle or decryption. */
export function dropIncompleteMixingUpload(
  election: ElectionState,
  owner: number,
  log: ChangeLog,
): ElectionState {
  const { mixnet, record } = election
  if (record.review !== undefined) {
    const arriving = record.review.arriving.filter((work) => work.owner !== owner)
    return withReviewFields(election, { arriving })
  }

  const dropped = mixnet?.parts.get(owner)
  if (mixnet === undefined || dropped === undefined) return election

  for (const index of dropped.keys()) log.remove(encodeMixingPartDbKey(election.index, owner, index))
  const parts = new Map(mixnet.parts)
  parts.delete(owner)
  const publications = mixingProgressOf(election).publications.filter((work) => work.owner !== owner)
  return withMixingFields({ ...election, mixnet: { ...mixnet, parts } }, { publications })
}

/** The SHA-256 hashes of valid work: of its compact form, and of its JSON file. */
interface Hashed {
  readonly hash: Uint8Array
  readonly file: Uint8Array
}

/** Accepts the shuffle of the trustee whose turn it is. */
export function acceptShuffle(
  election: ElectionState,
  { hash, file, signature, step }: Hashed & { readonly signature: Uint8Array; readonly step: number },
  moment: BlockMoment,
): ElectionState {
  const mixing = mixingProgressOf(election)
  const { turn: owner, shuffles } = mixing
  const noted = withSafeguards(election, ({ shuffleSteps }) => ({
    shuffleSteps: [...shuffleSteps, { owner, step }],
  }))
  const next = withElectionRecordFields(noted, {
    board: nextEvent(election.record.board, 'Shuffle', payloadHash(ownedDecryptionJson(owner, file))).head,
    mixing: { ...mixing, shuffles: [...shuffles, { owner, hash, signature }] },
  })
  return beginNextShuffleTurn(next, moment)
}

/** Accepts a trustee's decryption. */
export function acceptDecryption(
  election: ElectionState,
  {
    owner,
    decryption,
    file,
    factorProof,
  }: {
    readonly owner: number
    /** The decryption as the record keeps it. With a mixnet, this is only its hash. */
    readonly decryption: Uint8Array
    readonly file: Uint8Array
    readonly factorProof: Uint8Array | undefined
  },
): ElectionState {
  const { decryptions, board } = election.record
  return withElectionRecordFields(withFactorProof(election, owner, factorProof), {
    decryptions: [...decryptions, { owner, decryption }],
    board: nextEvent(board, 'PartialDecryption', payloadHash(ownedDecryptionJson(owner, file))).head,
  })
}

export function withMixingFields(election: ElectionState, fields: Partial<Mixing>): ElectionState {
  return withElectionRecordFields(election, { mixing: { ...mixingProgressOf(election), ...fields } })
}

export function withReviewFields(election: ElectionState, fields: Partial<Review>): ElectionState {
  return withElectionRecordFields(election, { review: { ...requireCountReview(election.record), ...fields } })
}
