/**
 * Verifies ballots by their accelerators in batches of 256 on one core, and compares this with the exact path
 * on the same ballots. The first starts from compact forms, as a node's thread receives them; the second
 * starts from decoded ballots. The two take turns. A build of the kernel with counters counts the field
 * multiplications and squarings.
 */
import { unwrap } from '../../../core/base/result.ts'
import type { GroupArithmetic } from '../../../core/crypto/arithmetic.ts'
import { createKernelArithmetic } from '../../../core/crypto/kernel/kernel-arithmetic.ts'
import type { KernelKind } from '../../../core/crypto/kernel/kinds.ts'
import { KernelMemory } from '../../../core/crypto/kernel/memory.ts'
import { arithmetic } from '../../../core/crypto/points.ts'
import { createAcceleratedBallot } from '../../../core/election/ballots/create-ballot.ts'
import { verifyBallots } from '../../../core/election/ballots/verify-ballot.ts'
import { verifySentBallots } from '../../../core/election/batch-verification/verify-accelerated.ts'
import { encodeBallot } from '../../../core/election/formats/ballot-ssz.ts'
import { createCredential, credentialSecret } from '../../../core/election/voters/credentials.ts'
import { compileKernel } from '../../../scripts/build-kernel.ts'
import { type BenchReporter, fastestMs } from './report.ts'
import { oneOf, random, yesOrNo } from './sample.ts'

const BALLOTS = 256
const RUNS = 7

/** Prints `batch.yes-no` and `batch.one-of-6`. */
export async function run(report: BenchReporter): Promise<void> {
  const by = arithmetic()
  if (by.kind === 'plain') throw new Error('this engine runs no build of the kernel')
  const countedBy = await createCountingKernel(by.kind === 'wide' ? 'fused' : by.kind)
  for (const { name, election, answers } of [yesOrNo(), oneOf(6)]) {
    const all = Array.from({ length: BALLOTS }, () => {
      const secret = credentialSecret(election.uuid, createCredential(random))
      return unwrap(createAcceleratedBallot(election, secret, answers, random))
    })
    const ballots = all.map(({ ballot }) => ballot)
    const sent = all.map(({ ballot, ...more }) => ({ election, encoded: encodeBallot(ballot), ...more }))
    const exactly = (by: GroupArithmetic): void => {
      if (verifyBallots(election, ballots, by).some(({ ok }) => !ok))
        throw new Error('a good ballot was refused')
    }
    const together = ({ withBatch }: GroupArithmetic): void => {
      if (verifySentBallots(sent, { withBatch, random }).some(({ accelerator }) => accelerator !== 'right'))
        throw new Error('a right accelerator was refused')
    }
    const [exact, fast]: [number[], number[]] = [[], []]
    for (let run = 0; run < RUNS; run++) {
      exact.push(fastestMs(2, () => exactly(by)))
      fast.push(fastestMs(4, () => together(by)))
    }
    const operations = [together, exactly].map((work) => Math.round(countedBy(work) / BALLOTS))
    const [rate, reference] = [fast, exact].map((ms) => (1000 * BALLOTS) / Math.min(...ms)) as [
      number,
      number,
    ]
    report(`batch.${name}`, rate, 'ballots/s', {
      against: ['the exact path', reference],
      note: `batches of ${BALLOTS}, one core; ${operations.join(' field operations against ')}`,
    })
  }
}

/**
 * Returns a function that counts the multiplications and squarings of `work`, without those for tables that
 * are made once.
 */
async function createCountingKernel(
  kind: KernelKind,
): Promise<(work: (by: GroupArithmetic) => void) => number> {
  const binary = await compileKernel(kind, ['--use', 'COUNT_OPERATIONS=ASC_TARGET'])
  const memory = new KernelMemory(new WebAssembly.Module(binary), kind)
  const { functions } = memory
  const arithmetic = createKernelArithmetic(memory)
  const count = (): number => functions.countedMultiplications() + functions.countedSquarings()
  return (work) => {
    work(arithmetic)
    const before = count()
    work(arithmetic)
    // Operations are counted in pairs.
    return 2 * (count() - before)
  }
}
