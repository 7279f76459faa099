/** Judges what the nodes finalise, decrypt and sign. Its memory outlasts their disks. */
import { toHex } from '../../../../core/base/index.ts'
import { electionRecord } from '../../../../core/ledger/index.ts'
import type { RunningNode } from '../../../../node/index.ts'
import {
  aContradictionChecker,
  type ContradictionChecker,
} from '../../../support/consensus/contradictions.ts'

export const CHECKERS = ['one-chain', 'one-tally', 'return'] as const

export interface RollbackViolation {
  readonly checker: string
  readonly detail: string
}

export class Checkers {
  readonly violations: RollbackViolation[] = []
  readonly votes: ContradictionChecker = aContradictionChecker()
  /** The highest height that was ever final. */
  highest = 0
  /** Whether any node has ever had the result. */
  wasPublished = false
  readonly #blocks = new Map<number, string>()
  #tally: string | undefined

  convict(checker: (typeof CHECKERS)[number], detail: string): void {
    if (!this.violations.some((one) => one.checker === checker)) this.violations.push({ checker, detail })
  }

  hearVote(payload: Uint8Array): void {
    this.votes.hear(payload)
  }

  watch({ chain, mempool }: RunningNode, uuid: string): void {
    chain.onCommit(({ height, block, state }) => {
      if ((this.#blocks.get(height) ?? block.id) !== block.id)
        this.convict('one-chain', `height ${height} has two final blocks`)
      this.#blocks.set(height, block.id)
      this.highest = Math.max(height, this.highest)
      this.wasPublished ||= electionRecord(state, uuid)?.phase === 'tallied'
    })
    // A decryption counts as soon as it exists, even if it never becomes final.
    mempool.onAdded(({ transaction }) => {
      if (transaction.kind !== 'partialDecryption') return
      const { tally, voted, phase } = electionRecord(chain.state(), uuid)!
      if (phase === 'open') return
      this.#tally ??= toHex(tally!)
      if (this.#tally !== toHex(tally!))
        this.convict('one-tally', `a second tally of ${voted} voters is decrypted`)
    })
  }

  /** Forgets the blocks above a height, because no disk has them any more. Returns whether there were any. */
  forgetAbove(height: number): boolean {
    const lost = [...this.#blocks.keys()].filter((one) => one > height)
    for (const one of lost) this.#blocks.delete(one)
    return lost.length > 0
  }
}
