/**
 * Counts the ballots of a board while its archive is being downloaded. Each ballot must be valid, and its
 * credential must be on the accepted roll. A ballot replaces any earlier ballot with the same credential.
 *
 * Rankings and grades are shuffled, not added up. The input of the first shuffle must be exactly the
 * ciphertexts of the ballots that count. The input of each later shuffle must be the output of the previous
 * one.
 *
 * The count uses about 200 bytes of memory for each voter and 200 for each ranking. Replaced ballots need
 * extra memory.
 *
 * There are two kinds of errors:
 * - The board's events do not form a valid hash chain. The peer must have forged them, and this class throws.
 * - The board ends with the certified event, but holds an invalid ballot or shuffle. A quorum must have
 *   finalised that ballot or shuffle, and `fault` reports it.
 */

import { assert } from '../../base/assert.ts'
import { concatAll, equalBytes, fromHex, fromUtf8, toHex } from '../../base/bytes.ts'
import { sumBigInts } from '../../base/collections.ts'
import { unique } from '../../base/lists.ts'
import type { CodedError, Result } from '../../base/result.ts'
import { type ArchivePart, isNamedByHash } from '../../election/archive/read-archive.ts'
import { followingEvent, parseOwned, parseSetup } from '../../election/archive/read-events.ts'
import { tracker } from '../../election/ballots/tracker.ts'
import { decodeAnyBallot, encodeAnyBallot } from '../../election/formats/ballot-bytes.ts'
import { parseAnyBallot } from '../../election/formats/ballot-json.ts'
import { CIPHERTEXT_BYTES } from '../../election/mixnet/record-list.ts'
import { sortRow } from '../../election/mixnet/rows.ts'
import {
  type AnyBallot,
  type AnyElection,
  isNumbers,
  isNumbersAnswer,
} from '../../election/question-types.ts'
import { addBallots, emptyTally, encodeTally } from '../../election/tally/encrypted-tally.ts'
import type { BoardHead } from '../../election/types.ts'
import { headAfterReview } from '../count/board.ts'
import { isTrusteesShuffle } from '../mixing/mixing-work.ts'
import type { FlatRows } from '../mixing/mixnet.ts'
import { rowsAfter } from '../mixing/review-job.ts'
import { electionOf } from '../record/belenios-election.ts'
import { neededOwners } from '../record/trustees.ts'
import type { ElectionWithCeremony } from '../types.ts'

/**
 * The outcome of checking a tally. On success, it holds the ciphertexts to shuffle or decrypt next, or an
 * empty list if the election needs no shuffle. The error codes are:
 * - `later`: the check could not be completed, and might succeed if it is repeated later.
 * - `wrong-tally`: a quorum certified a wrong tally or an invalid shuffle.
 */
export type TallyCheck = Result<FlatRows, CodedError<'later' | 'wrong-tally'>>

export interface TallyCheckOptions {
  readonly signal: AbortSignal
  /** Called from time to time with the number of verified ballots. */
  readonly onProgress: (ballots: number) => void
}

interface BallotToVerify {
  readonly election: AnyElection
  readonly ballot: AnyBallot
  /** The ballot in compact form. */
  readonly encoded: Uint8Array
  /** The ballot's id, in hexadecimal. */
  readonly id: string
}

/** Verifies ballots, possibly on other threads. Returns `busy` after the verifier has stopped. */
export interface CountVerifier {
  verify(
    ballots: readonly BallotToVerify[],
    urgency: 'normal',
  ): Promise<readonly { readonly verdict: Result<void, CodedError<string>> }[] | 'busy'>
}

/**
 * Verifies a shuffle that is given as JSON or in compact form. Returns the compact form, or an empty array if
 * the shuffle is invalid.
 */
export type ShuffleVerifier = (
  election: AnyElection,
  before: FlatRows,
  shuffle: string | Uint8Array,
  signal: AbortSignal,
) => Promise<Uint8Array>

interface Dependencies {
  readonly networkId: Uint8Array
  readonly verifier: CountVerifier
  readonly checkShuffle: ShuffleVerifier
  readonly clock: { pause(): Promise<void> }
  readonly signal: AbortSignal
  readonly onProgress: (ballots: number) => void
}

interface WeightedBallot {
  readonly ballot: AnyBallot
  readonly weight: bigint
}

/** Number of ballots that a recount verifies in one batch. */
export const RECOUNT_BATCH = 256
/** Maximum number of data files that may precede one event in the archive. */
const MAX_UNNAMED_FILES = 4

export class BoardCounter {
  readonly #record: ElectionWithCeremony['record']
  readonly #ceremony: ElectionWithCeremony['ceremony']
  readonly #election: AnyElection
  readonly #end: BoardHead
  readonly #dependencies: Dependencies
  readonly #unnamed = new Map<string, string>()
  #head: BoardHead | undefined
  readonly #roll = new Map<string, bigint>()
  /** The id of the ballot that counts for each credential. Ids and credentials are in hexadecimal. */
  readonly #counting = new Map<string, string>()
  /**
   * The ballots that were replaced by a later ballot with the same credential. Their ciphertexts are still in
   * the sum and must be subtracted.
   */
  readonly replaced: { readonly id: Uint8Array; readonly weight: bigint }[] = []
  /** The encrypted rankings and grades of the ballots that count, by credential. */
  readonly #numbers = new Map<string, Uint8Array>()
  readonly #shufflers = new Set<number>()
  /**
   * The ciphertexts to shuffle or decrypt next. Do not use them until `take` has reached the board's last
   * certified event.
   */
  rows: FlatRows = []
  #tally: ReturnType<typeof emptyTally>
  #batch: { readonly id: string; readonly ballot: AnyBallot }[] = []
  #ballots = 0
  #fault: string | undefined

  constructor({ record, ceremony }: ElectionWithCeremony, dependencies: Dependencies) {
    const election = electionOf(record)
    assert(election !== undefined && record.board !== undefined, 'a closed election was open')
    this.#record = record
    this.#ceremony = ceremony
    this.#election = election
    this.#end = record.board
    this.#dependencies = dependencies
    this.#tally = emptyTally(election.questions)
  }

  /**
   * Processes the next part of the archive. Returns true once it has reached the board's last certified
   * event.
   */
  async take(part: ArchivePart): Promise<boolean> {
    if (part.kind === 'header') return false
    const { kind, hash, content } = part
    const json = fromUtf8(content)
    if (json === undefined || !isNamedByHash(part))
      throw new Error(`a file of the archive is not named by its hash: ${hash}`)

    if (kind === 'data') {
      if (this.#unnamed.size >= MAX_UNNAMED_FILES || this.#unnamed.has(hash))
        throw new Error('the archive has data that no event names')
      this.#unnamed.set(hash, json)
      return false
    }

    const next = followingEvent(this.#head, json)
    if (!next.ok) throw new Error(next.error.detail)
    const { type, payload, head } = next.value
    this.#head = head

    const data = payload && this.#unnamed.get(toHex(payload))
    if (payload !== undefined && data === undefined) throw new Error('the archive lacks the data of an event')
    if (type === 'Setup') await this.#setUp(data ?? '')
    if (type === 'Ballot') await this.#addBallot(toHex(payload!), data ?? '')
    if (this.#record.review !== undefined && type !== 'Setup' && type !== 'Ballot')
      return this.#endReviewed(head)
    if (type === 'EncryptedTally') await this.#endBallots()
    if (type === 'Shuffle') await this.#addShuffle(data ?? '')
    this.#unnamed.clear()

    if (head.height < this.#end.height) return false
    if (!equalBytes(head.hash, this.#end.hash)) throw new Error('the archive is of another board')
    await this.#flush()
    return true
  }

  takeOut(ballots: readonly WeightedBallot[]): void {
    const negative = ballots.map(({ ballot, weight }) => ({ ballot, weight: -weight }))
    this.#tally = addBallots(this.#tally, negative)
  }

  /**
   * Describes the first invalid ballot or shuffle found so far. This is no evidence against the validators
   * until `take` has reached the board's last certified event, because the peer might have forged the data.
   */
  get flaw(): string | undefined {
    return this.#fault
  }

  /** Describes what is wrong with the certified record of this board. Undefined if the record is correct. */
  fault(): string | undefined {
    const { review, tally, voted, votedWeight } = this.#record
    if (this.#fault !== undefined) return this.#fault
    const shortage = findShufflerShortage({ record: this.#record, ceremony: this.#ceremony }, [
      ...this.#shufflers,
    ])
    if (review === undefined && shortage !== undefined) return shortage

    if (this.#counting.size !== voted)
      return `the board has ballots of ${this.#counting.size} voters, and ${voted} are certified`

    const weight = sumBigInts(this.#counting.keys(), (credential) => this.#roll.get(credential) ?? 0n)
    if (weight !== votedWeight) return `the ballots weigh ${weight}, and ${votedWeight} are certified`

    return tally !== undefined && equalBytes(encodeTally(this.#tally), tally)
      ? undefined
      : 'the certified tally is not the sum of the ballots on the board'
  }

  async #setUp(json: string): Promise<void> {
    const setup = parseSetup(json)
    if (!setup.ok) throw new Error(setup.error.detail)

    const { election, credentials } = setup.value
    const { roll } = this.#record
    if (!equalBytes(election, this.#election.hash) || !roll || !equalBytes(credentials, roll.hash))
      throw new Error('the archive is of another election, or has another roll')

    const text = this.#unnamed.get(toHex(credentials))
    if (text === undefined) throw new Error('the archive lacks the roll')
    // The roll's hash is certified, so the validators have already verified that every credential on the roll
    // is a valid curve point.
    const lines = JSON.parse(text) as readonly string[]
    for (const [i, line] of lines.entries()) {
      const [credential = '', weight = '1'] = line.split(',')
      this.#roll.set(credential, BigInt(weight))
      if (i % 10_000 === 0) await this.#dependencies.clock.pause()
    }
  }

  async #addBallot(id: string, json: string): Promise<void> {
    this.#ballots++
    if (this.#ballots > this.#record.ballots)
      throw new Error('the archive has more ballots than are certified')
    if (this.#fault !== undefined) return

    const ballot = parseAnyBallot(json)
    if (!ballot.ok) return this.#wrong(id, ballot.error.detail)
    // A ballot in JSON can be too large for the compact form. Check this first, because the verifier accepts
    // only ballots whose compact form can be decoded.
    const compact = decodeAnyBallot(encodeAnyBallot(ballot.value))
    if (!compact.ok) return this.#wrong(id, compact.error.detail)

    this.#batch.push({ id, ballot: ballot.value })
    if (this.#batch.length >= RECOUNT_BATCH) await this.#flush()
  }

  async #flush(): Promise<void> {
    const batch = this.#batch
    this.#batch = []
    if (batch.length === 0 || this.#fault !== undefined) return

    const { verifier, onProgress, clock } = this.#dependencies
    const election = this.#election
    const jobs = batch.map(({ id, ballot }) => ({ election, ballot, encoded: encodeAnyBallot(ballot), id }))
    const outcomes = await verifier.verify(jobs, 'normal')
    if (outcomes === 'busy') throw new Error('the ballots could not be verified: the verifier stopped')

    const added: WeightedBallot[] = []
    for (const [i, { id, ballot }] of batch.entries()) {
      const { verdict } = outcomes[i]!
      const credential = toHex(ballot.credential)
      const weight = this.#roll.get(credential)
      if (!verdict.ok) return this.#wrong(id, verdict.error.detail)
      if (weight === undefined) return this.#wrong(id, 'its credential is not on the roll')

      const earlier = this.#counting.get(credential)
      if (earlier !== undefined) this.replaced.push({ id: hashFromHex(earlier), weight })
      this.#counting.set(credential, id)
      const numbers = ballot.answers
        .filter(isNumbersAnswer)
        .flatMap(({ choices }) => [choices.alpha, choices.beta])
      if (numbers.length > 0) this.#numbers.set(credential, concatAll(numbers))
      added.push({ ballot, weight })
    }

    this.#tally = addBallots(this.#tally, added)
    onProgress(this.#ballots)
    await clock.pause()
  }

  async #endBallots(): Promise<void> {
    await this.#flush()
    const mixed = this.#election.questions.filter(isNumbers)
    this.rows = mixed.map((_, i) => {
      const from = i * CIPHERTEXT_BYTES
      const to = from + CIPHERTEXT_BYTES
      return sortRow(concatAll(Array.from(this.#numbers.values(), (numbers) => numbers.subarray(from, to))))
    })
    this.#numbers.clear()
  }

  /**
   * Ends at the event `EndBallots`, because `reviewed-shuffles.ts` verifies the shuffles of a large count.
   */
  async #endReviewed(head: BoardHead): Promise<true> {
    if (!equalBytes(headAfterReview(this.#record, head).hash, this.#end.hash))
      throw new Error('the archive is of another board')
    await this.#endBallots()
    return true
  }

  async #addShuffle(json: string): Promise<void> {
    const owned = parseOwned(json)
    if (!owned.ok) throw new Error(owned.error.detail)
    const { owner, payload } = owned.value
    const shuffle = this.#unnamed.get(toHex(payload))
    if (shuffle === undefined) throw new Error('the archive lacks the data of a shuffle')
    if (this.#fault !== undefined) return

    const { networkId, checkShuffle, signal } = this.#dependencies
    const compact = await checkShuffle(this.#election, this.rows, shuffle, signal)
    const accepted = this.#record.mixing?.shuffles[this.#shufflers.size]
    const isSigned =
      accepted?.owner === owner &&
      isTrusteesShuffle(networkId, this.#record, this.#ceremony, accepted, compact)

    if (compact.length === 0) this.#fault = `the shuffle of trustee ${owner} on the board is false`
    else if (!isSigned) this.#fault = `trustee ${owner} has not signed its shuffle on the board`
    else this.rows = rowsAfter(compact, this.rows.length)
    this.#shufflers.add(owner)
  }

  #wrong(id: string, reason: string): void {
    this.#fault = `ballot ${tracker(hashFromHex(id))} on the board is invalid: ${reason}`
  }
}

/**
 * Checks that the trustees who shuffled form a group that could also decrypt. If all shufflers collude, they
 * can link votes to voters. A group that is too small to decrypt must not have that power.
 */
export function findShufflerShortage(
  { record: { draft, mixing }, ceremony }: ElectionWithCeremony,
  owners: readonly number[],
): string | undefined {
  const decryptions = unique(owners).map((owner) => ({ owner }))
  return mixing?.turn === 0 && neededOwners({ draft, decryptions }, ceremony).length > 0
    ? 'too few trustees have shuffled the ballots'
    : undefined
}

function hashFromHex(hex: string): Uint8Array {
  const bytes = fromHex(hex, 32)
  assert(bytes !== undefined, 'the hash of a file has 32 bytes')
  return bytes
}
