import { strict as assert } from 'node:assert'
import type { AuthenticMessage, Certificate, Draft, Effect } from '../../../../consensus/types.ts'
import { PendingEffects } from '../../../../node/consensus/pending-effects.ts'

const ID = 'ab'.repeat(32)
const OTHER = 'cd'.repeat(32)
const SELF = 1

const prepare: Draft = {
  kind: 'prepare',
  statement: { kind: 'prepare', height: 5, round: 0, blockId: ID },
}
const certificate: Certificate = { height: 5, round: 0, blockId: ID, signatures: [] }

function prepareOf(validator: number, blockId: string = ID): AuthenticMessage {
  const statement = { kind: 'prepare' as const, height: 5, round: 0, blockId }
  const signed = { statement, validator, signature: new Uint8Array(64) }
  return { kind: 'prepare', signed } as unknown as AuthenticMessage
}

function pending(...effects: readonly Effect[]): PendingEffects {
  const requests = new PendingEffects(SELF)
  for (const effect of effects) requests.add(effect)
  return requests
}

const types = (requests: PendingEffects): readonly string[] => requests.list().map(({ type }) => type)
const ANY = (): boolean => true

describe('what the core is owed', () => {
  it('is begun once, in the order in which it was asked for', () => {
    const requests = pending(
      { type: 'sign', draft: prepare },
      { type: 'checkBlock', blockId: ID },
      { type: 'setTimer', round: 0, afterMs: 10 },
    )
    assert.deepEqual(
      requests.claimStartable(ANY).map(({ type }) => type),
      ['sign', 'checkBlock', 'setTimer'],
    )
    assert.deepEqual(requests.claimStartable(ANY), [])
    assert.equal(requests.list().length, 3, 'begun is not answered')
  })

  it('waits while it may not be begun', () => {
    const requests = pending({ type: 'sign', draft: prepare }, { type: 'finalise', certificate })
    const silent = requests.claimStartable(({ type }) => type === 'finalise')
    assert.deepEqual(
      silent.map(({ type }) => type),
      ['finalise'],
    )
    assert.deepEqual(
      requests.claimStartable(ANY).map(({ type }) => type),
      ['sign'],
    )
  })

  it('is a signature until our own message with that statement has come back', () => {
    const requests = pending({ type: 'sign', draft: prepare })
    requests.removeAnsweredBy({ type: 'message', message: prepareOf(2) })
    requests.removeAnsweredBy({ type: 'message', message: prepareOf(SELF, OTHER) })
    assert.deepEqual(types(requests), ['sign'])
    requests.removeAnsweredBy({ type: 'message', message: prepareOf(SELF) })
    assert.deepEqual(types(requests), [])
  })

  it('is a block until the answer for that round or id', () => {
    const requests = pending({ type: 'buildBlock', round: 1 }, { type: 'checkBlock', blockId: ID })
    requests.removeAnsweredBy({ type: 'blockBuilt', round: 0, blockId: ID })
    requests.removeAnsweredBy({ type: 'blockChecked', blockId: OTHER, isValid: true })
    assert.deepEqual(types(requests), ['buildBlock', 'checkBlock'])
    requests.removeAnsweredBy({ type: 'blockBuilt', round: 1, blockId: OTHER })
    requests.removeAnsweredBy({ type: 'blockChecked', blockId: ID, isValid: false })
    assert.deepEqual(types(requests), [])
  })

  it('is the latest timer alone, until it has run out', () => {
    const requests = pending(
      { type: 'setTimer', round: 0, afterMs: 10 },
      { type: 'setTimer', round: 1, afterMs: 10 },
    )
    assert.deepEqual(types(requests), ['setTimer'])
    requests.removeAnsweredBy({ type: 'timeout', round: 0 })
    assert.deepEqual(types(requests), ['setTimer'])
    requests.removeAnsweredBy({ type: 'timeout', round: 1 })
    assert.deepEqual(types(requests), [])
  })

  it('is nothing for what happens once', () => {
    const signed = prepareOf(2).signed
    const reason = { code: 'wrong-height', detail: '' } as const
    const requests = pending(
      { type: 'refuse', validator: 2, reason },
      { type: 'evidence', evidence: { first: signed, second: signed } },
      { type: 'resend', message: prepareOf(SELF) },
    )
    assert.deepEqual(types(requests), [])
  })

  it('says of which blocks the bytes are needed', () => {
    const requests = pending({ type: 'checkBlock', blockId: ID }, { type: 'sign', draft: prepare })
    assert.equal(requests.needsBlock(ID), true)
    assert.equal(requests.needsBlock(OTHER), false)
    requests.removeAnsweredBy({ type: 'blockChecked', blockId: ID, isValid: true })
    assert.equal(requests.needsBlock(ID), false)
    requests.add({ type: 'finalise', certificate })
    assert.equal(requests.needsBlock(ID), true)
  })
})
