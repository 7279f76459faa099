import { strict as assert } from 'node:assert'
import { toHex } from '../../../core/base/bytes.ts'
import { tabulate } from '../../../core/base/lists.ts'
import { unwrap } from '../../../core/base/result.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { MAX_LIMIT_DIGITS, MAX_PROVED_LIMITS } from '../../../core/election/rules/limits.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { isOnBoard } from '../../../core/ledger/state/state.ts'
import {
  decodeTransaction,
  encodeTransaction,
  transactionId,
} from '../../../core/ledger/transactions/transaction-ssz.ts'
import { aBudget } from '../../support/election/budgets.ts'
import { draftBy } from '../../support/ledger/companions.ts'
import {
  aBallot,
  aChain,
  anOpenElection,
  beleniosOf,
  cast,
  extend,
  inputsOf,
  named,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import {
  AT_LIMIT,
  aBudgetDraft,
  aLimitedBallot,
  LIMITED_BUDGET,
  ONE_CENT_OVER,
} from '../../support/ledger/limited-election.ts'
import { buildBlock } from '../../support/ledger/plain-transactions.ts'
import { assertLastRefused, assertRefused } from '../../support/ledger/rejections.ts'

function aBudgetElection(budgets = [LIMITED_BUDGET]): { chain: TestChain; uuid: string } {
  const chain = aChain()
  return { chain, uuid: anOpenElection(chain, { draft: aBudgetDraft(budgets) }) }
}

describe('a ballot of a budget with limits', () => {
  it('counts at exactly the limit, and can be replaced', () => {
    const { chain, uuid } = aBudgetElection()
    const first = aLimitedBallot(chain, uuid, 0, [AT_LIMIT])
    extend(chain, [first.honest()])
    assert.ok(isOnBoard(chain.state, uuid, ballotId(first.ballot)))

    const second = named(chain.state, aLimitedBallot(chain, uuid, 0, [[1, 0, 0, 0, 0, 0]]).honest())
    const bytes = encodeTransaction(second)
    assert.deepEqual(encodeTransaction(unwrap(decodeTransaction(bytes))), bytes)
    extend(chain, [second])
    assert.deepEqual([recordOf(chain, uuid).ballots, recordOf(chain, uuid).voted], [2, 1])
  })

  it('T08 is refused one cent over the limit, also in the block of a faulty proposer', () => {
    const { chain, uuid } = aBudgetElection()
    const over = aLimitedBallot(chain, uuid, 0, [ONE_CENT_OVER])
    const { limitProof } = aLimitedBallot(chain, uuid, 0, [AT_LIMIT]).honest()

    for (const forged of [...over.forged(), { kind: 'ballot', ballot: over.ballot, limitProof } as const])
      assertRefused(chain, forged, 'ballot-invalid', 'verify', /limit-proof/)
    assertRefused(chain, cast(over.ballot), 'ballot-invalid', 'check', /limit-proof/)
  })

  it('proves its limits beside a question of another type', () => {
    const { chain, uuid } = aBudgetElection([
      aBudget({}, { kind: 'approvals', min: 1, max: 5 }),
      LIMITED_BUDGET,
    ])
    for (const forged of aLimitedBallot(chain, uuid, 0, [[3], ONE_CENT_OVER]).forged())
      assertRefused(chain, forged, 'ballot-invalid', 'verify', /limit-proof/)
    extend(chain, [aLimitedBallot(chain, uuid, 0, [[3], AT_LIMIT]).honest()])
  })

  it('has another transaction id with a stripped, garbled or second proof, and gets on the board once', () => {
    const { chain, uuid } = aBudgetElection()
    const voter = aLimitedBallot(chain, uuid, 0, [AT_LIMIT])
    const [honest, again] = [voter.honest(), voter.honest()]
    const garbled = { ...honest, limitProof: honest.limitProof.with(-1, honest.limitProof.at(-1)! ^ 1) }
    const all = [cast(voter.ballot), garbled, honest, again]
    assert.equal(new Set(all.map((one) => toHex(transactionId(one)))).size, 4)

    const built = buildBlock(chain.state, all, chain.state.head.time + 1, inputsOf(chain, all))
    assert.equal(built.block.transactions.length, 1)
    const sorted = [honest, again].sort((a, b) =>
      toHex(transactionId(a)) < toHex(transactionId(b)) ? -1 : 1,
    )
    assertLastRefused(chain, sorted, 'other-ballot')

    extend(chain, [honest])
    assertRefused(chain, again, 'ballot-exists', 'check')
  })

  it('has no proof, not even an empty one, if its election has no limits', () => {
    const chain = aChain()
    const ballot = aBallot(beleniosOf(chain, anOpenElection(chain)), 0)
    for (const length of [0, 288])
      assertRefused(
        chain,
        { kind: 'ballot', ballot, limitProof: new Uint8Array(length) },
        'ballot-invalid',
        'check',
      )
  })
})

describe('a draft of a budget with limits', () => {
  const refusalOf = (...budgets: Parameters<typeof aBudget>[0][]): string | undefined => {
    const chain = aChain()
    const draft = draftBy(chain, aBudgetDraft(budgets.map((budget) => aBudget(budget))))
    const checked = checkTransaction(chain.state, draft, chain.state.head.time + 1)
    return checked.ok ? undefined : checked.error.detail
  }
  const categories = (count: number, max: number) =>
    tabulate(count, (i) => ({ name: `Category ${i}`, projects: [0, 1], spending: { max } }))

  it('is refused if its range lies between the sums of its costs', () => {
    const { rule, question } = aBudget({ costs: [100, 200], spending: { min: 150, max: 180 } })
    const chain = aChain()
    const draft = aBudgetDraft([{ rule, question: { ...question, blank: false } as typeof question }])
    assertRefused(chain, draftBy(chain, draft), 'draft-invalid', 'check', /no choice of projects/)
  })

  it('has at most so many limits and digits', () => {
    const many = { costs: [1, 1], categories: categories(MAX_PROVED_LIMITS, 1) }
    assert.equal(refusalOf(many), undefined)
    assert.match(refusalOf({ ...many, spending: { max: 1 } })!, /65 limits/)

    const long = { costs: [255, 254], categories: categories(MAX_LIMIT_DIGITS / 8, 255) }
    assert.equal(refusalOf(long), undefined)
    const longer = long.categories.with(0, categories(1, 256)[0]!)
    assert.match(refusalOf({ ...long, categories: longer })!, /513 binary digits/)
  })
})
