/**
 * Defines and writes the hints file of an archive. This file holds the accelerators of the archive's ballots
 * (`batch-verification/accelerator.ts`), which let an audit verify many ballots at once. The file need not be
 * trusted: if a ballot's accelerator is missing or wrong, the ballot is verified without it.
 *
 * The file begins with 16 bytes of text that name the format, and the hash of the election's JSON. The
 * accelerators follow, in the order of the ballots. They all have the same length. If no accelerator can be
 * computed because a ballot is malformed, its slot is filled with zeros.
 */
import { concat, equalBytes, fromUtf8, utf8 } from '../../base/bytes.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { accelerateBallot } from '../batch-verification/accelerate.ts'
import { acceleratorBytes } from '../batch-verification/accelerator.ts'
import { parseBallot } from '../formats/ballot-json.ts'
import { parseAnyElection } from '../formats/election-json.ts'
import { type AnyElection, isHomomorphic } from '../question-types.ts'
import type { Election } from '../types.ts'
import { type BallotWork, loadBallotJson } from './work.ts'

const FORMAT: Uint8Array = utf8('psephos hints 1\n')
export const HINTS_HEAD_BYTES = 48

function hintsHead({ hash }: AnyElection): Uint8Array {
  return concat(FORMAT, hash)
}

/** Whether a file's header marks it as a file of hints for this election. */
export function areHintsOf(source: ByteSource, election: AnyElection): boolean {
  return (
    source.length >= HINTS_HEAD_BYTES && equalBytes(source.read(0, HINTS_HEAD_BYTES), hintsHead(election))
  )
}

export interface HintMaker {
  readonly head: Uint8Array
  /** Returns the concatenated accelerators of the ballots from..to-1. */
  make(from: number, to: number): Uint8Array
}

/**
 * Prepares to compute an archive's hints. Returns undefined if the election is unreadable, or if it has
 * lists, rankings or grades, because such ballots have no accelerators.
 */
export function createHintMaker(work: BallotWork): HintMaker | undefined {
  const parsed = parseAnyElection(work.election ?? '')
  const election = parsed.ok ? parsed.value : undefined
  if (election === undefined || !isHomomorphic(election)) return undefined

  const bytes = acceleratorBytes(election.questions)
  return {
    head: hintsHead(election),
    make: (from, to) => {
      const accelerators = new Uint8Array((to - from) * bytes)
      for (let index = from; index < to; index++)
        accelerators.set(computeAccelerator(work, election, index), (index - from) * bytes)
      return accelerators
    },
  }
}

const NONE = new Uint8Array()

function computeAccelerator(work: BallotWork, election: Election, index: number): Uint8Array {
  const json = loadBallotJson(work, index)
  const ballot = json && parseBallot(fromUtf8(json) ?? '')
  const accelerator = ballot?.ok === true ? accelerateBallot(election, ballot.value) : undefined
  return accelerator?.ok === true ? accelerator.value : NONE
}
