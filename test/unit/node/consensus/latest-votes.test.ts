import { strict as assert } from 'node:assert'
import { encodeCertificate } from '../../../../consensus/certificate.ts'
import type { Signed, Statement } from '../../../../consensus/types.ts'
import { LatestVotes } from '../../../../node/consensus/latest-votes.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { fixedValidatorSets } from '../../../support/consensus/fixed-validator-sets.ts'
import { aGenesis, keyOf } from '../../../support/ledger/ledger-builders.ts'

const BLOCK = 'ab'.repeat(32)
const CLOCK = createManualClock(0)

function said(
  validator: number,
  height: number,
  round: number,
  kind: 'prepare' | 'commit' = 'prepare',
): Signed {
  const statement: Statement = { kind, height, round, blockId: BLOCK }
  return { statement, validator, signature: new Uint8Array(64) }
}

describe('the latest votes of validators', () => {
  it('are those of the highest slot, in whatever order they are heard', () => {
    const votes = new LatestVotes(fixedValidatorSets(aGenesis({ validators: 4 })), CLOCK, () => {})
    assert.equal(votes.highestVoteOf(keyOf('validator 1')), undefined)
    const highest = said(0, 7, 0, 'commit')
    for (const one of [said(0, 6, 9), said(0, 7, 0), highest, said(0, 5, 3), said(1, 9, 9), said(0, 7, 0)])
      votes.note(one)
    assert.equal(votes.highestVoteOf(keyOf('validator 1')), highest)
    assert.equal(votes.highestVoteOf(keyOf('validator 2'))?.statement.height, 9)
    assert.equal(votes.highestVoteOf(keyOf('validator 3')), undefined)
  })

  it('T32 are one a validator, however much is heard', () => {
    let heard = 0
    const votes = new LatestVotes(fixedValidatorSets(aGenesis({ validators: 4 })), CLOCK, () => heard++)
    for (let height = 1; height <= 1000; height++) votes.note(said(0, height, 0))
    assert.equal(heard, 1000)
    assert.equal(votes.highestVoteOf(keyOf('validator 1'))?.statement.height, 1000)
  })

  it('come out of certificates, too', () => {
    const votes = new LatestVotes(fixedValidatorSets(aGenesis({ validators: 4 })), CLOCK, () => {})
    const signatures = [0, 2].map((validator) => ({
      validator,
      signature: new Uint8Array(64).fill(validator),
    }))
    votes.noteCertificate(encodeCertificate({ height: 4, round: 1, blockId: BLOCK, signatures }))
    assert.deepEqual(votes.highestVoteOf(keyOf('validator 3')), {
      statement: { kind: 'commit', height: 4, round: 1, blockId: BLOCK },
      ...signatures[1],
    })
    assert.equal(votes.highestVoteOf(keyOf('validator 2')), undefined)
  })
})
