/** A trustee's rotation, which protocol version 7 tells from the removal of a key. */
import { strict as assert } from 'node:assert'
import type { OfficeChange } from '../../../core/ledger/state/measure.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { frozenWith } from '../../support/ledger/changes.ts'
import { draftBy } from '../../support/ledger/companions.ts'
import * as end from '../../support/ledger/endings.ts'
import {
  aChange,
  aMotionFor,
  aNewTrusteeKey,
  changeOffices,
  decideOffices,
} from '../../support/ledger/governance-builders.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'

const OFFICERS = b.thresholdTrustees(2, 2)
const ROTATION = aNewTrusteeKey('trustee 2', 'trustee 3', true)
const RENEWED = { name: 'trustee 2', publicKey: b.keyOf('trustee 3') }
const next = (isRotation: boolean): OfficeChange =>
  aNewTrusteeKey('trustee 2', 'trustee 4', isRotation, 'trustee 3')

const aNetwork = (protocolVersion = 7): b.TestChain =>
  b.aChain(b.aGenesis({ noticeBlocks: 2, trustees: OFFICERS.trustees, protocolVersion }))
const drafting = (chain: b.TestChain, fields: Partial<ElectionDraft> = {}) =>
  draftBy(chain, b.aDraft({ ...OFFICERS, ...fields }))

describe("the rotation of a trustee's key", () => {
  it('lets the old key finish a key ceremony from any step, also after a second rotation and a restart', () => {
    for (let step = 0; ; step++) {
      const chain = aNetwork()
      const { draft, keys } = b.aPreparation(chain.networkId, b.aDraft(OFFICERS), b.aRoll(1))
      if (step === keys.length) return
      b.extend(chain, [draft, ...keys.slice(0, step)])
      changeOffices(chain, ROTATION)
      changeOffices(chain, next(true))
      b.restart(chain)
      b.extend(chain, keys.slice(step))
      assert.equal(electionCeremony(chain.state, b.aDraft().uuid)?.step, 'done')
    }
  })

  it('T49 leaves the old key powerless if it or a later key is replaced in another way, or removed', () => {
    for (const changes of [
      [aNewTrusteeKey('trustee 2', 'trustee 3', false)],
      [aNewTrusteeKey('trustee 2', 'trustee 3', false), next(true)],
      [ROTATION, next(false)],
      [ROTATION, aChange('trustee', { leaving: 'trustee 3' })],
    ]) {
      const chain = aNetwork()
      const { draft, keys } = b.aPreparation(chain.networkId, b.aDraft(OFFICERS), b.aRoll(1))
      b.extend(chain, [draft])
      for (const change of changes) changeOffices(chain, change)
      assertRefused(chain, keys[1]!, 'unknown-trustee', 'check', /removed/)
    }
  })

  it('lets a draft name the new key from the decision on, the old one until the switch, and never both', () => {
    const chain = aNetwork()
    const renewed = { trustees: [b.aTrustee('trustee 1'), RENEWED] }
    assertRefused(chain, drafting(chain, renewed), 'draft-invalid', 'check', /another key/)
    decideOffices(chain, 4, ROTATION)
    const both = drafting(chain, { trustees: [b.aTrustee('trustee 2'), { ...RENEWED, name: 'notary' }] })
    assertRefused(chain, both, 'draft-invalid', 'check', /two of its keys/)
    b.extend(chain, [drafting(chain, renewed), drafting(chain, { uuid: 'Second1Bridge2' })])
    b.extend(chain, [])
    assertRefused(
      chain,
      drafting(chain, { uuid: 'Third1Bridge22' }),
      'draft-invalid',
      'check',
      /has a new key/,
    )
  })

  it('lets a meeting go on without a successor', () => {
    const chain = aNetwork()
    frozenWith(chain, end.meetingDraft(chain, 0, {}, OFFICERS))
    changeOffices(chain, ROTATION)
    frozenWith(chain, end.meetingDraft(chain, 1, {}, OFFICERS))
  })

  it('lets an interrupted series of ballot papers go on, but begins no other', () => {
    for (const isBegun of [true, false]) {
      const chain = b.aChain(b.aGenesis({ noticeBlocks: 2, trustees: b.aDraft().mandatoryTrustees }))
      const [first, second] = end.paperDrafts(chain, {}).map((draft) => draftBy(chain, draft))
      if (isBegun) b.extend(chain, [first!])
      changeOffices(chain, aNewTrusteeKey(b.aDraft().mandatoryTrustees[0]!.name, 'trustee 3', true))
      if (isBegun) b.extend(chain, [second!])
      else assertRefused(chain, second!, 'draft-invalid', 'check', /has a new key/)
    }
  })

  it("needs protocol version 7, and keeps the trustee's name", () => {
    const assertNoMotion = (
      chain: b.TestChain,
      change: OfficeChange,
      code: 'wrong-version' | 'measure-invalid',
    ) =>
      assertRefused(
        chain,
        aMotionFor(chain, 'validator 1', { kind: 'offices', changes: [change], from: 9 }),
        code,
        'check',
      )
    assertNoMotion(aNetwork(6), ROTATION, 'wrong-version')
    for (const seat of [
      { leaving: 'trustee 2' },
      { joining: 'trustee 3' },
      { leaving: 'trustee 2', joining: 'trustee 3' },
    ])
      assertNoMotion(aNetwork(), { ...aChange('trustee', seat), isRotation: true }, 'measure-invalid')
  })
})
