/**
 * Measures what a spending limit adds to a ballot of 100 projects. Each figure's reference is the same ballot
 * without a limit. Apart from Chromium's, the figures are the CPU time of this process, with all its threads.
 *
 * - `budget.cast`: a device encrypts, signs and proves. In Chromium, each ballot is the first of its page.
 * - `budget.validator`: a node's mempool, verifier thread, ledger and store take ballots that come with accelerators,
 *   a block's worth at a time. The database is in memory, and there is no network.
 * - `budget.audit`: the audit of the exported archive, without hints.
 *
 * The voters' ballots share their randomness (`quick-ballots.ts`), which saves only the time to make them.
 */
import { strict as assert } from 'node:assert'
import { withTemporaryFile } from '../../../apps/office/audit/fetch-archive.ts'
import { runTimedAudit } from '../../../apps/office/audit/timed-audit.ts'
import { companionFileOf } from '../../../client/archive/companion.ts'
import { proofsFileOf } from '../../../client/archive/proofs.ts'
import { concat } from '../../../core/base/bytes.ts'
import { tabulate } from '../../../core/base/lists.ts'
import { unwrap } from '../../../core/base/result.ts'
import { COORDINATES_BYTES, encodeCoordinates } from '../../../core/crypto/coordinates.ts'
import { eighthOf } from '../../../core/crypto/eighths.ts'
import { GENERATOR } from '../../../core/crypto/group.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { recorded } from '../../../core/election/ballots/opening.ts'
import { accelerateBallot } from '../../../core/election/batch-verification/accelerate.ts'
import { proveLimits } from '../../../core/election/budgets/prove-limits.ts'
import type { Election } from '../../../core/election/types.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import { MAX_BLOCK_BYTES } from '../../../core/ledger/limits.ts'
import { provedLimitsOf } from '../../../core/ledger/record/ballot-limits.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { electionRecord } from '../../../core/ledger/state/state.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { createVerifierPool } from '../../../node/chain/verifier/verifier-pool.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { callsOf, filesOf } from '../../browser/pages.ts'
import { policyOf, serve } from '../../browser/site.ts'
import { findChromium, startChromium } from '../../support/browser/chromium.ts'
import { quickBallots } from '../../support/election/quick-ballots.ts'
import { aCertificate } from '../../support/ledger/certificates.ts'
import { secretOf } from '../../support/ledger/ledger-builders.ts'
import { aBudgetDraft } from '../../support/ledger/limited-election.ts'
import { aClientOf } from '../../support/node/chain-client.ts'
import { aNodeChain, type NodeChain, openDraftOn } from '../../support/node/node-chain.ts'
import { aCityBudget, type BudgetPage, castOnce, PROJECTS } from './budget-cast.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'
import { random } from './sample.ts'

const CASTS = 7
/** So many ballots fit into a block. Those of the first block warm up the node, and are not measured. */
const BLOCK_BALLOTS = 36

export async function run(report: BenchReporter, { voters }: BenchOptions): Promise<void> {
  const compare = (name: string, [without, limited]: readonly number[], note: string): void =>
    report(`budget.${name}`, limited!, 'ms', { against: ['without a limit', without!], note })

  compare('cast', await castInTurns((isLimited) => cpuMsOf(() => castOnce(isLimited))), 'Node.js')
  if (findChromium() !== undefined) compare('cast.chromium', await castInChromium(), 'time on a new page')

  const towns = [await openTown(false, voters), await openTown(true, voters)]
  try {
    const validatorMs = [0, 0]
    for (let from = 0; from < voters; from += BLOCK_BALLOTS) {
      if (from % (50 * BLOCK_BALLOTS) === 0) progress(`${from} of ${voters} voters`)
      for (const [i, { on, makeBallot }] of towns.entries()) {
        const ballots = tabulate(Math.min(BLOCK_BALLOTS, voters - from), (k) => makeBallot(from + k))
        const ms = await cpuMsOf(() => finalise(on, ballots))
        if (from > 0) validatorMs[i]! += ms / (voters - BLOCK_BALLOTS)
      }
    }
    compare('validator', validatorMs, `for each of ${voters} ballots`)

    const auditMs = []
    for (const town of towns) auditMs.push((await measureAudit(town)) / voters)
    compare('audit', auditMs, `for each of ${voters} ballots`)
  } finally {
    for (const { on } of towns) await on.verifier.stop()
  }
}

async function cpuMsOf(work: () => Promise<unknown>): Promise<number> {
  const start = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1000
}

/** Returns the median times without and with a limit. */
async function castInTurns(cast: (isLimited: boolean) => Promise<number>): Promise<readonly number[]> {
  const times: [number[], number[]] = [[], []]
  for (let i = 0; i < 2 * CASTS; i++) times[i % 2]!.push(await cast(i % 2 === 1))
  return times.map(median)
}

async function castInChromium(): Promise<readonly number[]> {
  const browser = await startChromium()
  const site = await serve(await filesOf('test/tools/bench/budget-cast.ts'), policyOf([]))
  try {
    const page = await browser.newPage()
    return await castInTurns(async (isLimited) => {
      await page.goto(site.origin)
      return callsOf<BudgetPage>(page).castOnce(isLimited)
    })
  } finally {
    await browser.close()
    await site.close()
  }
}

interface Town {
  readonly on: NodeChain
  readonly uuid: string
  readonly makeBallot: (voter: number) => OfferedTransaction
}

async function openTown(isLimited: boolean, voters: number): Promise<Town> {
  const on = await aNodeChain({
    verifier: createVerifierPool({ threads: 1, logger: SILENT, onFailure: assert.ifError }),
  })
  const draft = aBudgetDraft([aCityBudget(isLimited)])
  await openDraftOn(on, draft, voters)
  const record = electionRecord(on.chain.state(), draft.uuid)!
  const election = electionOf(record) as Election

  const recorder = recorded(random)
  const quick = quickBallots(election, recorder.random)
  const opening = { answers: [tabulate(PROJECTS, () => 0)], randomness: recorder.drawn() }
  // Only the credential's point differs between the accelerators.
  const shared = unwrap(accelerateBallot(election, quick(1n, publicCredential(1n), false))).subarray(
    COORDINATES_BYTES,
  )

  const makeBallot = (voter: number): OfferedTransaction => {
    const secret = secretOf(voter)
    const ballot = quick(secret, publicCredential(secret), false)
    const limitProof =
      isLimited && proveLimits(election, provedLimitsOf(record), { ballot, ...opening }, random)
    return {
      bytes: encodeTransaction({ kind: 'ballot', ballot, ...(limitProof && { limitProof }) }),
      accelerator: concat(encodeCoordinates([multiplySecret(GENERATOR, eighthOf(secret))]), shared),
    }
  }
  return { on, uuid: draft.uuid, makeBallot }
}

async function finalise(
  { mempool, chain, networkId }: NodeChain,
  ballots: readonly OfferedTransaction[],
): Promise<void> {
  const outcomes = await mempool.addMany(ballots, undefined, false)
  assert.ok(outcomes.every(({ code, hasWrongAccelerator }) => code === 'accepted' && !hasWrongAccelerator))
  const candidates = mempool.selectBlockTransactions(ballots.length, MAX_BLOCK_BYTES)
  const { block } = await chain.buildBlock(candidates, chain.state().head.time + 1)
  assert.equal(block.transactions.length, ballots.length)
  await chain.commit(block, aCertificate(networkId, block, [0, 1]))
}

function measureAudit({ on, uuid }: Town): Promise<number> {
  return withTemporaryFile(async (file) => {
    const { record, limitProofs } = await (await aClientOf(on)).exportTo(uuid, file)
    const beside = { proofs: proofsFileOf(record, limitProofs), companion: companionFileOf(record) }
    return cpuMsOf(async () => {
      const { report } = await runTimedAudit(file.shared(), { progress }, undefined, undefined, beside)
      assert.ok(report.ok && report.checks.some(({ id }) => id === 'A21') === (limitProofs !== undefined))
    })
  })
}
