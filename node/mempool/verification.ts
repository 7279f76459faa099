/** Runs the costly checks on new transactions: proofs and signatures. Ballots are verified in batches. */
import { assert } from '../../core/base/assert.ts'
import { batchesOf } from '../../core/base/collections.ts'
import type { BallotOutcome } from '../../core/election/batch-verification/verify-accelerated.ts'
import { checkTransaction, verifyTransaction } from '../../core/ledger/kinds/check.ts'
import { dependsOnState } from '../../core/ledger/kinds/kinds.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { protocolVersionAt } from '../../core/ledger/state/state.ts'
import type { TransactionKind } from '../../core/ledger/transactions/transaction.ts'
import type { Transport } from '../../network/types.ts'
import type { Chain, CommonDependencies } from '../chain/chain.ts'
import { MAX_VERIFIER_BATCH } from '../chain/verifier/limits.ts'
import { type BallotVerifier, createBallotVerifyJob } from '../chain/verifier/verifier.ts'
import { nextBlockTime } from './admission.ts'
import type { MempoolEntry, MempoolOutcome } from './entry.ts'
import type { HeldTransaction } from './held-transaction.ts'
import type { TransactionSender } from './unverified-quota.ts'

export interface VerificationDependencies extends Pick<CommonDependencies, 'clock' | 'chain'> {
  readonly verifier: BallotVerifier
  readonly transport?: Pick<Transport, 'takeTurn'>
}

/**
 * The result of verifying a transaction. For a ballot, it also covers the accelerator (extra data that speeds
 * up verification). `fault` is absent if the transaction is valid.
 */
export interface TransactionVerification extends Pick<BallotOutcome, 'accelerator' | 'made'> {
  readonly fault?: MempoolOutcome | undefined
}

const VALID: TransactionVerification = { accelerator: 'none' }

/** Without steps, the ledger can discard the effect of such a transaction, and then accept it again. */
const REPEATABLE: ReadonlySet<TransactionKind> = new Set([
  'rollChunk',
  'rollSignature',
  'mixingPart',
  'motion',
  'approval',
])

const REPEATED: MempoolOutcome = {
  code: 'wrong-step',
  detail:
    'this transaction was final before; if it brings back an earlier roll, another registrar must publish that roll',
}

/** Transactions that are verified together. */
export interface VerificationBatch<T> {
  readonly entries: readonly T[]
  /** The results in the order of the entries. */
  readonly done: Promise<readonly TransactionVerification[]>
}

/**
 * Verifies the transactions that are not already known to be valid. Ballots are verified in batches, and
 * other transactions one at a time. The chain is told about verified transactions, except for ballots, which
 * it looks up in the mempool.
 */
export function verifyMempoolEntries<T extends Pick<HeldTransaction, 'entry' | 'minimumGroup'>>(
  unverified: readonly T[],
  from: TransactionSender,
  dependencies: VerificationDependencies,
): readonly VerificationBatch<T>[] {
  const { chain } = dependencies
  const known: T[] = []
  const ballots: T[] = []
  const others: T[] = []
  for (let i = 0; i < unverified.length; i++) {
    const held = unverified[i]!
    const { transaction, id, accelerator } = held.entry
    // Gossip forwards an accelerator with its ballot, so the accelerator must be checked even if the ballot
    // is known to be valid.
    const isKnown = accelerator === undefined && chain.isTransactionVerified(id)
    if (isKnown && !REPEATABLE.has(transaction.kind)) known.push(held)
    else if (transaction.kind === 'ballot') ballots.push(held)
    else others.push(held)
  }

  const batches: VerificationBatch<T>[] = []
  if (known.length > 0) batches.push({ entries: known, done: Promise.resolve(known.map(() => VALID)) })

  for (const entries of batchesOf(ballots, MAX_VERIFIER_BATCH)) {
    const done = verifyBallots(
      entries.map(({ entry }) => entry),
      entries.some(({ minimumGroup }) => minimumGroup !== undefined),
      dependencies,
    )
    batches.push({ entries, done })
  }

  let done: Promise<readonly TransactionVerification[]> = Promise.resolve([])
  for (const held of others) {
    done = done.then(async () => [await verifyNonBallot(held.entry, from, dependencies)])
    batches.push({ entries: [held], done })
  }
  return batches
}

async function verifyNonBallot(
  entry: MempoolEntry,
  from: TransactionSender,
  { chain, clock, transport }: VerificationDependencies,
): Promise<TransactionVerification> {
  const { transaction, id } = entry
  if (!chain.isTransactionVerified(id)) {
    if (from !== undefined && transport !== undefined) await transport.takeTurn?.(from, 'transactions')

    // Repeat the cheap checks, because the verification relies on them and a new block may have changed the
    // state.
    const state = chain.state()
    const checked = checkTransaction(state, transaction, nextBlockTime(state, clock.now()))
    const verified = checked.ok ? verifyTransaction(state, transaction) : checked
    if (verified.ok && !dependsOnState(transaction.kind)) chain.markTransactionVerified(id)

    await clock.pause()
    if (!verified.ok) return { ...VALID, fault: verified.error }
  }

  return (await isReplay(entry, from, chain)) ? { ...VALID, fault: REPEATED } : VALID
}

/**
 * Whether a transaction is a replay of one that is already final. The check runs only under older protocol
 * versions, in which the ledger would accept the replay.
 */
async function isReplay(
  { transaction: { kind }, hash }: MempoolEntry,
  from: TransactionSender,
  chain: Chain,
): Promise<boolean> {
  if (!REPEATABLE.has(kind) || applies('steps', protocolVersionAt(chain.state(), chain.height() + 1)))
    return false

  // Let this node's own trustee resend the parts of its shuffle or decryption. An attacker may have replayed
  // an old part through a node that runs an older release. The ledger then discards the trustee's parts, so
  // the trustee must send them again.
  if (kind === 'mixingPart' && from === undefined) return false
  return (await chain.isTransactionFinal(hash)) === true
}

async function verifyBallots(
  entries: readonly MempoolEntry[],
  usesMinimum: boolean,
  { chain, verifier }: VerificationDependencies,
): Promise<readonly TransactionVerification[]> {
  const state = chain.state()
  const jobs = entries.map((entry) => {
    // Ask for an accelerator if this node is the first to gossip the ballot, so that other nodes can verify
    // the ballot faster.
    const job = createBallotVerifyJob(state, entry, entry.accelerator, entry.isOurs)
    assert(job !== undefined, 'the mempool has checked that the election is open')
    return job
  })

  let outcomes = await verifier.verify(jobs, 'normal')
  if (outcomes === 'busy' && usesMinimum) {
    // Some of these ballots use their group's guaranteed space (`space.ts`), so wait for the verifier instead
    // of refusing them. While they wait, they still count as under verification.
    await verifier.waitForRoom()
    outcomes = await verifier.verify(jobs, 'normal')
  }
  if (outcomes === 'busy') return entries.map(() => BUSY)

  return outcomes.map((outcome) => {
    const { verdict } = outcome
    if (verdict.ok) return outcome
    const { code, detail } = verdict.error
    return { ...outcome, fault: { code: 'ballot-invalid', detail: `${code}: ${detail}` } }
  })
}

const BUSY: TransactionVerification = {
  ...VALID,
  fault: { code: 'busy', detail: 'many ballots wait to be verified' },
}
