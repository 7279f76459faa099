/** Fills a chain with thousands of elections, at the lowest cost. */

import { strict as assert } from 'node:assert'
import { base58Digits } from '../../../core/election/voters/base58.ts'
import { RECENT_MS } from '../../../core/ledger/proofs/selection.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aDraft, commit, extend, inputsOf, keyOf, type TestChain } from './ledger-builders.ts'
import { buildBlock } from './plain-transactions.ts'

/** Returns drafts without valid signatures. Their uuids are the numbers from `first` on. */
export function numberedDrafts(
  first: number,
  count: number,
  changes: Partial<ElectionDraft> = {},
  by = 'administrator 1',
): readonly Transaction[] {
  const [example, administrator, signature] = [aDraft(changes), keyOf(by), new Uint8Array(64)]
  return Array.from({ length: count }, (_, i): Transaction => {
    const draft = { ...example, uuid: base58Digits(BigInt(first + i), 14) }
    return { kind: 'draft', draft, administrator, signature }
  })
}

/** Adds a block like `extend`, but verifies no signature, and does not execute the block a second time. */
export function fill(chain: TestChain, drafts: readonly Transaction[]): void {
  const inputs = inputsOf(chain, drafts, () => true)
  const { block, execution, rejected } = buildBlock(chain.state, drafts, chain.state.head.time + 100, inputs)
  assert.equal(block.transactions.length, drafts.length, rejected[0]?.rejection.detail ?? 'all drafts fit')
  commit(chain, block, execution, drafts)
}

/** Adds drafts that are abandoned, and lets so much time pass that no ended election is recent. */
export function addOldElections(chain: TestChain, count: number): void {
  const { time } = chain.state.head
  fill(chain, numberedDrafts(0, count, { name: 'Old vote', opensAt: time + 5000, closesAt: time + 6000 }))
  for (const later of [5000, 6000, 2 * RECENT_MS]) extend(chain, [], time + later)
}
