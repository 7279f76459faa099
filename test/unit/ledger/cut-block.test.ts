import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { decodeBlock, encodeBlock } from '../../../core/ledger/blocks/block.ts'
import {
  cutBlock,
  cutTransactionsRoot,
  isCutBlock,
  isStub,
  matchesCutRoot,
  mergeCutBlocks,
  proveTransaction,
} from '../../../core/ledger/blocks/cut-block.ts'
import { isTransactionProved, transactionsRoot } from '../../../core/ledger/blocks/transactions-root.ts'
import { decodeWholeBlock } from '../../../core/ledger/blocks/whole-block.ts'
import { MAX_BLOCK_TRANSACTIONS } from '../../../core/ledger/limits.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Block, BlockHeader } from '../../../core/ledger/types.ts'

function aBlock(count: number): Block {
  const transactions = Array.from({ length: count }, (_, i) =>
    Uint8Array.of(1, i >> 8, i, ...Array(70).fill(7)),
  )
  const zero = new Uint8Array(32)
  const header: BlockHeader = {
    ...{ networkId: zero, parent: zero, stateRoot: zero, validatorsRoot: zero, nextValidatorsRoot: zero },
    ...{ height: 1, time: 1, transactionsRoot: transactionsRoot(transactions) },
  }
  return { header, transactions }
}

/** For each transaction, whether each of two parties cuts it. Most are cut, so that subtrees fill. */
const mostly = fc.nat(5).map((value) => value > 0)
const CHOICES = fc.array(fc.tuple(mostly, mostly), { maxLength: 40, size: 'max' })

describe('a cut block', () => {
  it('keeps its root, and the index and proof of each remaining transaction, when it is cut twice', async () => {
    await fc.assert(
      fc.property(CHOICES, (choices) => {
        const whole = aBlock(choices.length)
        const once = cutBlock(whole, (_, i) => choices[i]![0] && choices[i]![1])
        const twice = cutBlock(once, (_, i) => choices[i]![0])

        assert.deepEqual(decodeBlock(encodeBlock(twice)), { ok: true, value: twice })
        assert.ok(matchesCutRoot(once) && matchesCutRoot(twice))
        for (const [index, [isCut]] of choices.entries()) {
          assert.equal(isStub(twice.transactions[index]!), isCut)
          if (isCut) continue
          const proof = proveTransaction(twice.transactions, index)
          assert.deepEqual(proof, proveTransaction(whole.transactions, index))
          assert.ok(isTransactionProved(whole.header.transactionsRoot, proof))
        }
      }),
    )
  })

  it('merges with another copy into one that lacks only what both lack', async () => {
    await fc.assert(
      fc.property(CHOICES, (choices) => {
        const whole = aBlock(choices.length)
        const copyOf = (party: 0 | 1): Block => cutBlock(whole, (_, i) => choices[i]![party])
        const expected = cutBlock(whole, (_, i) => choices[i]!.every(Boolean))
        assert.deepEqual(mergeCutBlocks(copyOf(0), copyOf(1)), expected)
      }),
    )
  })

  it('has one stub if all its transactions are erased', () => {
    for (const count of [1, 3, 1000, MAX_BLOCK_TRANSACTIONS]) {
      const cut = cutBlock(aBlock(count), () => true)
      assert.deepEqual(cut.transactions.map(({ length }) => length).filter(Boolean), [33])
      assert.ok(matchesCutRoot(cut))
    }
  })

  it('is the same object if nothing more is erased', () => {
    const cut = cutBlock(aBlock(5), (_, index) => index < 2)
    assert.equal(
      cutBlock(cut, (_, index) => index < 2),
      cut,
    )
    assert.deepEqual([isCutBlock(aBlock(5)), isCutBlock(cut)], [false, true])
  })

  it('is refused where all transactions are needed', () => {
    const cut = cutBlock(aBlock(4), () => true)
    assert.notDeepEqual(transactionsRoot(cut.transactions), cut.header.transactionsRoot)
    assert.equal(decodeWholeBlock(encodeBlock(cut)).ok, false)
    for (const entry of cut.transactions) assert.equal(decodeTransaction(entry).ok, false)
  })

  it('has no root if a stub is misplaced, has a wrong length, or covers no whole subtree', () => {
    const [kept, empty, stub] = [Uint8Array.of(1), new Uint8Array(0), new Uint8Array(33).fill(255)]
    const malformed = [
      [empty],
      [kept, empty],
      [stub.subarray(1)],
      [kept, stub, empty, kept],
      [stub, empty, empty, kept],
      Array(MAX_BLOCK_TRANSACTIONS + 1).fill(stub),
    ]
    for (const entries of malformed) assert.equal(cutTransactionsRoot(entries), undefined)
  })

  it('does not match its header with another number of erased transactions', () => {
    const { header, transactions } = cutBlock(aBlock(3), () => true)
    assert.equal(matchesCutRoot({ header, transactions: [...transactions, new Uint8Array(0)] }), false)
  })
})
