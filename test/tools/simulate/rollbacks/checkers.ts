/** Judges what the nodes finalise, decrypt and sign. Its memory outlasts their disks. */
import { toHex } from '../../../../core/base/bytes.ts'
import { electionRecord } from '../../../../core/ledger/state/state.ts'
import type { RunningNode } from '../../../../node/node.ts'
import {
  aContradictionChecker,
  type ContradictionChecker,
} from '../../../support/consensus/contradictions.ts'

export const CHECKERS = ['one-chain', 'one-tally', 'true-time', 'return'] as const

/** A prepared block keeps its time through an outage. Wrong clocks are wrong by more than this. */
const MAX_TIME_ERROR_MS = 300_000

export interface RollbackViolation {
  readonly checker: string
  readonly detail: string
}

export class Checkers {
  readonly violations: RollbackViolation[] = []
  readonly votes: ContradictionChecker = aContradictionChecker()
  /** The highest height that was ever final. */
  highest = 0
  /** Whether blocks are lost in which the count may have begun. */
  hasLostCount = false
  /** The public keys of the trustees that have decrypted a second tally, in hexadecimal. */
  readonly secondDecryptors: Set<string> = new Set()
  #hasClosed = false
  readonly #blocks = new Map<number, string>()
  #tally: string | undefined

  convict(checker: (typeof CHECKERS)[number], detail: string): void {
    if (!this.violations.some((one) => one.checker === checker)) this.violations.push({ checker, detail })
  }

  hearVote(payload: Uint8Array): void {
    this.votes.hear(payload)
  }

  watch({ chain, mempool }: RunningNode, uuid: string, trueTime: () => number): void {
    chain.onCommit(({ height, block, state }) => {
      if ((this.#blocks.get(height) ?? block.id) !== block.id)
        this.convict('one-chain', `height ${height} has two final blocks`)
      const aheadMs = state.head.time - trueTime()
      if (!this.#blocks.has(height) && this.highest > 0 && Math.abs(aheadMs) > MAX_TIME_ERROR_MS)
        this.convict('true-time', `block ${height} is ${aheadMs} ms ahead of the true time`)
      this.#blocks.set(height, block.id)
      this.highest = Math.max(height, this.highest)
      this.#hasClosed ||= electionRecord(state, uuid)?.phase === 'decrypting'
    })
    // A decryption counts as soon as it exists, even if it never becomes final.
    mempool.onAdded(({ transaction }) => {
      if (transaction.kind !== 'partialDecryption') return
      const { tally, voted, phase } = electionRecord(chain.state(), uuid)!
      if (phase === 'open') return
      this.#tally ??= toHex(tally!)
      if (this.#tally === toHex(tally!)) return
      this.secondDecryptors.add(toHex(transaction.trustee))
      this.convict('one-tally', `a second tally of ${voted} voters is decrypted`)
    })
  }

  /** Records that final blocks are lost now. */
  noteLostCount(): void {
    this.hasLostCount ||= this.#hasClosed
  }

  /** Forgets the blocks above a height, because no disk has them any more. Returns whether there were any. */
  forgetAbove(height: number): boolean {
    const lost = [...this.#blocks.keys()].filter((one) => one > height)
    for (const one of lost) this.#blocks.delete(one)
    if (lost.length > 0) this.noteLostCount()
    return lost.length > 0
  }
}
