/** How long the key ceremony of an exchange waits for a late trustee, while voters wait to enrol. */
import { strict as assert } from 'node:assert'
import { exchangeQuestion, exchangeUuid } from '../../../../core/election/exchange/exchange.ts'
import { outageThresholdMs } from '../../../../core/ledger/dkg/deadlines.ts'
import { electionCeremony } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { aCeremonyRun } from '../../../support/ledger/ceremony-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  extend,
  recordOf,
  type TestChain,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'

const HOUR_MS = 3_600_000
/** From the draft to the opening of the first exchange. */
const ENROLMENT_MS = 72 * HOUR_MS

/** Drafts a first exchange and a reserve that opens ten times later. Both need 3 of 4 trustees. */
function aReserve(chain: TestChain = aChain(aGenesis({ heartbeatMs: 600_000 })), enrolmentMs = ENROLMENT_MS) {
  const start = chain.state.head.time
  const election = aDraft().uuid
  const drafts = [1, 10].map((times, number): ElectionDraft => {
    const opensAt = start + times * enrolmentMs
    const question = exchangeQuestion({ election, weight: 1n, group: 0, groups: 1, isReserve: number === 1 })
    const own = { uuid: exchangeUuid(election, number), questions: [question] }
    return aDraft({ ...thresholdTrustees(4, 3), ...own, opensAt, closesAt: opensAt + HOUR_MS })
  })
  for (const one of drafts) extend(chain, [aPreparation(chain.networkId, one, aRoll(1)).draft])
  const draft = drafts[1]!
  const run = aCeremonyRun(chain.networkId, draft)
  const ceremony = () => electionCeremony(chain.state, draft.uuid)!
  const addAt = (time: number, transactions: readonly Transaction[]): void => {
    const most = outageThresholdMs(chain.genesis.parameters)
    while (chain.state.head.time + most < time) extend(chain, [], chain.state.head.time + most)
    extend(chain, transactions, time)
  }
  /** The last trustee answers each of these steps at the last moment. */
  const delay = (steps: readonly (readonly Transaction[])[]): void => {
    for (const step of steps) {
      extend(chain, step.slice(0, 3))
      addAt(ceremony().deadline - 1, step.slice(3))
    }
  }
  return { chain, start, draft, run, ceremony, addAt, delay }
}

describe('the grace for a late trustee of an exchange', () => {
  it('takes at most an eighth of the time for enrolment if each answer comes at the last moment', () => {
    const { chain, start, run, ceremony, delay } = aReserve()
    delay([run.certificates, run.commitments, run.dealings, run.keys])
    assert.equal(ceremony().step, 'done')
    assert.ok(chain.state.head.time - start <= ENROLMENT_MS / 8)
  })

  it('takes no more if the trustee falls silent in the last step, and the trustee is named', () => {
    const { chain, start, draft, run, ceremony, addAt, delay } = aReserve()
    delay([run.certificates, run.commitments, run.dealings])
    extend(chain, run.keys.slice(0, 3))
    addAt(ceremony().deadline, [])
    extend(chain, aCeremonyRun(chain.networkId, draft, 2, [draft.trustees[3]!.name]).all)
    assert.equal(ceremony().step, 'done')
    assert.deepEqual(ceremony().faults, [{ place: 3, attempt: 1, kind: 'no-key' }])
    assert.ok(chain.state.head.time - start <= ENROLMENT_MS / 8)
  })

  for (const [when, create, answers] of [
    ['for trustees that the exchange needs', () => aReserve(), 2],
    ['in protocol version 3', () => aReserve(aChainOfVersion(3)), 3],
  ] as const)
    it(`does not shorten a step ${when}`, () => {
      const { chain, run, ceremony } = create()
      const { deadline } = ceremony()
      extend(chain, run.certificates.slice(0, answers))
      assert.equal(ceremony().deadline, deadline)
    })

  it('is long enough for a trustee that is offline for two hours', () => {
    const { chain, start, run, ceremony, addAt } = aReserve()
    extend(chain, run.certificates.slice(1))
    addAt(start + 2 * HOUR_MS, run.certificates.slice(0, 1))
    assert.deepEqual([ceremony().step, ceremony().faults], ['commitments', []])
  })

  it('lasts three minimum steps, however soon the first exchange opens', () => {
    const { chain, run, ceremony } = aReserve(aChain(), 60_000)
    extend(chain, run.certificates.slice(1))
    assert.equal(ceremony().deadline - chain.state.head.time, 30_000)
  })

  it('does not get an exchange abandoned that has no time for a second attempt', () => {
    const { chain, draft, run, addAt } = aReserve(aChain(), 3800)
    extend(chain, run.certificates.slice(1))
    addAt(draft.opensAt - 2000, run.certificates.slice(0, 1))
    assert.equal(recordOf(chain, draft.uuid).phase, 'draft')
  })

  it('is not shortened by a draft with the id of exchange 0 that does not count', () => {
    const election = aDraft().uuid
    const stating = (isReserve: boolean) => [
      exchangeQuestion({ election, weight: 1n, group: 0, groups: 1, isReserve }),
    ]
    const trustees = thresholdTrustees(4, 3)
    const cases = [
      [false, trustees],
      [true, trustees],
      [true, { ...trustees, questions: stating(true) }],
      [true, { ...thresholdTrustees(3, 2), questions: stating(false) }],
    ] as const
    for (const [isReserve, changes] of cases) {
      const chain = aChain()
      const from = (ms: number, number: number) => {
        const opensAt = chain.state.head.time + ms
        return { uuid: exchangeUuid(election, number), opensAt, closesAt: opensAt + 1000 }
      }
      const draft = aDraft({ ...trustees, ...from(ENROLMENT_MS, 1), questions: stating(isReserve) })
      for (const one of [aDraft({ ...changes, ...from(9000, 0) }), draft])
        extend(chain, [aPreparation(chain.networkId, one, aRoll(1)).draft])
      extend(chain, aCeremonyRun(chain.networkId, draft).certificates.slice(1))
      assert.ok(electionCeremony(chain.state, draft.uuid)!.deadline > chain.state.head.time + 2 * HOUR_MS)
    }
  })
})
