/** The act that makes a result final. */
import { strict as assert } from 'node:assert'
import { exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import type { Act, Lot } from '../../../../core/ledger/types.ts'
import { atSecond } from '../../../support/ledger/changes.ts'
import * as end from '../../../support/ledger/endings.ts'
import { aChange, changeOffices } from '../../../support/ledger/governance-builders.ts'
import {
  aRequestSignature,
  extend,
  recordOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { holdExchange } from '../../../support/ledger/ticket-builders.ts'
import { aNetwork, assertImpossible, DAY_MS, opened, reach, UUID } from './stage.ts'

const totals = (no: number): Act => ({ kind: 'totals', totals: { ballots: no, counts: [[0n, BigInt(no)]] } })

function tallied(provisions: Provisions = {}, struck: readonly number[] = []): TestChain {
  const chain = opened(provisions)
  if (struck.length > 0) end.strikeOff(chain, UUID, ...struck)
  reach(chain, 20)
  end.decryptBy(chain, UUID)
  return chain
}

describe('a declaration', () => {
  it('keeps its signers, lots and remark', () => {
    const chain = tallied()
    const lots = [{ question: 0, order: [1, 0] }]
    end.agreeOn(chain, UUID, end.declaring(...lots), ['registrar 3', 'registrar 1'])
    const declaration = {
      time: chain.state.head.time,
      signers: [2, 0],
      lots,
      reason: 'The board has decided so',
    }
    assert.deepEqual(recordOf(chain, UUID).ending?.declaration, declaration)
  })

  it('needs paper totals if the draft has paper ballots or a voter is struck off, even if they are zero', () => {
    for (const chain of [tallied({ paper: true }), tallied({}, [0])]) {
      assertImpossible(chain, UUID, end.declaring(), /first agree on the paper totals/)
      end.agreeOn(chain, UUID, totals(0))
      end.agreeOn(chain, UUID, end.declaring())
      assert.equal(end.statusTextOf(chain, UUID), 'declared')
    }
  })

  it('cannot be completed after the paper totals have changed', () => {
    const chain = tallied()
    end.agreeOn(chain, UUID, totals(1))
    const request = end.requestOfAct(chain, UUID, end.declaring())
    extend(chain, [aRequestSignature(chain, 'registrar 1', request)])
    end.agreeOn(chain, UUID, totals(2), ['registrar 2', 'registrar 3'])
    const second = aRequestSignature(chain, 'registrar 2', request)
    assertRefused(chain, second, 'change-invalid', 'check', /totals have changed/)
  })

  it('ends paper totals that were half signed before it', () => {
    const chain = tallied()
    end.agreeOn(chain, UUID, totals(1), ['registrar 3'])
    end.agreeOn(chain, UUID, end.declaring())
    const second = end.requestedBy(chain, 'registrar 1', UUID, totals(1))
    assertRefused(chain, second, 'totals-invalid', 'check', /can never change/)
  })

  it('has at most one lot for each question, with two or more of its answers', () => {
    const chain = tallied()
    const lot = (question: number, ...order: readonly number[]): Lot => ({ question, order })
    const wrong = [[lot(0, 1)], [lot(0, 1, 1)], [lot(0, 0, 2)], [lot(1, 0, 1)], [lot(0, 0, 1), lot(0, 1, 0)]]
    for (const lots of wrong) assertImpossible(chain, UUID, end.declaring(...lots), /a lot must/)
  })

  it('is refused for an exchange', () => {
    const chain = aNetwork()
    holdExchange(chain, { voters: 2 })
    assertImpossible(chain, exchangeUuid(UUID, 0), end.declaring(), /exchange/)
  })
})

describe('a result that is not declared', () => {
  it('gets no paper totals from keys that the validators have removed', () => {
    const chain = tallied()
    const changes = [1, 2].map((n) =>
      aChange('registrar', { leaving: `registrar ${n}`, joining: `registrar ${n + 3}` }),
    )
    changeOffices(chain, ...changes)
    for (const name of end.TWO_REGISTRARS)
      assertRefused(
        chain,
        end.requestedBy(chain, name, UUID, totals(7)),
        'unknown-registrar',
        'check',
        /removed/,
      )
  })

  it('takes paper totals for 180 days, and a declaration for ever', () => {
    const chain = tallied()
    extend(chain, [], atSecond(20) + 180 * DAY_MS - 101)
    end.agreeOn(chain, UUID, totals(1))
    const late = end.requestedBy(chain, 'registrar 1', UUID, totals(2))
    assertRefused(chain, late, 'totals-invalid', 'check', /180 days/)
    extend(chain, [], atSecond(20) + 1000 * DAY_MS)
    end.agreeOn(chain, UUID, end.declaring())
    assert.deepEqual(
      [end.statusTextOf(chain, UUID), agreedTotals(recordOf(chain, UUID))?.ballots],
      ['declared', 1],
    )
  })
})
