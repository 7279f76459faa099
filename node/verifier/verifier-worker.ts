/**
 * A thread that verifies ballots. It receives batches of bytes and returns a result for each ballot. Its only
 * state is a cache of elections (`election-cache.ts`), so that `verifier-pool.ts` need not send their JSON
 * again.
 */
import { getPriority, setPriority } from 'node:os'
import { parentPort } from 'node:worker_threads'
import { assert, unwrap } from '../../core/base/index.ts'
import { arithmetic } from '../../core/crypto/index.ts'
import type {
  AnyElection,
  BallotOutcome,
  BallotRefusal,
  BallotReplacement,
  SentBallot,
} from '../../core/election/index.ts'
import {
  decodeAnyBallot,
  isHomomorphic,
  isJsonBallot,
  parseAnyElection,
  verifyAnyBallots,
  verifyReplacement,
  verifySentBallots,
} from '../../core/election/index.ts'
import { systemRandom } from '../system/random.ts'
import { VerifierElectionCache } from './election-cache.ts'
import { WORKER_NICENESS } from './limits.ts'

/** An election that occurs in a batch, and the number of the batch's ballots that belong to it. */
export interface BatchElection {
  /** The election's hash in hexadecimal. */
  readonly hash: string
  /** The election's JSON, unless the thread has it already. */
  readonly json?: string
  readonly ballots: number
}

export interface VerifierBatch {
  readonly number: number
  /** The elections, in the order in which their ballots appear in `bytes`. */
  readonly elections: readonly BatchElection[]
  /**
   * The encoded ballots, each followed by its accelerator (extra data that speeds up verification), if any.
   */
  readonly bytes: Uint8Array
  /** Two entries for each ballot: the ballot's length, then its accelerator's length (0 if absent). */
  readonly lengths: readonly number[]
  /**
   * For each ballot, whether the thread should compute an accelerator, so that other nodes can verify the
   * ballot faster.
   */
  readonly wanted: readonly boolean[]
  /** The replacements of those ballots that have one, by the ballot's index. */
  readonly replacements: ReadonlyMap<number, BallotReplacement>
}

/** The results for a batch, one list entry for each ballot. `faults` has null for a valid ballot. */
export interface BatchResults {
  readonly number: number
  readonly faults: readonly (BallotRefusal | null)[]
  readonly accelerators: readonly BallotOutcome['accelerator'][]
  readonly made: readonly (Uint8Array | null)[]
}

/** Lowers this thread's priority, but only on Linux. Elsewhere the call would affect the whole process. */
if (process.platform === 'linux') setPriority(Math.min(getPriority() + WORKER_NICENESS, 19))

const TOOLS = { withBatch: arithmetic().withBatch, random: systemRandom }
const known = new VerifierElectionCache<AnyElection>()

parentPort?.on('message', (batch: VerifierBatch) => {
  parentPort?.postMessage(verifyBatch(batch))
})

function electionOf({ hash, json }: BatchElection): AnyElection {
  const election = known.get(hash)
  if (election !== undefined) return election
  assert(json !== undefined, 'an election comes with its first ballots')
  const parsed = unwrap(parseAnyElection(json))
  known.add(hash, parsed, parsed)
  return parsed
}

function verifyBatch({
  number,
  elections,
  bytes,
  lengths,
  wanted,
  replacements,
}: VerifierBatch): BatchResults {
  const electionOfEach = elections.flatMap((one) => Array<AnyElection>(one.ballots).fill(electionOf(one)))
  let at = 0
  const sent: AnySentBallot[] = []
  for (let i = 0; i < lengths.length; i += 2) {
    const middle = at + lengths[i]!
    const end = middle + lengths[i + 1]!
    const beside = end === middle ? {} : { accelerator: bytes.subarray(middle, end) }
    const wantsAccelerator = wanted[i / 2] === true
    const election = electionOfEach[i / 2]!
    sent.push({ election, encoded: bytes.subarray(at, middle), wantsAccelerator, ...beside })
    at = end
  }
  const outcomes = outcomesOf(sent)
  for (const [index, replacement] of replacements) {
    if (!outcomes[index]!.verdict.ok) continue
    const verdict = verifyReplacement(unwrap(decodeAnyBallot(sent[index]!.encoded)), replacement)
    outcomes[index] = { ...outcomes[index]!, verdict }
  }
  return {
    number,
    faults: outcomes.map(({ verdict }) => (verdict.ok ? null : verdict.error)),
    accelerators: outcomes.map(({ accelerator }) => accelerator),
    made: outcomes.map((outcome) => outcome.made ?? null),
  }
}

type AnySentBallot = Omit<SentBallot, 'election'> & { readonly election: AnyElection }

/**
 * Verifies ballots. Only ballots with homomorphic answers can have accelerators. The other ballots are
 * verified exactly, in one call for each election, because the kernel checks two proofs at a time.
 */
function outcomesOf(sent: readonly AnySentBallot[]): BallotOutcome[] {
  const plain = sent.filter(isPlain)
  const others = sent.filter((one) => !isPlain(one))
  const outcomes = new Map<AnySentBallot, BallotOutcome>()
  for (const [i, outcome] of verifySentBallots(plain, TOOLS).entries()) outcomes.set(plain[i]!, outcome)
  for (const election of new Set(others.map((one) => one.election))) {
    const own = others.filter((one) => one.election === election)
    const ballots = own.map(({ encoded }) => unwrap(decodeAnyBallot(encoded)))
    for (const [i, verdict] of verifyAnyBallots(election, ballots).entries())
      outcomes.set(own[i]!, { verdict, accelerator: 'none' })
  }
  return sent.map((one) => outcomes.get(one)!)
}

/**
 * Whether a ballot can be verified by an accelerator: its election must be homomorphic, and the sender
 * must not have encoded it as JSON.
 */
function isPlain(sent: AnySentBallot): sent is SentBallot {
  return isHomomorphic(sent.election) && !isJsonBallot(sent.encoded)
}
