/** The limits on the work that the check of a draft can cause. */

import { strict as assert } from 'node:assert'
import { exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { upgradeToVersion4 } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  extend,
  inputsOf,
  restart,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { draftBy } from '../../support/ledger/offices.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import { aNodeNetwork } from '../../support/node/node-network.ts'

const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth)

function withExtra({ networkId }: TestChain, extra: string): Transaction {
  const questions = [{ type: 'NonHomomorphic', question: 'q', answers: ['a'], extra }] as const
  return draftBy({ networkId }, aDraft({ questions }))
}

function poolFault({ state }: TestChain, transaction: Transaction): string | undefined {
  const checked = checkTransaction(state, transaction, state.head.time + 1)
  return checked.ok ? undefined : checked.error.detail
}

describe('a draft with a deeply nested extra', () => {
  it('is refused by the mempool of every version from 33 levels on', () => {
    for (const chain of [aChain(), aChainOfVersion(3)]) {
      const fault = (extra: string) => poolFault(chain, withExtra(chain, extra))
      const inText = JSON.stringify([`"${'['.repeat(40)}`])
      for (const extra of [nested(32), `[${nested(31)},${nested(31)}]`, inText])
        assert.equal(fault(extra), undefined)
      const objects = `${'{"]":'.repeat(33)}0${'}'.repeat(33)}`
      for (const extra of [nested(33), nested(4096), objects, `["\\\\",${nested(32)}]`])
        assert.match(fault(extra) ?? '', /question 1: its extra has more than 32 levels/)
    }
  })

  it('gets into no block of version 4', () => {
    const chain = aChain()
    const all = [withExtra(chain, nested(33))]
    const { rejected } = buildBlock(chain.state, all, chain.state.head.time + 1, inputsOf(chain, all))
    assert.equal(rejected[0]?.rejection.code, 'draft-invalid')
  })

  it('stays valid in a block of version 3, and loads after the upgrade', () => {
    const chain = aChainOfVersion(3)
    extend(chain, [withExtra(chain, nested(1000))])
    upgradeToVersion4(chain)
    extend(chain, [])
    restart(chain)
  })
})

describe('drafts that wait in a mempool', () => {
  it('have their form checked only once', () => {
    const chain = aChain()
    let reads = 0
    const question = {
      type: 'NonHomomorphic',
      question: 'q',
      answers: ['a'],
      get extra(): string {
        reads += 1
        return '[]'
      },
    } as const
    const transaction = draftBy(chain, aDraft({ questions: [question] }))
    assert.equal(poolFault(chain, transaction), undefined)
    extend(chain, [])
    reads = 0
    assert.equal(poolFault(chain, transaction), undefined)
    assert.equal(reads, 0)
  })

  it('are checked again in turns, 32 after each block', async () => {
    const network = aNodeNetwork(4)
    const { mempool, chain } = (await network.start(0)).node
    const opensAt = network.clock.now() + 1000
    for (let n = 0; n < 40; n++) {
      const draft = aDraft({ uuid: exchangeUuid('x', n), opensAt, closesAt: opensAt + 1 })
      await mempool.add(encodeTransaction(draftBy(network, draft)), 'peer', true)
    }
    const sizeAfterBlock = (): number => {
      mempool.afterCommit({ block: { transactions: [] }, state: chain.state() } as never)
      return mempool.size
    }
    assert.equal(sizeAfterBlock(), 40)
    await network.run(2000)
    assert.deepEqual([sizeAfterBlock(), sizeAfterBlock()], [8, 0])
    await network.stopAll()
  })
})
