/** The rules for a draft that names the maker of its codes. */
import { strict as assert } from 'node:assert'
import { sha256 } from '../../../core/crypto/hash.ts'
import { exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import type { ElectionSeries, Provisions } from '../../../core/election/rules/provisions.ts'
import { hasMakerSignedRegister } from '../../../core/ledger/changes/spares.ts'
import { MAX_ROLL_REPLACEMENTS } from '../../../core/ledger/limits.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { atSecond } from '../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import * as end from '../../support/ledger/endings.ts'
import { aChange, changeOffices } from '../../support/ledger/governance-builders.ts'
import * as b from '../../support/ledger/ledger-builders.ts'
import { sealedSignatureBy } from '../../support/ledger/maker.ts'
import { assertLastRefused, assertRefused } from '../../support/ledger/rejections.ts'
import { rollChunksBy, rollSignatureBy } from '../../support/ledger/roll-builders.ts'
import { aNetwork, UUID } from './ending/stage.ts'

const MAKER: Provisions = { maker: true }
const LATER = { opensAt: atSecond(900), closesAt: atSecond(1000) }
const keys = (...numbers: readonly number[]): Uint8Array[] => numbers.map((n) => b.keyOf(`registrar ${n}`))
const chunk = (chain: b.TestChain, by: number, voters: number): Transaction =>
  rollChunksBy(chain, UUID, `registrar ${by}`, voters)[0]!
const signature = (chain: b.TestChain, by: number, voters = 3, register?: string): Transaction =>
  sealedSignatureBy(chain, UUID, by, voters, register)
const signersIn = (chain: b.TestChain) => b.recordOf(chain, UUID).rolls.flatMap(({ signers }) => signers)

/** Drafts an election whose maker has published a roll of three, and lets these registrars sign it. */
function signedBy(signers: readonly number[], registrarThreshold = 3, provisions = MAKER): b.TestChain {
  const chain = aNetwork()
  b.extend(chain, [draftBy(chain, aDraftWith({ provisions }, { registrarThreshold, ...LATER }))])
  b.extend(chain, [chunk(chain, 1, 3)])
  for (const one of signers) b.extend(chain, [signature(chain, one)])
  return chain
}

describe('the roll of a named maker', () => {
  it('is the only one that can be published', () => {
    const chain = signedBy([1])
    assertRefused(chain, chunk(chain, 2, 2), 'roll-invalid', 'check', /only the maker.*corrected copy/)
  })

  it('replaces a roll that others have signed, which no registrar can then sign or bring back', () => {
    const chain = signedBy([1, 2])
    const late = signature(chain, 3)
    b.extend(chain, [chunk(chain, 1, 4)])
    b.restart(chain)
    assert.deepEqual(signersIn(chain), [])
    assertRefused(chain, late, 'roll-incomplete', 'check')
    assertRefused(chain, chunk(chain, 3, 3), 'roll-invalid', 'check', /only the maker/)
    for (const one of [1, 3, 2]) b.extend(chain, [signature(chain, one, 4)])
    b.restart(chain)
    const record = b.recordOf(chain, UUID)
    assert.deepEqual([record.roll?.voters, record.roll?.signers], [4, keys(1, 3, 2)])
    assert.ok(
      hasMakerSignedRegister(record, [], sha256('register')) &&
        !hasMakerSignedRegister(record, [], sha256('other')),
    )
  })

  it('does not get a lapsed signature back by a replay', () => {
    const chain = signedBy([1])
    const lapsed = signature(chain, 2)
    b.extend(chain, [lapsed])
    for (const voters of [4, 3]) b.extend(chain, [chunk(chain, 1, voters)])
    b.extend(chain, [signature(chain, 1)])
    assertRefused(chain, lapsed, 'wrong-step', 'check')
  })

  it('is replaced at most eight times, and the refusal names the way out', () => {
    const chain = signedBy([])
    for (let i = 0; i < MAX_ROLL_REPLACEMENTS; i++) b.extend(chain, [chunk(chain, 1, 1 + (i % 2))])
    assertRefused(chain, chunk(chain, 1, 3), 'roll-invalid', 'check', /8 times; .*withdraw.*another maker/)
  })
})

describe("a signature under a maker's roll", () => {
  it("comes after the maker's, and names the same register and spares", () => {
    const chain = signedBy([], 2, { ...MAKER, spares: 1 })
    assertRefused(chain, signature(chain, 2), 'roll-invalid', 'check', /sign first/)
    b.extend(chain, [signature(chain, 1)])
    assertRefused(chain, signature(chain, 1), 'already-signed', 'check')
    const spare = rollSignatureBy(chain, UUID, 'registrar 2', 3, {
      fingerprint: sha256('register'),
      spares: [0],
    })
    for (const other of [signature(chain, 2, 3, 'other'), spare])
      assertRefused(chain, other, 'roll-invalid', 'check', /another register or other spare/)
    b.extend(chain, [signature(chain, 2)])
    assert.deepEqual(b.recordOf(chain, UUID).roll?.signers, keys(1, 2))
  })

  it('has a fingerprint exactly if the draft names a maker', () => {
    const named = signedBy([1])
    for (const name of ['registrar 1', 'registrar 2'])
      assertRefused(named, rollSignatureBy(named, UUID, name, 3), 'roll-invalid', 'check', /must name/)
    for (const chain of [aNetwork(), b.aChainOfVersion(4)]) {
      b.extend(chain, [draftBy(chain, b.aDraft())])
      b.extend(chain, [chunk(chain, 1, 3)])
      assertRefused(chain, signature(chain, 1), 'roll-invalid', 'check', /names no maker/)
    }
  })

  it('lapses if the maker signs another register', () => {
    const chain = signedBy([1, 2])
    assertLastRefused(chain, [signature(chain, 1, 3, 'other'), signature(chain, 3)], 'roll-invalid')
    b.extend(chain, [signature(chain, 1, 3, 'other')])
    b.extend(chain, [signature(chain, 1)])
    assert.deepEqual(signersIn(chain), keys(1))
  })

  it('lapses if the maker retracts, but not if another signer does', () => {
    for (const [by, left] of [
      [1, []],
      [2, [1]],
    ] as const) {
      const chain = signedBy([1, 2])
      b.extend(chain, [end.requestedBy(chain, `registrar ${by}`, UUID, { kind: 'roll', step: 1 }, true)])
      assert.deepEqual(signersIn(chain), keys(...left))
    }
  })
})

describe("a maker's seat", () => {
  it('stops its roll when its key is removed, and passes the role to a successor', () => {
    const chain = signedBy([1], 2)
    changeOffices(chain, aChange('registrar', { leaving: 'registrar 1', joining: 'registrar 4' }))
    assertRefused(chain, signature(chain, 2), 'roll-invalid', 'check', /needs a successor/)
    const succession = end.succeeding('registrar', 'registrar 1', 'registrar 4')
    end.agreeOn(chain, UUID, succession, ['registrar 2', 'registrar 3'])
    assert.deepEqual(b.recordOf(chain, UUID).rolls, [])
    assertRefused(chain, chunk(chain, 2, 3), 'roll-invalid', 'check', /only the maker/)
    b.extend(chain, [chunk(chain, 4, 2)])
    for (const one of [4, 2]) b.extend(chain, [signature(chain, one, 2)])
    assert.deepEqual(b.recordOf(chain, UUID).roll?.signers, keys(4, 2))
  })

  it('can be another one in a corrected copy, but not a vacant one', () => {
    const chain = signedBy([], 2)
    end.agreeOn(chain, UUID, end.CANCEL)
    changeOffices(chain, aChange('registrar', { leaving: 'registrar 1' }))
    const copy = (registrars: Uint8Array[]): Transaction =>
      draftBy(
        chain,
        aDraftWith({ provisions: MAKER, corrects: UUID }, { uuid: 'Second1Bridge2', registrars, ...LATER }),
      )
    assertRefused(chain, copy(keys(1, 2, 3)), 'draft-invalid', 'check', /removed the maker's key/)
    b.extend(chain, [copy(keys(2, 1, 3))])
  })
})

describe('a draft that names a maker', () => {
  const named = { name: 'Town day', nonce: '2'.repeat(22) }
  function member(
    chain: b.TestChain,
    series: ElectionSeries,
    number: number,
    provisions: Provisions,
    more: Partial<ElectionDraft> = {},
  ): Transaction {
    const uuid = memberUuid(seriesId(chain.networkId, b.keyOf('administrator 1'), b.aDraft(), series), number)
    return draftBy(chain, aDraftWith({ series, provisions }, { uuid, name: `${number}`, ...more }))
  }

  it('needs protocol version 5', () => {
    const chain = b.aChainOfVersion(4)
    assertRefused(chain, draftBy(chain, aDraftWith({ provisions: MAKER })), 'wrong-version', 'check', /maker/)
  })

  it('has the maker of the other ballot papers', () => {
    const series = { kind: 'papers', ...named, papers: ['0', '1'] } as const
    const none = { oneBallot: true } as const
    for (const [first, second, more] of [
      [MAKER, none, {}],
      [none, MAKER, {}],
      [MAKER, MAKER, { registrars: keys(2, 1, 3) }],
    ] as const) {
      const chain = aNetwork()
      b.extend(chain, [member(chain, series, 0, first)])
      assertRefused(chain, member(chain, series, 1, second, more), 'draft-invalid', 'check', /same maker/)
      b.extend(chain, [member(chain, series, 1, first, { registrars: keys(1, 3, 2) })])
    }
  })

  it('can be the roster of a meeting, but no motion', () => {
    const chain = aNetwork()
    const series = { kind: 'meeting', ...named, motions: 2 } as const
    const provisions = { opensByHand: true, maker: true } as const
    b.extend(chain, [member(chain, series, 0, provisions)])
    assertRefused(chain, member(chain, series, 1, provisions), 'draft-invalid', 'check', /motion cannot name/)
    b.extend(chain, [member(chain, series, 1, { opensByHand: true })])
  })

  it('has no exchanges', () => {
    const chain = aNetwork()
    b.extend(chain, [draftBy(chain, b.aDraft({ uuid: exchangeUuid(UUID, 0) }))])
    assertRefused(
      chain,
      draftBy(chain, aDraftWith({ provisions: MAKER })),
      'draft-invalid',
      'check',
      /exchanges cannot/,
    )
  })
})
