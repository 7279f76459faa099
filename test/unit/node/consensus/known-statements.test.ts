import { strict as assert } from 'node:assert'
import { authenticate } from '../../../../consensus/authenticate.ts'
import type { Signed } from '../../../../consensus/types.ts'
import { KnownStatements } from '../../../../node/consensus/known-statements.ts'
import { authentic, block, NETWORK, realValidators, signed } from '../../../support/consensus/builders.ts'

describe('known statements', () => {
  it('are not verified again, unless any part differs', () => {
    // The builder's signature is false, so a statement passes only if it is not verified.
    const statement = { kind: 'prepare', height: 1, round: 0, blockId: block(1) } as const
    const vote = signed<'prepare'>(statement, 1)
    const known = new KnownStatements()
    const passes = (one: Signed<'prepare'>): boolean =>
      authenticate({ kind: 'prepare', signed: one }, realValidators(4), NETWORK, known.has).ok
    assert.equal(passes(vote), false)
    known.note(authentic({ kind: 'prepare', signed: vote }))
    assert.equal(passes(vote), true)
    assert.equal(passes({ ...vote, validator: 2 }), false)
    assert.equal(passes({ ...vote, signature: new Uint8Array(64).fill(2) }), false)
    for (const other of [{ height: 2 }, { round: 1 }, { blockId: block(2) }])
      assert.equal(passes({ ...vote, statement: { ...statement, ...other } }), false)
  })
})
