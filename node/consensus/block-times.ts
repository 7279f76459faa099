/**
 * Checks a proposed block's timestamp against this validator's clock, before the validator sends its prepare
 * vote. The checks are rules [T1] to [T4] of consensus/README.md. They follow CometBFT's proposer-based
 * timestamps (spec/consensus/proposer-based-timestamp).
 *
 * Remaining risks (docs/security/risks.md):
 * - One validator can omit the ballots of an election's last 5 seconds or more (no maximum is proven), or
 *   close the election up to 8 seconds late.
 * - It can also slow the network with bad blocks or costly messages. The only proof of cheating is two
 *   contradictory signatures that reach one node, and no validator is removed automatically.
 * - A node that reaches only one validator believes the height and time that this validator reports.
 */

import { maxFaulty } from '../../consensus/quorum.ts'
import type { BlockId } from '../../consensus/types.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { restsUntil } from '../../core/ledger/blocks/idle.ts'
import type { WholeBlock } from '../../core/ledger/blocks/whole-block.ts'
import { isDraft } from '../../core/ledger/record/status.ts'
import { nextTurnOf } from '../../core/ledger/state/lifecycle.ts'
import { electionCeremony, liveElections, type State } from '../../core/ledger/state/state.ts'
import type { Chain } from '../chain/chain.ts'
import { nextBlockTime } from '../mempool/admission.ts'
import { type Clock, sleep } from '../system/time/clock.ts'
import { electionsDueAt } from './block-pacing.ts'
import {
  BLOCK_DELAY_GROWTH,
  CLOCK_LOOK_MS,
  LAST_BALLOTS_LEAD_MS,
  MAX_BLOCK_DELAY_MS,
  MAX_BLOCKS_PER_HEIGHT,
  MAX_CLOCK_LEAD_MS,
} from './limits.ts'

type DatedBlock = Pick<WholeBlock, 'id' | 'header' | 'transactions'>

export class BlockTimes {
  readonly #clock: Clock
  readonly #chain: Pick<Chain, 'state'>
  /**
   * The age of each newly proposed block when it arrived: our clock minus the block's timestamp, in
   * milliseconds.
   */
  readonly #ages = new LruMap<number>(MAX_BLOCKS_PER_HEIGHT)
  /**
   * How old the last f + 1 final blocks were when they arrived, newest first. At most f validators are
   * faulty, so at least one of these blocks has an honest proposer.
   */
  #finalAges: readonly number[] = []
  /**
   * The smallest value in `#finalAges`, but at least 0. A new block's age may exceed `maxProposalAgeMs` by this
   * much [T4].
   */
  #usualAgeMs = 0

  constructor(dependencies: { readonly clock: Clock; readonly chain: Pick<Chain, 'state'> }) {
    this.#clock = dependencies.clock
    this.#chain = dependencies.chain
  }

  /**
   * Waits until the time of a proposed next block is at most `MAX_CLOCK_LEAD_MS` ahead of our clock [T1].
   * Stops waiting when `isExempt` returns true or the signal is aborted.
   */
  async waitForBlockTime(
    { header }: DatedBlock,
    isExempt: () => boolean,
    signal: AbortSignal,
  ): Promise<void> {
    if (header.time <= this.#chain.state().head.time + 1) return
    while (!signal.aborted && !isExempt()) {
      const leadMs = header.time - MAX_CLOCK_LEAD_MS - this.#clock.now()
      if (leadMs <= 0) return
      await sleep(this.#clock, Math.min(leadMs, CLOCK_LOOK_MS), signal)
    }
  }

  /**
   * Whether a newly proposed block arrives too late [T2] [T3]. A block is too late if both of these hold:
   * - It is older than the limit for its round.
   * - Its old timestamp would postpone an election's opening, its closing, or a deadline of its key ceremony.
   *   Or it would date transactions back into a rest, whose remainder would then count as a standstill.
   */
  isProposalHarmfullyOld(block: DatedBlock, round: number): boolean {
    const ageMs = this.#clock.now() - block.header.time
    const state = this.#chain.state()
    // The age of a block with last ballots [T5] says nothing about our clock.
    const dueAt = electionsDueAt(state)
    const { time } = block.header
    const mayBeBackdated = time < dueAt && time === nextBlockTime(state, dueAt - LAST_BALLOTS_LEAD_MS)
    if (!mayBeBackdated && this.#ages.get(block.id) === undefined) this.#ages.set(block.id, ageMs)

    const excessMs = ageMs - maxProposalAgeMs(round) - this.#usualAgeMs
    if (excessMs <= 0) return false

    const isDatedIntoRest = block.transactions.length > 0 && restsUntil(state) !== undefined
    return (
      isDatedIntoRest || hasElectionDeadlineBetween(state, block.header.time, block.header.time + excessMs)
    )
  }

  /** Records that a block became final. `n` is the number of validators at its height. */
  noteFinalisedBlockAge(id: BlockId, n: number): void {
    const ageMs = this.#ages.get(id)
    if (ageMs === undefined) return

    const needed = maxFaulty(n) + 1
    this.#finalAges = [ageMs, ...this.#finalAges].slice(0, needed)
    this.#usualAgeMs = this.#finalAges.length < needed ? 0 : Math.max(0, Math.min(...this.#finalAges))
  }
}

/**
 * Returns how old a newly proposed block may be when it arrives, in milliseconds. The limit applies only if
 * the block's old timestamp would do harm [T2] [T3].
 */
export function maxProposalAgeMs(round: number): number {
  return MAX_BLOCK_DELAY_MS * BLOCK_DELAY_GROWTH ** round
}

/**
 * Whether any election is due to open, close, or reach a deadline of its key ceremony between the times
 * `from` (exclusive) and `to` (inclusive).
 */
export function hasElectionDeadlineBetween(state: State, from: number, to: number): boolean {
  const isWithin = (time: number): boolean => from < time && time <= to
  return liveElections(state).some((record) => {
    const { draft } = record
    if (isWithin(nextTurnOf(record))) return true
    if (!isDraft(record)) return false

    const deadline = electionCeremony(state, draft.uuid)?.deadline
    return isWithin(draft.opensAt) || (deadline !== undefined && isWithin(deadline))
  })
}
