/**
 * Builds the next block from the mempool, and dates it by our clock.
 *
 * Every validator must execute the block before the round times out, so the proposer takes only as many
 * transactions as it can execute in a small part of a round. Only processor time counts. A slow disk or network
 * delays a small block as much as a large one, and so its blocks must grow.
 *
 * Ballots that this node took before a closing get a block that is dated before that closing [T5].
 */

import { computeMoment } from '../../core/ledger/blocks/clock.ts'
import { MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '../../core/ledger/limits.ts'
import { closingOf } from '../../core/ledger/record/course.ts'
import { takesBallots } from '../../core/ledger/record/status.ts'
import { electionRecord } from '../../core/ledger/state/state.ts'
import type { Decoded } from '../../core/ledger/transactions/decoded.ts'
import type { Parameters } from '../../core/ledger/types.ts'
import type { CommonDependencies, ExecutedBlock } from '../chain/chain.ts'
import { nextBlockTime } from '../mempool/admission.ts'
import type { Mempool } from '../mempool/mempool.ts'
import { electionsDueAt } from './block-pacing.ts'
import { maxProposalAgeMs } from './block-times.ts'
import { BUILD_ROUND_FRACTION, LAST_BALLOTS_LEAD_MS, MIN_PROPOSED_TRANSACTIONS } from './limits.ts'

export interface ProposerDependencies extends Pick<CommonDependencies, 'clock' | 'chain'> {
  readonly mempool: Mempool
  readonly ownTransactions: { gossipPendingBatch(): void }
}

export class Proposer {
  readonly #parameters: () => Pick<Parameters, 'roundTimeoutMs'>
  readonly #dependencies: ProposerDependencies
  /**
   * Average milliseconds that building a block takes per transaction. Each new measurement is averaged with
   * the previous value.
   */
  #transactionMs = 0

  /** `parameters` returns the parameters of the next block. */
  constructor(parameters: () => Pick<Parameters, 'roundTimeoutMs'>, dependencies: ProposerDependencies) {
    this.#parameters = parameters
    this.#dependencies = dependencies
  }

  /**
   * Builds the next block for a round. If the ledger rejects a transaction permanently, removes that
   * transaction from the mempool.
   */
  async buildBlock(round: number): Promise<ExecutedBlock> {
    const { chain, mempool, clock, ownTransactions } = this.#dependencies
    // Gossip this node's unsent transactions now, so that peers get them before the proposal that names them.
    ownTransactions.gossipPendingBatch()

    const candidates = mempool.selectBlockTransactions(this.#computeMaxTransactions(), MAX_BLOCK_BYTES)
    const last = this.#findLastBallots(candidates, round)
    if (last !== undefined) {
      // A transaction that fails at the earlier time may be valid now, so none is dropped here.
      const { block } = await chain.buildBlock(candidates, last.time)
      if (block.transactions.some(({ id }) => last.ids.has(id))) return block
    }

    const startedAt = clock.monotonic()
    const { block, rejected } = await chain.buildBlock(candidates, nextBlockTime(chain.state(), clock.now()))
    if (candidates.length >= MIN_PROPOSED_TRANSACTIONS)
      this.#transactionMs = (this.#transactionMs + (clock.monotonic() - startedAt) / candidates.length) / 2

    mempool.dropRejected(rejected)
    return block
  }

  /**
   * [T5] Finds the waiting ballots of elections that have just closed by our clock, but by no block yet, and a
   * block time at which they count. The mempool takes no ballot after a closing that it knows.
   */
  #findLastBallots(
    candidates: readonly Decoded[],
    round: number,
  ): { readonly ids: ReadonlySet<string>; readonly time: number } | undefined {
    const { chain, clock } = this.#dependencies
    const [state, now] = [chain.state(), clock.now()]
    if (electionsDueAt(state) > now) return undefined
    // An earlier time would hide an outage over the closing, after which registrars can reopen the voting.
    if (computeMoment(state, now).standstill !== undefined) return undefined

    // A block that is too old for round 0 is still worth proposing, because the next round can take it.
    const earliest = Math.max(now - maxProposalAgeMs(Math.max(1, round)), state.head.time + 1)
    let firstClosing = Number.POSITIVE_INFINITY
    const ballots = candidates.filter(({ transaction }) => {
      const record =
        transaction.kind === 'ballot' ? electionRecord(state, transaction.ballot.uuid) : undefined
      if (record === undefined || !takesBallots(record)) return false

      const closing = closingOf(record)
      if (closing <= earliest || closing > now) return false
      firstClosing = Math.min(firstClosing, closing)
      return true
    })
    if (ballots.length === 0) return undefined
    return {
      ids: new Set(ballots.map(({ id }) => id)),
      time: nextBlockTime(state, firstClosing - LAST_BALLOTS_LEAD_MS),
    }
  }

  #computeMaxTransactions(): number {
    const budgetMs = this.#parameters().roundTimeoutMs / BUILD_ROUND_FRACTION
    const buildable = Math.floor(budgetMs / this.#transactionMs)
    return Math.min(MAX_BLOCK_TRANSACTIONS, Math.max(MIN_PROPOSED_TRANSACTIONS, buildable))
  }
}
