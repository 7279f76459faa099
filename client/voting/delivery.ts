/**
 * Sends a ballot to peers, and decides whether to believe them if they refuse it. One peer's word is never
 * enough to make a cast fail (T26).
 *
 * The client believes a refusal that is about the election's phase or the voter's credential only if
 * certified state proves it. It believes any other reason if most peers give that reason, no peer is busy,
 * and no peer has accepted the ballot.
 */
import { reasonOf } from '../../core/base/index.ts'
import {
  type BallotQuestion,
  closingOf,
  hasCountBegun,
  isUnderWay,
  isUpcoming,
  isVoid,
} from '../../core/ledger/index.ts'
import type { OfferedTransaction, SubmitOutcome } from '../../network/index.ts'
import type { CastProgress } from '../api.ts'
import { PsephosError } from '../error.ts'
import { electionWithoutVotes, type Reader, readBallot } from '../reads.ts'
import { notOpenText, voterRefusal } from './refusals.ts'
import { fateOf, isTaken, type PeerRefusal, submit } from './submit.ts'

/** The peers' answers about a ballot so far. */
export interface Delivery {
  readonly takenBy: Set<string>
  /** Number of submissions of the ballot that are still waiting for a peer's answer. */
  underWay: number
  /**
   * `isClaimed` is true if a peer refused for a reason that can be checked against certified state.
   * `isChecking` is true while the client is reading that state.
   */
  isClaimed: boolean
  isChecking: boolean
  /** The most recent refusal by a peer, other than `busy`. */
  claim?: PeerRefusal
  /** The error that the cast must fail with. It is set once the client believes a refusal. */
  refusal?: PsephosError
  /**
   * The most recent error that did not end the cast. It is quoted in the error message if the cast times out.
   */
  trouble?: string
}

/** The refusal codes that certified state can prove. */
const PROVABLE: ReadonlySet<string> = new Set([
  'not-open',
  'wrong-phase',
  'struck-off',
  'unknown-credential',
  'revoked',
  'spare-unused',
  'already-voted',
])

/**
 * Sends the ballot to peers and records their answers. Peers that have already accepted it are asked last.
 * Never throws.
 */
export async function deliver(
  reader: Reader,
  offered: OfferedTransaction,
  delivery: Delivery,
  onProgress: (progress: CastProgress) => void,
): Promise<void> {
  const { takenBy } = delivery
  const onAnswer = (peer: string, [outcome]: readonly SubmitOutcome[]): void => {
    if (outcome === undefined) return
    if (isTaken(outcome)) {
      if (!takenBy.has(peer)) onProgress({ step: 'accepted', peer, peers: takenBy.add(peer).size })
      return
    }
    if (outcome.code !== 'busy') delivery.claim = { ...outcome, peer }
    delivery.isClaimed ||= PROVABLE.has(outcome.code)
    onProgress({ step: 'refused', peer, ...outcome })
  }
  delivery.underWay++
  try {
    const { reason, isAgreed, isAnyBusy } = fateOf(await submit(reader, [offered], onAnswer, takenBy), 0)
    const isRefused = isAgreed && !isAnyBusy && takenBy.size === 0
    if (isRefused && reason !== undefined && !PROVABLE.has(reason.code))
      delivery.refusal ??= new PsephosError(
        'refused',
        `${reason.code}: ${reason.detail} (peer ${reason.peer})`,
      )
  } catch (error) {
    const isFinal = error instanceof PsephosError && error.code !== 'no-peer' && takenBy.size === 0
    if (isFinal) delivery.refusal ??= error
    else delivery.trouble = reasonOf(error)
  }
  delivery.underWay--
}

/** Checks a peer's reason for refusing against certified state, and records the outcome. Never throws. */
export async function checkClaim(
  reader: Reader,
  question: BallotQuestion,
  delivery: Delivery,
): Promise<void> {
  if (!delivery.isClaimed || delivery.isChecking) return
  // Leave the flag set so that the check is repeated, unless a peer has accepted the ballot. A true refusal
  // might not be provable yet: peers go by their own clocks, so they start refusing ballots a moment before a
  // block closes the election.
  delivery.isClaimed = delivery.takenBy.size === 0
  delivery.isChecking = true
  try {
    const refusal = await provedRefusal(reader, question)
    if (refusal !== undefined) delivery.refusal = refusal
  } catch (error) {
    delivery.trouble = reasonOf(error)
  }
  delivery.isChecking = false
}

/**
 * Returns the error to throw if certified state proves that the network refuses the ballot. A state in
 * which the election has not yet opened proves nothing, because it might have opened since.
 */
async function provedRefusal(reader: Reader, question: BallotQuestion): Promise<PsephosError | undefined> {
  const { uuid } = question
  const { value, head } = await readBallot(reader, question)
  if (value === undefined || value.onBoard !== undefined) return undefined
  const { election, counting } = value
  if (isUpcoming(election)) return undefined
  if (hasCountBegun(election))
    return new PsephosError(
      'not-open',
      `election ${uuid} takes no more ballots: it is in phase ${election.phase}`,
    )
  if (counting === undefined)
    return new PsephosError('unknown-credential', `this credential is not on the roll of election ${uuid}`)
  const read = await electionWithoutVotes(reader, uuid)
  const { height, time } = head.header
  // A hold proves nothing if it began after the proof about the ballot, or may have ended before that proof.
  const isHeld = read.height >= height && time >= closingOf(read.record)
  const closed = isHeld || isVoid(read.record) ? notOpenText(read.record) : undefined
  if (closed !== undefined) return new PsephosError('not-open', closed)
  return isUnderWay(election) ? voterRefusal(reader, read, counting, height) : undefined
}
