/** The ledger remembers a valid partial decryption only for the tally that it was verified against. */
import { strict as assert } from 'node:assert'
import { verifyTransaction } from '../../../core/ledger/kinds/check.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  anOpenElection,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'

describe('T19 a partial decryption that was verified before', () => {
  it('is refused against another tally of its election, and stays valid for its own', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { draft: thresholdTrustees(2, 1) })
    // Both branches share the objects of the election and its keys, so only their tallies differ.
    const fork = { ...chain, image: new Map(chain.image), blocks: [...chain.blocks] }
    for (const [voter, branch] of [chain, fork].entries()) {
      extend(branch, [cast(aBallot(beleniosOf(branch, uuid), voter, [[1, 0]]))])
      closeElection(branch, uuid)
    }
    const decryption = aDecryption(chain, uuid, 'trustee 1')
    assert.ok(verifyTransaction(chain.state, decryption).ok)
    assertRefused(fork, decryption, 'decryption-invalid', 'verify', /trustee 1/)
    extend(chain, [decryption])
    assert.deepEqual(recordOf(chain, uuid).result, [[1n, 0n]])
  })
})
