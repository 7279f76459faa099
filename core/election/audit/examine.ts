/**
 * Parses, verifies and adds up the ballots for an audit. The results are plain data, so they can be sent
 * between threads.
 */

import { assert } from '../../base/assert.ts'
import { fromUtf8 } from '../../base/bytes.ts'
import type { Result } from '../../base/result.ts'
import { decodeCoordinates, encodeCoordinates } from '../../crypto/coordinates.ts'
import { listBallotFaults, verifyBallots } from '../ballots/verify-ballot.ts'
import { parseAnyBallot, parseBallot } from '../formats/ballot-json.ts'
import { parseAnyElection } from '../formats/election-json.ts'
import { type AnyBallot, type AnyElection, type AnyQuestion, isHomomorphic } from '../question-types.ts'
import { range } from '../range.ts'
import { addBallots, assembleTally, emptyTally, tallyPoints } from '../tally/encrypted-tally.ts'
import type { Ballot, BallotRefusal, Election, EncryptedTally } from '../types.ts'
import { type AuditHints, createBatchVerifier } from './batch-verify.ts'
import type { AuditCheckId } from './checklist.ts'
import { findLimitFaults } from './limits.ts'
import { type BallotWork, ballotWeight, readBallot } from './work.ts'

export interface FailedBallotCheck {
  readonly index: number
  readonly check: Extract<AuditCheckId, 'A11' | 'A14' | 'A21'>
  readonly detail: string
  readonly isUnread: boolean
}

export interface ExaminedBallots {
  readonly from: number
  readonly to: number
  readonly faults: readonly FailedBallotCheck[]
  /** The names of these ballots' files that do not match the hash of their content. */
  readonly misnamed: readonly string[]
  /** The encrypted sums of the valid ballots that count, as input for {@link addSums}. */
  readonly sums: readonly Uint8Array[]
}

export type AuditVerifier = typeof verifyBallots

/**
 * Returns a function that examines the ballots from..to-1. By default, that function first tries to verify
 * the ballots as a batch, directly from their JSON texts (`batch-verify.ts`). `hints` speeds up that step. If
 * the caller passes its own `verify`, the step is skipped.
 */
export function createExaminer(
  work: BallotWork,
  verify?: AuditVerifier,
  hints?: AuditHints,
): (from: number, to: number) => ExaminedBallots {
  const parsed = work.election === undefined ? undefined : parseAnyElection(work.election)
  const election = parsed?.ok === true ? parsed.value : undefined
  const isPlain = election !== undefined && isHomomorphic(election)
  const prove = isPlain && verify === undefined ? createBatchVerifier(work, election, hints) : undefined
  const parse = selectBallotParser(election?.questions)

  return (from, to) => {
    const ballots = range(from, to).map((index) => readBallot(work, index))
    const misnamed = ballots.flatMap((ballot) => ballot.misnamed)
    const proven = prove?.(
      from,
      ballots.map(({ json }) => json ?? NO_BYTES),
    )

    const faults: FailedBallotCheck[] = []
    const parsedBallots: { readonly ballot: AnyBallot; readonly index: number }[] = []
    for (let index = from; index < to; index++) {
      if (proven?.isProven[index - from] === 1) continue
      const { json } = ballots[index - from]!
      const ballot = json && parse(fromUtf8(json) ?? '')
      if (ballot?.ok === true) parsedBallots.push({ ballot: ballot.value, index })
      else {
        const detail = ballot === undefined ? 'the ballot is missing' : ballot.error.detail
        faults.push({ index, check: 'A11', detail, isUnread: true })
      }
    }
    if (election === undefined) return { from, to, faults, misnamed, sums: [] }

    const proofFaults = findBallotFaults(election, parsedBallots, verify ?? verifyBallots)
    faults.push(...proofFaults.flat())
    if (work.limited) {
      const valid = ballots
        .map(({ json = NO_BYTES }, i) => ({ index: from + i, json }))
        .filter(({ index }) => !faults.some((fault) => fault.index === index))
      for (const [i, detail] of findLimitFaults(election, work.limited, valid).entries())
        if (detail) faults.push({ index: valid[i]!.index, check: 'A21', detail, isUnread: false })
    }

    const counting = parsedBallots.flatMap(({ ballot, index }, i) => {
      const weight = ballotWeight(work, index)
      return proofFaults[i]!.length === 0 && weight > 0n ? [{ ballot, weight }] : []
    })
    const sums = [...(proven?.sums ?? []), ...(counting.length > 0 ? [sumBallots(election, counting)] : [])]
    return {
      from,
      to,
      faults: faults.sort((a, b) => a.index - b.index),
      misnamed,
      sums: sums.filter(({ length }) => length > 0),
    }
  }
}

const NO_BYTES = new Uint8Array()

/**
 * Returns the parser for ballots with answers to these questions. If the questions are unknown, the parser
 * accepts answers of any type.
 */
export function selectBallotParser(
  questions: readonly AnyQuestion[] | undefined,
): (json: string) => Result<AnyBallot, { readonly code: string; readonly detail: string }> {
  return questions?.every((question) => !('type' in question)) === true ? parseBallot : parseAnyBallot
}

/** Verifies parsed ballots, and returns each ballot's faults. */
function findBallotFaults(
  election: AnyElection,
  parsedBallots: readonly { readonly ballot: AnyBallot; readonly index: number }[],
  verify: AuditVerifier,
): readonly (readonly FailedBallotCheck[])[] {
  const ballots = parsedBallots.map(({ ballot }) => ballot)
  const problems = isHomomorphic(election)
    ? ballots.map((ballot) => findHomomorphicFaults(election, ballot as Ballot, verify))
    : listBallotFaults(election, ballots)
  return problems.map((rejections, i) =>
    rejections.map(({ code, detail }): FailedBallotCheck => {
      const check = code === 'wrong-election' || code === 'wrong-shape' ? 'A11' : 'A14'
      return { index: parsedBallots[i]!.index, check, detail: `${code}: ${detail}`, isUnread: false }
    }),
  )
}

function findHomomorphicFaults(
  election: Election,
  ballot: Ballot,
  verify: AuditVerifier,
): readonly BallotRefusal[] {
  const validation = verify(election, [ballot])[0]!
  if (validation.ok) return []
  const faults = listBallotFaults(election, [ballot])[0]!
  return faults.length === 0 ? [validation.error] : faults
}

/**
 * Adds up ballots. Returns the sums as affine coordinates, because coordinates can be decoded without a
 * square root.
 */
function sumBallots(
  { questions }: AnyElection,
  counting: readonly { readonly ballot: AnyBallot; readonly weight: bigint }[],
): Uint8Array {
  return encodeCoordinates(tallyPoints(addBallots(emptyTally(questions), counting)))
}

export function addSums(tally: EncryptedTally, sums: Uint8Array): EncryptedTally {
  const points = decodeCoordinates(sums)
  assert(points !== undefined, 'sums are points of the curve')
  return assembleTally(
    tally,
    tallyPoints(tally).map((point, i) => point.add(points[i]!)),
  )
}
