/**
 * Builds the next block from the mempool, and timestamps it with our clock. The proposer limits the block's
 * size, because every validator must execute the block before the round times out. Without a limit, blocks
 * would grow under overload until rounds timed out, which would waste the work done in those rounds. The
 * limit depends on how long this node took to build recent blocks, and how long the validators took to agree
 * on the last block.
 */
import { timeoutMs } from '../../consensus/index.ts'
import { MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS, type Parameters } from '../../core/ledger/index.ts'
import type { CommittedBlock, CommonDependencies, ExecutedBlock } from '../chain/chain.ts'
import { nextBlockTime } from '../mempool/admission.ts'
import type { Mempool } from '../mempool/mempool.ts'
import { BUILD_ROUND_FRACTION, CONSENSUS_ROUND_FRACTION, MIN_PROPOSED_TRANSACTIONS } from './limits.ts'

export interface ProposerDependencies extends Pick<CommonDependencies, 'clock' | 'chain'> {
  readonly mempool: Mempool
  readonly ownTransactions: { gossipPendingBatch(): void }
}

type RoundTimes = Pick<Parameters, 'roundTimeoutMs' | 'roundTimeoutStepMs' | 'roundTimeoutCapMs'>

export class Proposer {
  readonly #parameters: () => RoundTimes
  readonly #dependencies: ProposerDependencies
  /**
   * Average milliseconds that building a block takes per transaction. Each new measurement is averaged with
   * the previous value.
   */
  #transactionMs = 0
  /**
   * An estimate of how many transactions a block can hold before the validators take too long to agree on it.
   */
  #agreeableTransactions = Number.POSITIVE_INFINITY

  /** `parameters` returns the parameters of the next block. */
  constructor(parameters: () => RoundTimes, dependencies: ProposerDependencies) {
    this.#parameters = parameters
    this.#dependencies = dependencies
  }

  /**
   * Builds the next block. If the ledger rejects a transaction permanently, removes that transaction from the
   * mempool.
   */
  async buildBlock(): Promise<ExecutedBlock> {
    const { chain, mempool, clock, ownTransactions } = this.#dependencies
    // Gossip this node's unsent transactions now, so that peers get them before the proposal that names them.
    ownTransactions.gossipPendingBatch()

    const time = nextBlockTime(chain.state(), clock.now())
    const candidates = mempool.selectBlockTransactions(this.#computeMaxTransactions(), MAX_BLOCK_BYTES)

    const startedAt = clock.monotonic()
    const { block, rejected } = await chain.buildBlock(candidates, time)
    if (candidates.length >= MIN_PROPOSED_TRANSACTIONS)
      this.#transactionMs = (this.#transactionMs + (clock.monotonic() - startedAt) / candidates.length) / 2

    mempool.dropRejected(rejected)
    return block
  }

  /**
   * Uses a committed block to estimate how many transactions the validators can agree on in time. `begunAt`
   * is when the block's height began on this node, or undefined if the node did not take part.
   */
  afterCommit({ block, round }: Pick<CommittedBlock, 'block' | 'round'>, begunAt: number | undefined): void {
    const { length } = block.transactions
    const isSmall = length < MIN_PROPOSED_TRANSACTIONS
    if (begunAt === undefined || (isSmall && round > 0)) return

    const times = this.#parameters()
    let tookMs = this.#dependencies.clock.monotonic() - begunAt
    // Subtract the time of the rounds that timed out. That time says nothing about this block's size, because
    // the proposers of those rounds may have been offline.
    for (let lost = 0; lost < round; lost++) tookMs -= timeoutMs(times, lost)

    const agreeable = (length * times.roundTimeoutMs) / CONSENSUS_ROUND_FRACTION / Math.max(1, tookMs)
    // A small block must not lower the limit, because most of its time is fixed overhead. But it may raise
    // the limit. Otherwise the limit could stay at its minimum forever, because at the minimum a single
    // rejected transaction is enough to make a block count as small.
    this.#agreeableTransactions = isSmall ? Math.max(agreeable, this.#agreeableTransactions) : agreeable
  }

  #computeMaxTransactions(): number {
    const budgetMs = this.#parameters().roundTimeoutMs / BUILD_ROUND_FRACTION
    const buildable = this.#transactionMs === 0 ? Number.POSITIVE_INFINITY : budgetMs / this.#transactionMs
    const max = Math.floor(Math.min(buildable, this.#agreeableTransactions))
    return Math.min(MAX_BLOCK_TRANSACTIONS, Math.max(MIN_PROPOSED_TRANSACTIONS, max))
  }
}
