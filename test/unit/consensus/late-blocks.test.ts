import assert from 'node:assert/strict'
import type { State } from '../../../consensus/state.ts'
import type { Input } from '../../../consensus/types.ts'
import { wasPrepared } from '../../../consensus/vote-counting.ts'
import { aHeight, block, drafts, message, run } from '../../support/consensus/builders.ts'

const h = aHeight({ self: 3 })
const TIMEOUT: Input = { type: 'timeout', round: 0 }

/** The proposal arrives when its block's time is too old for our clock. */
function late(proposal: Input): Input {
  assert.ok(proposal.type === 'message')
  return { ...proposal, isLate: true }
}

function kinds(state: State, ...inputs: readonly Input[]): readonly string[] {
  return drafts(run(state, ...inputs).effects).map(({ kind }) => kind)
}

/** A proposal of round 1 for a block that the first three validators prepared in round 0. */
function proposedAgain(): Input {
  const prepared = { round: 0, blockId: block(1) }
  const roundChanges = [0, 1, 2].map((validator) => h.roundChange(validator, 1, prepared))
  return message(h.propose(1, block(1), { roundChanges, prepares: h.preparesFor(0, block(1)) }))
}

describe('[R23] a block that comes too late', () => {
  it('is not prepared when it is new, although it is valid', () => {
    assert.deepEqual(kinds(h.start, h.proposal(0, block(1)), h.checked(block(1))), ['prepare'])
    assert.deepEqual(kinds(h.start, late(h.proposal(0, block(1))), h.checked(block(1))), [])
  })

  it('stays too late when the same proposal comes again', () => {
    const inputs = [late(h.proposal(0, block(1))), h.proposal(0, block(1)), h.checked(block(1))]
    assert.deepEqual(kinds(h.start, ...inputs), [])
  })

  it('is committed when a quorum prepares it without us', () => {
    const inputs = [late(h.proposal(0, block(1))), h.checked(block(1)), ...h.prepares([0, 1, 2], 0, block(1))]
    assert.deepEqual(kinds(h.start, ...inputs), ['commit'])
  })

  it('is prepared when it is proposed again with the prepares of a quorum', () => {
    const first = [late(h.proposal(0, block(1))), h.checked(block(1)), TIMEOUT]
    assert.deepEqual(kinds(h.start, ...first, late(proposedAgain())), ['roundChange', 'prepare'])
  })

  it('is judged anew when it is new in a later round', () => {
    const first = [late(h.proposal(0, block(1))), h.checked(block(1)), TIMEOUT]
    assert.deepEqual(kinds(h.start, ...first, h.proposal(1, block(1))), ['roundChange', 'prepare'])
    assert.deepEqual(kinds(h.start, ...first, late(h.proposal(1, block(1)))), ['roundChange'])
  })

  it('does not keep the others from making another block final', () => {
    const first = run(h.start, late(h.proposal(0, block(1))), h.checked(block(1)), TIMEOUT).state
    const second = [h.proposal(1, block(2)), h.checked(block(2)), ...h.prepares([0, 1, 2], 1, block(2))]
    assert.deepEqual(kinds(first, ...second), ['prepare', 'commit'])
  })
})

describe('a block', () => {
  it('was prepared if we saw a quorum prepare it, or it was proposed again with such a quorum', () => {
    const proposed = run(h.start, h.proposal(0, block(1))).state
    assert.equal(wasPrepared(proposed, block(1)), false)
    const prepared = run(proposed, ...h.prepares([0, 1, 2], 0, block(1))).state
    assert.equal(wasPrepared(prepared, block(1)), true)
    assert.equal(wasPrepared(prepared, block(2)), false)
    assert.equal(wasPrepared(run(h.start, proposedAgain()).state, block(1)), true)
  })
})
