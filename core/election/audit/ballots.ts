/**
 * Runs the audit's checks A11 to A14 on all ballots, including those that the voter later replaced. This
 * module first reads each ballot's credential, to find out which ballots will count. The caller then examines
 * the ballots (`examine.ts`) in any order.
 *
 * A ballot copied from another voter is invalid, because every proof is bound to the credential (T03, T04).
 * But equal ciphertexts in two ballots are not in themselves a fault, because a voter with two credentials
 * can use the same randomness for both.
 */

import { assert } from '../../base/assert.ts'
import { fromUtf8, toHex } from '../../base/bytes.ts'
import { TAR_BLOCK_BYTES } from '../archive/tar.ts'
import { extractCredential } from '../formats/ballot-json.ts'
import { CIPHERTEXT_BYTES } from '../mixnet/record-list.ts'
import { type FlatTally, flatRow, flatTally, sortRow } from '../mixnet/rows.ts'
import { type AnyBallot, type AnyElection, isNumbers, isNumbersAnswer } from '../question-types.ts'
import { addBallots, emptyTally } from '../tally/encrypted-tally.ts'
import type { EncryptedTally } from '../types.ts'
import { type AuditedBoard, MISNAMED } from './board.ts'
import type { AuditChecklist } from './checklist.ts'
import { addSums, type ExaminedBallots, selectBallotParser } from './examine.ts'
import type { LimitWork } from './limits.ts'
import { createOwners } from './owners.ts'
import { type ArchivedRoll, rollAt } from './roll.ts'
import type { SetupParts } from './setup.ts'
import { findVoters, NONE } from './voters.ts'
import { type BallotWork, ballotWeight, createBallotWork, loadBallotJson } from './work.ts'

/** The ballots that count: the last ballot of each credential, if it is valid. */
export interface CountedBallots {
  /**
   * The encrypted sum of the counted ballots. For a question with rankings or grades, the tally lists each
   * ballot's ciphertext instead of a sum.
   */
  readonly tally: FlatTally
  readonly count: number
  readonly totalWeight: bigint
  /** Number of ballots whose weight is not 1. */
  readonly heavy: number
}

export interface BallotAudit {
  readonly work: BallotWork
  /** Number of consecutive ballots, starting with the first, whose results have been recorded. */
  readonly done: number
  /** Records the results for a range of ballots. Ranges may come in any order, but each ballot only once. */
  take(examined: ExaminedBallots): void
  /** Continues the audit without the roll, because the roll is invalid. Call this only before `take`. */
  dropRoll(): void
  /** Adds up the ballots that count; undefined if the election or the roll is unknown. */
  counted(): CountedBallots | undefined
}

const [UNREADABLE, WRONG, GOOD] = [1, 2, 3] as const

export function openBallots(
  board: AuditedBoard,
  setup: SetupParts,
  checklist: AuditChecklist,
  limited?: LimitWork,
): BallotAudit {
  const { election } = setup
  let { roll } = setup
  const { archive, files, ballotCount } = board
  if (election === undefined) checklist.unchecked('A14', 'the election cannot be used')
  const dropRoll = (): void => {
    roll = undefined
    checklist.unchecked('A12', 'the roll cannot be used')
  }
  if (roll === undefined) dropRoll()

  const isWeighted = roll?.weights !== undefined
  const work = createBallotWork(archive, election, ballotCount, files.run.headers, isWeighted, limited)
  locateBallots(board, work, checklist)
  const voters = roll && findVoters(work, rollAt(archive, roll.place))
  if (roll !== undefined && voters !== undefined)
    for (const [voter, index] of findLastBallots(roll, voters, () => true).entries())
      if (index !== NONE) work.weights[index] = weightOf(roll, voter)

  const states = new Uint8Array(ballotCount)
  const early = new Map<number, ExaminedBallots>()
  let tally = emptyTally(election?.questions ?? [])
  let done = 0

  const recordResults = ({ from, to, faults, misnamed, sums }: ExaminedBallots): void => {
    const describeEvent = (index: number): string => board.eventOf(index).place
    for (const name of misnamed) checklist.fail('A02', `${name}: ${MISNAMED}`)
    states.fill(election === undefined ? WRONG : GOOD, from, to)
    for (const { index, check, detail, isUnread } of faults) {
      checklist.fail(check, `${describeEvent(index)}: ${detail}`)
      // The validators have counted such a ballot, and perhaps only the file of proofs is damaged.
      if (check !== 'A21') states[index] = isUnread ? UNREADABLE : WRONG
    }
    for (let index = from; index < to; index++)
      if (roll !== undefined && voters?.[index] === NONE && states[index] !== UNREADABLE) {
        const written = extractCredential(loadBallotJson(work, index)!)
        const credential = (written && fromUtf8(written)) ?? ''
        checklist.fail('A12', `${describeEvent(index)}: credential ${credential} is not on the roll`)
      }
    tally = sums.reduce(addSums, tally)
  }

  return {
    work,
    dropRoll,
    get done() {
      return done
    },
    take: (examined) => {
      early.set(examined.from, examined)
      for (let next = early.get(done); next !== undefined; next = early.get(done)) {
        early.delete(done)
        recordResults(next)
        done = next.to
      }
    },
    counted: () => {
      assert(done === ballotCount, 'every ballot has been examined')
      return election === undefined || roll === undefined || voters === undefined
        ? undefined
        : completeTally(work, election, roll, tally, voters, states)
    },
  }
}

function weightOf({ weights }: ArchivedRoll, voter: number): number {
  return weights === undefined ? 1 : weights[voter]!
}

/**
 * Returns, for each voter, the index of the voter's last ballot that `isWanted` accepts, or NONE if there is
 * no such ballot.
 */
function findLastBallots(
  roll: ArchivedRoll,
  voters: Int32Array,
  isWanted: (index: number) => boolean,
): Int32Array {
  const last = new Int32Array(roll.voters).fill(NONE)
  for (let index = 0; index < voters.length; index++)
    if (voters[index] !== NONE && isWanted(index)) last[voters[index]!] = index
  return last
}

/**
 * Completes the tally. For each voter, only the last readable ballot counts, and only if that ballot is
 * valid.
 */
function completeTally(
  work: BallotWork,
  { questions }: AnyElection,
  roll: ArchivedRoll,
  tally: EncryptedTally,
  voters: Int32Array,
  states: Uint8Array,
): CountedBallots {
  const parse = selectBallotParser(questions)
  const rereadBallot = (index: number): AnyBallot => {
    const ballot = parse(fromUtf8(loadBallotJson(work, index)!) ?? '')
    assert(ballot.ok, 'a good ballot can be read again')
    return ballot.value
  }

  const late: { readonly ballot: AnyBallot; readonly weight: bigint }[] = []
  const room = Math.min(roll.voters, voters.length) * CIPHERTEXT_BYTES
  const rows = questions.filter(isNumbers).map(() => new Uint8Array(room))
  let counted = 0
  let totalWeight = 0n
  let heavy = 0

  for (const [voter, index] of findLastBallots(
    roll,
    voters,
    (ballot) => states[ballot] !== UNREADABLE,
  ).entries()) {
    if (index === NONE || states[index] !== GOOD) continue
    const weight = BigInt(weightOf(roll, voter))
    const numbers = rows.length === 0 ? [] : rereadBallot(index).answers.filter(isNumbersAnswer)
    for (const [i, { choices }] of numbers.entries())
      rows[i]!.set(flatRow([choices]), counted * CIPHERTEXT_BYTES)
    counted += 1
    totalWeight += weight
    if (weight !== 1n) heavy += 1
    // This ballot is not in the tally yet. A later ballot with the same credential was expected to replace
    // it, but turned out to be unreadable.
    if (weight > 0n && ballotWeight(work, index) === 0n) late.push({ ballot: rereadBallot(index), weight })
  }

  const sorted = rows.map((row) => sortRow(row.subarray(0, counted * CIPHERTEXT_BYTES)))
  return { tally: flatTally(questions, addBallots(tally, late), sorted), count: counted, totalWeight, heavy }
}

/**
 * Checks that no ballot is cast twice (A13), and records the positions of ballots outside the run
 * (`ballot-run.ts`).
 */
function locateBallots(
  { ballotCount, files, eventAt, eventOf, takeBallot, takeFile }: AuditedBoard,
  { headers }: BallotWork,
  checklist: AuditChecklist,
): void {
  /** For each data file, the first Ballot event that refers to it. */
  const firsts = createOwners(files)
  const missing = new Map<string, string>()
  for (let ballot = 0; ballot < ballotCount; ballot++) {
    if (takeBallot(ballot)) {
      // No other event refers to this data file, so no earlier ballot has the same content.
      firsts.ownBallots(ballot + 1)
      continue
    }

    const by = eventOf(ballot)
    const hash = by.event.payload
    if (hash === undefined) continue
    const file = files.dataOf(hash)
    const event = file === undefined ? undefined : firsts.get(file)
    const first = event === undefined ? missing.get(toHex(hash)) : eventAt(event).place
    if (first !== undefined) checklist.fail('A13', `${by.place}: the ballot of ${first} again`)
    else if (file === undefined) missing.set(toHex(hash), by.place)
    else firsts.set(file, by.index)
    if (takeFile(hash, by, 'ballot') !== undefined && file !== undefined)
      headers[ballot] = files.place(file).at / TAR_BLOCK_BYTES - 1
  }
}
