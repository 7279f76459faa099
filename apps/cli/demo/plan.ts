/**
 * Plans the opening and closing times of a demo's election. The draft fixes both times, so they must be
 * estimated in advance. The estimate uses the cost of one ballot on this machine, plus a margin. All
 * validators share the machine's cores, and each validator verifies every ballot.
 */
import { quorum } from '../../../consensus/quorum.ts'
import { multiply } from '../../../core/crypto/group.ts'
import { randomScalar } from '../../../core/crypto/random.ts'
import { createAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { verifyAnyBallots } from '../../../core/election/ballots/verify-ballot.ts'
import { createTrusteeKey } from '../../../core/election/dkg/trustee-keys.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { createCredential, credentialSecret } from '../../../core/election/voters/credentials.ts'
import { systemRandom } from '../../../node/system/random.ts'
import type { RandomChoice } from '../../office/base/random-choice.ts'

/**
 * The processor time, in milliseconds, to create one ballot, to verify one ballot, and to multiply one curve
 * point.
 */
export interface BallotCost {
  readonly createMs: number
  readonly verifyMs: number
  readonly multiplyMs: number
  /** The factor by which other programs slow this machine down; 1 means not at all. */
  readonly slowness: number
}

export interface DemoTimes {
  readonly opensInMs: number
  readonly openForMs: number
}

/**
 * The measurement of a ballot's cost runs for at least `SAMPLE_MS`, and makes at least `SAMPLE_BALLOTS`
 * ballots. Only the last ballot counts; the earlier ones warm up the JIT compiler.
 */
const SAMPLE_MS = 200
const SAMPLE_BALLOTS = 4
const SAMPLE_MULTIPLICATIONS = 8

/** Measures the cost of a ballot, in a throw-away election with the same questions. */
export function measureBallot(questions: readonly AnyQuestion[], choice: RandomChoice): BallotCost {
  const uuid = createUuid(systemRandom)
  const scalar = randomScalar(systemRandom)
  const { publicKey } = createTrusteeKey(scalar, systemRandom)
  const election = createAnyElection({ name: 'measure', description: '', publicKey, questions, uuid })

  const begin = performance.now()
  const cpuAtBegin = cpuMs()
  const cost = { createMs: 0, verifyMs: 0, multiplyMs: 0 }
  for (let i = 0; i < SAMPLE_BALLOTS || performance.now() - begin < SAMPLE_MS; i++) {
    const start = cpuMs()
    const ballot = createAnyBallot(
      election,
      credentialSecret(uuid, createCredential(systemRandom)),
      choice,
      systemRandom,
    )
    const created = cpuMs()
    verifyAnyBallots(election, [ballot])
    const verified = cpuMs()
    for (let k = 0; k < SAMPLE_MULTIPLICATIONS; k++) multiply(publicKey, scalar)
    cost.createMs = created - start
    cost.verifyMs = verified - created
    cost.multiplyMs = (cpuMs() - verified) / SAMPLE_MULTIPLICATIONS
  }

  return { ...cost, slowness: estimateSlowness(performance.now() - begin, cpuMs() - cpuAtBegin) }
}

/** Returns the processor time of this process, which excludes the time in which other programs ran. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/**
 * Estimates the factor by which other programs slow this machine down. The input is a piece of work that took
 * `elapsedMs` of wall-clock time and `withCoreMs` of CPU time.
 *
 * If `elapsedMs / withCoreMs` is below 1.25, the factor is 1, because the demo's own daemons cause that much
 * slowdown. Otherwise the factor is halfway between 1 and that ratio, because an election spends much of its
 * time waiting, not computing. If the estimate is too low and the election runs out of time, the demo starts
 * another one.
 */
export function estimateSlowness(elapsedMs: number, withCoreMs: number): number {
  const ratio = elapsedMs / Math.max(1, withCoreMs)
  return ratio < 1.25 ? 1 : (1 + ratio) / 2
}

/**
 * The fixed part of the voting period. It covers consensus, gossip and polling, and does not depend on the
 * number of ballots.
 */
const BASE_MS = 5000
/** The safety factor on estimated times, because the machine also does other work. */
const SAFETY = 2.5
/**
 * The CPU time that one daemon spends on the few blocks of one step in the key ceremony. It does not include
 * the point multiplications.
 */
const CEREMONY_STEP_MS = 150
/**
 * The number of point multiplications that a validator needs to check the signatures and the revealed shares
 * in one dealing. A dealing is one trustee's contribution to the election key. Checking the curve points in
 * the dealing takes further multiplications, which `ceremonyMs` adds.
 */
const DEALING_MULTIPLICATIONS = 20
/**
 * The safety factor for the time to check the trustees' dealings in the key ceremony. It is smaller than
 * {@link SAFETY}, because the multiplications in this check are counted exactly.
 */
const DEALING_SAFETY = 1.5
/** The time that one validator needs to check one entry of the roll. */
const PREPARE_VOTER_MS = 3
/** The time for publishing the draft, and for all other work before the key ceremony and the roll. */
const DRAFT_MS = 1000

export interface DemoSize {
  readonly validators: number
  readonly voters: number
  readonly ballots: number
  readonly cores: number
}

export function planTimes(
  { validators, voters, ballots, cores }: DemoSize,
  { createMs, verifyMs, multiplyMs }: BallotCost,
): DemoTimes {
  const roll = (validators * voters * PREPARE_VOTER_MS) / cores
  const totalMs = ballots * (createMs + validators * verifyMs)
  const busy = Math.max(ballots * (createMs + verifyMs), totalMs / Math.min(cores, validators + 1))
  return {
    opensInMs: Math.ceil(DRAFT_MS + ceremonyMs(validators, cores, multiplyMs) + SAFETY * roll),
    openForMs: Math.ceil(BASE_MS + SAFETY * busy),
  }
}

/**
 * Returns how much time the key ceremony needs before the election opens, so that no trustee misses a
 * deadline.
 *
 * The ceremony has four steps. Each step must finish within a third of the time that is left until the
 * opening. Suppose that each step takes s, and that checking the dealings takes an extra w.
 * - The third step starts at 2s and takes s + w, so the total time must be at least 2s + 3(s + w).
 * - The fourth step, in which the trustees open the dealings, needs a total of at least 6s + 2w.
 *
 * The function returns 6s + 3w, which satisfies both bounds.
 */
function ceremonyMs(validators: number, cores: number, multiplyMs: number): number {
  const atOnce = Math.min(cores, validators)
  const points = 2 * validators + quorum(validators) + DEALING_MULTIPLICATIONS
  const step = (SAFETY * validators * CEREMONY_STEP_MS) / atOnce
  const dealings = (DEALING_SAFETY * validators ** 2 * points * multiplyMs) / atOnce
  return 6 * step + 3 * dealings
}
