/**
 * Verifies ballots as the threads of a node do: in their bytes, and with accelerators. Each verdict is
 * computed once in a process.
 */

import { toHex } from '../../../../../core/base/bytes.ts'
import { unwrap } from '../../../../../core/base/result.ts'
import { arithmetic } from '../../../../../core/crypto/points.ts'
import { verifyAnyBallots } from '../../../../../core/election/ballots/verify-ballot.ts'
import {
  type BallotOutcome,
  verifySentBallots,
} from '../../../../../core/election/batch-verification/verify-accelerated.ts'
import { decodeAnyBallot } from '../../../../../core/election/formats/ballot-bytes.ts'
import { isHomomorphic } from '../../../../../core/election/question-types.ts'
import type { BallotJob, BallotVerifier } from '../../../../../node/chain/verifier/verifier.ts'
import { memoizeByKey } from '../../../../support/basics/memoized-arithmetic.ts'
import { seededRandom } from '../../../../support/basics/parties.ts'
import { verifyWrapping } from '../../../../support/node/inline-verifier.ts'

const outcomeOf = memoizeByKey(
  ({ election, encoded, accelerator, wantsAccelerator = false }: BallotJob): BallotOutcome => {
    if (!isHomomorphic(election)) {
      const [verdict] = verifyAnyBallots(election, [unwrap(decodeAnyBallot(encoded))])
      return { verdict: verdict!, accelerator: 'none' }
    }
    const sent = { election, encoded, wantsAccelerator, ...(accelerator && { accelerator }) }
    return verifySentBallots([sent], {
      withBatch: arithmetic().withBatch,
      random: seededRandom('weights'),
    })[0]!
  },
  ({ election, encoded, accelerator, wantsAccelerator }) =>
    [election.fingerprint, toHex(encoded), accelerator && toHex(accelerator), wantsAccelerator].join(),
)

function withWrapping(job: BallotJob): BallotOutcome {
  const outcome = outcomeOf(job)
  return outcome.verdict.ok ? { ...outcome, verdict: verifyWrapping(job) } : outcome
}

export const VERIFIER: BallotVerifier = {
  verify: async (jobs) => jobs.map(withWrapping),
  countPending: () => 0,
  waitForRoom: async () => undefined,
  stop: async () => undefined,
}
