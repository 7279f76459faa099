/** Rule D7 of core/ledger/disposal/disposal.ts. */
import { strict as assert } from 'node:assert'
import { MAX_HOLDS_PER_HOLDER } from '../../../../core/ledger/limits.ts'
import { disposalDueAt, isDisposed, standingHoldsOf } from '../../../../core/ledger/record/disposal.ts'
import { draftBy } from '../../../support/ledger/companions.ts'
import {
  aDeclaredElection,
  aDisposalSignature,
  aHold,
  aHoldLifting,
  disposeOf,
  enact,
  passDaysUntil,
  scheduleDisposal,
} from '../../../support/ledger/disposals.ts'
import { agreeOn, CANCEL, paperDrafts } from '../../../support/ledger/endings.ts'
import { evidenceAgainst } from '../../../support/ledger/evidence-builders.ts'
import {
  aChange,
  aMotionFor,
  anApproval,
  changeOffices,
} from '../../../support/ledger/governance-builders.ts'
import {
  aChainOfVersion,
  aDraft,
  extend,
  keyOf,
  recordOf,
  restart,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'

const { uuid } = aDraft()
const LIFTING = { isLifting: true }

function aDeclaredChain(): TestChain {
  const chain = aChainOfVersion(7)
  aDeclaredElection(chain)
  return chain
}

describe('a hold', () => {
  for (const office of ['registrar', 'administrator', 'validator'])
    it(`of one ${office} stops a disposal, which then needs a new act and 30 new days`, () => {
      const chain = aDeclaredChain()
      scheduleDisposal(chain, uuid)
      const { scheduled } = recordOf(chain, uuid).disposal!
      extend(chain, [aHold(chain, uuid, `${office} 1`)])
      restart(chain)
      const { time } = chain.state.head
      assert.deepEqual(recordOf(chain, uuid).disposal, {
        signatures: [],
        holds: [{ holder: keyOf(`${office} 1`), office, reason: 'A court case', time, stopped: scheduled }],
      })
      assertRefused(
        chain,
        aDisposalSignature(chain, uuid, 'registrar 2'),
        'change-invalid',
        'check',
        /A court case/,
      )

      extend(chain, [aHold(chain, uuid, `${office} 1`, LIFTING)])
      passDaysUntil(chain, scheduled!.dueAt + 2 * 86_400_000)
      assert.equal(isDisposed(recordOf(chain, uuid)), false)
      scheduleDisposal(chain, uuid)
      assert.equal(disposalDueAt(recordOf(chain, uuid)), chain.state.head.time + 30 * 86_400_000)
    })

  it('voids the signatures from before it, also those that were not sent yet', () => {
    const chain = aDeclaredChain()
    extend(chain, [aDisposalSignature(chain, uuid, 'registrar 1')])
    const saved = aDisposalSignature(chain, uuid, 'registrar 2')
    extend(chain, [aHold(chain, uuid, 'validator 1')])
    extend(chain, [aHold(chain, uuid, 'validator 1', LIFTING)])
    assertRefused(chain, saved, 'change-invalid', 'check', /was held/)
  })

  it('is refused from strangers, removed and convicted keys, and without a reason', () => {
    const chain = aDeclaredChain()
    changeOffices(chain, aChange('registrar', { leaving: 'registrar 3', joining: 'registrar 4' }))
    extend(chain, [evidenceAgainst(chain.networkId, 'validator 2')])
    for (const name of ['stranger', 'registrar 3', 'registrar 4', 'validator 2'])
      assertRefused(chain, aHold(chain, uuid, name), 'hold-invalid', 'check', /is no validator/)
    assertRefused(
      chain,
      aHold(chain, uuid, 'validator 1', { reason: ' ' }),
      'hold-invalid',
      'check',
      /reason/,
    )
  })

  it('is lifted only by its own holder, and no placing or lifting works twice', () => {
    const chain = aDeclaredChain()
    const placing = aHold(chain, uuid, 'validator 1')
    extend(chain, [placing, aHold(chain, uuid, 'validator 2')])
    assertRefused(chain, aHold(chain, uuid, 'registrar 1', LIFTING), 'hold-invalid', 'check')
    assertRefused(chain, aHold(chain, uuid, 'validator 1'), 'hold-invalid', 'check', /already/)

    const lifting = aHold(chain, uuid, 'validator 1', LIFTING)
    extend(chain, [lifting])
    assertRefused(
      chain,
      aDisposalSignature(chain, uuid, 'registrar 1'),
      'change-invalid',
      'check',
      /under a hold/,
    )
    assertRefused(chain, placing, 'hold-invalid', 'check')
    extend(chain, [aHold(chain, uuid, 'validator 1')])
    assertRefused(chain, lifting, 'hold-invalid', 'check')
  })

  it('is lifted by the validators, and its holder cannot hold for ever', () => {
    const chain = aDeclaredChain()
    for (let i = 0; i < MAX_HOLDS_PER_HOLDER; i++) {
      extend(chain, [aHold(chain, uuid, 'registrar 3')])
      enact(chain, aHoldLifting(chain, uuid, 'registrar 3'))
    }
    assert.equal(recordOf(chain, uuid).disposal!.holds[0]!.lifted!.by, 'validators')
    assertRefused(chain, aHold(chain, uuid, 'registrar 3'), 'hold-invalid', 'check', /another officer/)
    assertRefused(
      chain,
      aMotionFor(chain, 'validator 1', aHoldLifting(chain, uuid, 'registrar 3')),
      'measure-invalid',
      'check',
    )
    disposeOf(chain, uuid)
  })

  it('outlives a measure that was about an earlier hold of its key', () => {
    const chain = aDeclaredChain()
    extend(chain, [aHold(chain, uuid, 'registrar 3')])
    const measure = aHoldLifting(chain, uuid, 'registrar 3')
    const motion = aMotionFor(chain, 'validator 1', measure)
    extend(chain, [
      motion,
      anApproval(chain, 'validator 2', motion),
      aHold(chain, uuid, 'registrar 3', LIFTING),
    ])
    extend(chain, [aHold(chain, uuid, 'registrar 3')])
    extend(chain, [])
    assert.deepEqual(
      [chain.state.head.height, standingHoldsOf(recordOf(chain, uuid)).length],
      [measure.from, 1],
    )
  })

  it('covers the whole series, also a paper that is drafted after it', () => {
    const chain = aChainOfVersion(7)
    const [mayor, council] = paperDrafts(chain, {})
    const uuids = [mayor!.uuid, council!.uuid] as const
    extend(chain, [draftBy(chain, mayor!)])
    extend(chain, [aHold(chain, uuids[0], 'validator 1')])
    extend(chain, [draftBy(chain, council!)])
    agreeOn(chain, uuids, CANCEL)
    assertRefused(
      chain,
      aDisposalSignature(chain, uuids[1], 'registrar 1'),
      'change-invalid',
      'check',
      /under a hold/,
    )

    extend(chain, [aHold(chain, uuids[0], 'validator 1', LIFTING)])
    scheduleDisposal(chain, uuids[0])
    extend(chain, [aHold(chain, uuids[1], 'registrar 3')])
    const records = uuids.map((one) => recordOf(chain, one))
    assert.deepEqual(
      records.map((record) => [disposalDueAt(record), standingHoldsOf(record).length]),
      [
        [undefined, 1],
        [undefined, 1],
      ],
    )
  })
})
