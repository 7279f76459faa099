/** What may be wrong with totals of paper ballots, and how far the registrars are with them. */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { totalsWarnings } from '../../../../apps/office/network/queries/totals-status.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import type { PaperTotals } from '../../../../core/ledger/types.ts'
import {
  aChain,
  anOpenElection,
  aPaperCount,
  aStrike,
  closeElection,
  extend,
  recordOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'

const QUESTIONS = [
  { question: 'Shall it be built?', answers: ['Yes', 'No'], blank: true, min: 1, max: 1 },
  { question: 'Which come first?', answers: ['Pool', 'Trees', 'Bridge'], blank: false, min: 1, max: 2 },
]

function aClosedChain(chain = aChain()): readonly [TestChain, string] {
  const uuid = anOpenElection(chain, { draft: { questions: QUESTIONS }, voters: 9 })
  extend(
    chain,
    ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [0, 1, 2, 3])),
  )
  closeElection(chain, uuid)
  return [chain, uuid]
}

const totals = (ballots: number, ...counts: readonly (readonly number[])[]): PaperTotals => ({
  ballots,
  counts: counts.map((row) => row.map(BigInt)),
})

describe('totals of paper ballots', () => {
  const [chain, uuid] = aClosedChain()
  const record = recordOf(chain, uuid)

  it('raise a doubt where they do not fit the rules of a question, or the voters struck off', () => {
    const kinds = (all: PaperTotals): readonly string[] =>
      totalsWarnings(record, all).map(({ code, field = [] }) => [code, ...field.slice(1)].join(' '))
    assert.deepEqual(kinds(totals(4, [1, 2, 1], [4, 3, 1])), [])
    assert.deepEqual(kinds(totals(5, [1, 2, 2], [4, 3, 1])), ['other-number'])
    assert.deepEqual(kinds(totals(4, [1, 1, 1], [1, 1, 1])), ['too-few 0', 'too-few 1'])
    assert.deepEqual(kinds(totals(4, [1, 4, 0], [5, 0, 0])), ['impossible 0', 'impossible 1'])
  })

  it('are called impossible exactly if the network refuses them', async () => {
    const count = fc.integer({ min: 0, max: 9 })
    await fc.assert(
      fc.property(
        count,
        fc.tuple(count, count, count),
        fc.tuple(count, count, count),
        (ballots, one, two) => {
          const all = totals(ballots, one, two)
          const transaction = aPaperCount(chain, uuid, 'registrar 1', all)
          const checked = checkTransaction(chain.state, transaction, chain.state.head.time + 1)
          assert.equal(
            totalsWarnings(record, all).some(({ code }) => code === 'impossible'),
            !checked.ok,
          )
        },
      ),
    )
  })
})
