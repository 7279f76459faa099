/** A distant decision blocks no urgent one: rules M6 and M7. */
import { strict as assert } from 'node:assert'
import { restsUntil } from '../../../core/ledger/blocks/idle.ts'
import { maxOfficeLeadBlocks } from '../../../core/ledger/governance/measure-rules.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import { genesisAt, holdersOf } from '../../../core/ledger/state/amendments.ts'
import type { Office, OfficeChange } from '../../../core/ledger/state/measure.ts'
import { evidenceAgainst } from '../../support/ledger/evidence-builders.ts'
import {
  aChange,
  aMotion,
  aMotionFor,
  anAcceptance,
  anApproval,
  upgradeTo,
} from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aGenesis,
  extend,
  restart,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'

const FAR = 2 ** 24
const leaving = (office: Office, number: number) => aChange(office, { leaving: `${office} ${number}` })
const joining = (office: Office, number: number) => aChange(office, { joining: `${office} ${number}` })
const ofFour = () => aChain(aGenesis({ validators: 4, noticeBlocks: 2 }))

function motionFor(chain: TestChain, from: number, ...changes: readonly OfficeChange[]) {
  return aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from })
}

function approve(chain: TestChain, motion: ReturnType<typeof motionFor>): void {
  const others = chain.genesis.validators.slice(1, 3)
  extend(chain, [motion, ...others.map(({ name }) => anApproval(chain, name, motion))])
}

function decide(chain: TestChain, from: number, ...changes: readonly OfficeChange[]): void {
  approve(chain, motionFor(chain, from, ...changes))
}

/** Returns the numbers of an office's holders at each height. */
function holders({ state }: TestChain, office: Office, ...heights: readonly number[]): string[] {
  return heights.map((height) =>
    holdersOf(genesisAt(state, height), office)
      .map(({ name }) => name.at(-1))
      .join(''),
  )
}

describe('an urgent change of offices', () => {
  for (const [number, left] of [
    [4, '123'],
    [3, '124'],
  ] as const)
    it(`removes validator ${number}, and drops the later departure of validator 4`, () => {
      const chain = ofFour()
      decide(chain, 9000, leaving('validator', 4))
      const urgent = leaving('validator', number)
      assertRefused(chain, motionFor(chain, 9000, urgent), 'measure-invalid', 'check', /at a time/)
      decide(chain, 4, urgent)
      for (const _ of [3, 4]) extend(chain, [])
      restart(chain)
      assert.deepEqual(holders(chain, 'validator', 4, 9000), [left, left])
      assert.notEqual(restsUntil(chain.state), undefined)
    })

  it('drops the admission of a convicted key, which stays convicted after a restart', () => {
    const chain = ofFour()
    const admission = joining('validator', 5)
    decide(chain, 9000, admission)
    extend(chain, [anAcceptance(chain, 'validator 5', 1)])
    extend(chain, [evidenceAgainst(chain.networkId, 'validator 5')])
    decide(chain, 6, leaving('validator', 4))
    for (const _ of [5, 6]) extend(chain, [])
    restart(chain)
    assert.deepEqual(holders(chain, 'validator', 9000), ['123'])
    assertRefused(chain, motionFor(chain, 20, admission), 'measure-invalid', 'check', /convicted/)
  })

  it('removes a key whose retirement was decided under version 5, and keeps the other decisions', () => {
    const chain = aChainOfVersion(5)
    decide(chain, FAR, leaving('registrar', 3))
    decide(chain, FAR, joining('registrar', 4))
    assertRefused(chain, motionFor(chain, 9, leaving('registrar', 3)), 'measure-invalid', 'check')
    upgradeTo(chain, 6)
    decide(chain, 9, leaving('registrar', 3))
    assert.deepEqual(holders(chain, 'registrar', 9, FAR), ['12', '124'])
    assert.equal(chain.state.inside.amendments.length, 2)
  })

  it('undoes a distant admission at its height, and is never decided without an effect', () => {
    const chain = aChainOfVersion(5)
    decide(chain, FAR, joining('registrar', 4))
    upgradeTo(chain, 6)
    assertRefused(chain, motionFor(chain, 9, leaving('registrar', 4)), 'measure-invalid', 'check')
    decide(chain, FAR, leaving('registrar', 4))
    assert.deepEqual(holders(chain, 'registrar', FAR - 1, FAR), ['123', '123'])
  })

  it('drops a later change that would leave an office empty', () => {
    const chain = ofFour()
    decide(chain, 9000, leaving('registrar', 1))
    decide(chain, 9001, leaving('registrar', 2))
    decide(chain, 9, leaving('registrar', 3))
    assert.deepEqual(holders(chain, 'registrar', 9, 9001), ['12', '2'])
  })

  it('gets no approval once another change of validators has moved before it', () => {
    const chain = aChain(aGenesis({ validators: 4, noticeBlocks: 5 }))
    const admission = {
      kind: 'offices',
      changes: [joining('validator', 5)],
      from: 9000,
      isLatest: true,
    } as const
    approve(chain, aMotionFor(chain, 'validator 1', admission))
    const motion = motionFor(chain, 20, leaving('validator', 4))
    extend(chain, [motion])
    extend(chain, [anAcceptance(chain, 'validator 5', 1)])
    assertRefused(chain, anApproval(chain, 'validator 2', motion), 'measure-invalid', 'check', /at a time/)
  })
})

describe('a distant motion', () => {
  it('changes no office', () => {
    const chain = ofFour()
    const at = (more: number) =>
      motionFor(chain, 1 + maxOfficeLeadBlocks(chain.genesis) + more, leaving('registrar', 3))
    assertRefused(chain, at(1), 'measure-invalid', 'check', /too far away/)
    approve(chain, at(0))
  })

  it('is refused by the mempools of version 5, and so is its approval', () => {
    const chain = aChainOfVersion(5)
    const motion = motionFor(chain, FAR, leaving('registrar', 3))
    for (const one of [motion, anApproval(chain, 'validator 2', motion)]) {
      assert.equal(checkTransaction(chain.state, one, chain.state.head.time + 1).ok, false)
      extend(chain, [one])
    }
  })

  it('of version 5 gets no approval after the upgrade', () => {
    const chain = aChainOfVersion(5)
    const upgrade = aMotion(chain, 'validator 1', { from: 3 })
    extend(chain, [upgrade, anApproval(chain, 'validator 2', upgrade)])
    const motion = motionFor(chain, FAR, leaving('registrar', 3))
    extend(chain, [motion])
    assertRefused(chain, anApproval(chain, 'validator 2', motion), 'measure-invalid', 'check', /too far away/)
  })

  it('lets the network rest until a second validator approves it', () => {
    const chain = ofFour()
    const motion = aMotion(chain, 'validator 1', { from: FAR })
    extend(chain, [motion])
    assert.notEqual(restsUntil(chain.state), undefined)
    extend(chain, [anApproval(chain, 'validator 2', motion)])
    assert.equal(restsUntil(chain.state), undefined)
  })
})
