/**
 * What only the transaction `request` does: rules R4 and R5. ../changes/ has what it shares with `change`.
 */
import { strict as assert } from 'node:assert'
import { unwrap } from '../../../../core/base/result.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import { MAX_CHANGE_ACTS, MAX_OTHER_REQUESTS, MAX_REQUEST_PARTS } from '../../../../core/ledger/limits.ts'
import { agreedTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { decodeTransaction, encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { Act, Request } from '../../../../core/ledger/types.ts'
import { atSecond, published, RANGE } from '../../../support/ledger/changes.ts'
import * as end from '../../../support/ledger/endings.ts'
import {
  aChain,
  aDraft,
  aRequestSignature,
  extend,
  keyOf,
  recordOf,
  restart,
} from '../../../support/ledger/ledger-builders.ts'
import { assertLastRefused, assertRefused } from '../../../support/ledger/rejections.ts'
import { findOrCreateRequestToSign } from '../../../support/ledger/request-to-sign.ts'
import { assertImpossible, opened, reach, UUID } from './stage.ts'

const requestFor = (act: Act, more: Partial<Request> = {}): Request => ({
  parts: [{ uuid: UUID, act }],
  reason: 'A storm',
  expiresAt: atSecond(15),
  ...more,
})
const totals = (ballots: number): Act => ({ kind: 'totals', totals: { ballots, counts: [[0n, 0n]] } })

describe('a request', () => {
  it('T46 is given up with its last signature, and remembered until it expires', () => {
    const chain = opened()
    const request = requestFor(end.CANCEL)
    const signature = aRequestSignature(chain, 'registrar 1', request)
    const retraction = aRequestSignature(chain, 'registrar 1', request, true)
    assertRefused(chain, retraction, 'change-invalid', 'check', /no signature to retract/)
    extend(chain, [signature, retraction])
    restart(chain)
    for (const again of [signature, aRequestSignature(chain, 'registrar 2', request)])
      assertRefused(chain, again, 'change-invalid', 'check', /made or retracted/)
    reach(chain, 15)
    assert.deepEqual(recordOf(chain, UUID).requests?.spent, [])
    assertRefused(chain, signature, 'change-invalid', 'check', /expired/)
  })

  it('to sign is an equal one that waits, or else one whose id is not used up', () => {
    const chain = opened()
    const waiting = requestFor(end.CANCEL)
    const toSign = (wanted: Request): Request =>
      findOrCreateRequestToSign([recordOf(chain, UUID)], wanted, keyOf('registrar 2'), chain.state.head.time)
    extend(chain, [aRequestSignature(chain, 'registrar 1', waiting)])
    assert.deepEqual(toSign({ ...waiting, expiresAt: atSecond(99) }), waiting)
    assert.equal(toSign({ ...waiting, reason: 'Rain' }).reason, 'Rain')
    extend(chain, [aRequestSignature(chain, 'registrar 1', waiting, true)])
    assert.equal(toSign(waiting).expiresAt, waiting.expiresAt - 1)
  })

  it('needs no reason unless it changes plans, but any reason is one line', () => {
    const chain = opened({ release: true })
    reach(chain, 20)
    const withReason = (reason: string) =>
      aRequestSignature(chain, 'registrar 1', { ...end.requestOfAct(chain, UUID, end.RELEASE), reason })
    assertRefused(chain, withReason('two\nlines'), 'change-invalid', 'check', /reason/)
    extend(chain, [withReason('')])
  })

  it('names at least one election, and only existing ones', () => {
    const chain = opened()
    const naming = (...uuids: readonly string[]) =>
      aRequestSignature(
        chain,
        'registrar 1',
        requestFor(end.CANCEL, { parts: uuids.map((uuid) => ({ uuid, act: end.CANCEL })) }),
      )
    assertRefused(chain, naming(), 'unknown-registrar', 'check')
    assertRefused(chain, naming(UUID, 'zzzzzzzzzzzzzz'), 'unknown-election', 'check')
    const [most, more] = [0, 1].map((extra) => naming(...new Array(MAX_REQUEST_PARTS + extra).fill(UUID)))
    assert.deepEqual(unwrap(decodeTransaction(encodeTransaction(most!))), most)
    assert.equal(decodeTransaction(encodeTransaction(more!)).ok, false)
  })

  it('is signed as a whole, so that no signature becomes a retraction or gets another act', () => {
    const chain = opened()
    const signature = aRequestSignature(chain, 'registrar 1', requestFor(end.CANCEL))
    assert.ok(signature.kind === 'request')
    for (const forged of [{ isRetraction: true }, { request: requestFor({ kind: 'close' }) }]) {
      const checked = checkTransaction(chain.state, { ...signature, ...forged }, atSecond(11))
      assert.equal(checked.ok || checked.error.code, 'bad-signature')
    }
  })

  it('T45 of a registrar that has used up its signatures can still end the election', () => {
    const chain = opened({ closing: RANGE })
    const later: Act = { kind: 'move', from: atSecond(20), to: atSecond(30) }
    for (let sent = 0; sent < MAX_CHANGE_ACTS; sent += MAX_OTHER_REQUESTS) {
      const expiresAt = chain.state.head.time + 101
      extend(
        chain,
        Array.from({ length: MAX_OTHER_REQUESTS }, (_, i) =>
          aRequestSignature(chain, 'registrar 1', requestFor(later, { reason: `${i}`, expiresAt })),
        ),
      )
    }
    assertImpossible(chain, UUID, later, /signed or retracted 256/)
    end.agreeOn(chain, UUID, end.CANCEL)
    assert.equal(end.statusTextOf(chain, UUID), 'cancelled')
  })
})

describe('paper totals', () => {
  it('T45 have the signature of each registrar under one set at a time, and none from before an agreement', () => {
    const chain = opened()
    reach(chain, 20)
    const state = (seat: number, ballots: number): number | undefined => {
      end.agreeOn(chain, UUID, totals(ballots), [`registrar ${seat}`])
      return agreedTotals(recordOf(chain, UUID))?.ballots
    }
    assert.deepEqual([state(1, 1), state(1, 2), state(2, 1)], [undefined, undefined, undefined])
    assert.equal(recordOf(chain, UUID).requests?.waiting.length, 2)
    assert.deepEqual([state(3, 2), state(3, 1), state(2, 1)], [2, 2, 1])
    assert.deepEqual(recordOf(chain, UUID).ending?.totals?.signers, [2, 1])
    const again = end.requestedBy(chain, 'registrar 1', UUID, totals(1))
    assertRefused(chain, again, 'totals-invalid', 'check', /agreed already/)
  })
})

describe('the signature under a roll', () => {
  it('can be retracted once, and is not given again by a replay', () => {
    const chain = aChain()
    const signature = published(chain, aDraft())
    const retraction = (step: number, isRetraction = true) =>
      end.requestedBy(chain, 'registrar 1', UUID, { kind: 'roll', step }, isRetraction)
    assertRefused(chain, retraction(0), 'roll-invalid', 'check', /no signature/)
    extend(chain, [signature(1)])
    assertRefused(chain, retraction(1, false), 'roll-invalid', 'check', /rollSignature/)
    assertLastRefused(chain, [signature(2), retraction(1)], 'roll-invalid')
    extend(chain, [retraction(1)])
    restart(chain)
    assertRefused(chain, signature(1), 'wrong-step', 'check')
    assertLastRefused(chain, [signature(1, [], 2), retraction(1)], 'wrong-step')
    extend(chain, [signature(2)])
    assert.equal(end.statusTextOf(chain, UUID), 'draft')
  })
})
