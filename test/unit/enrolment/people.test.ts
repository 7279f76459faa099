/** Finding the person of a log-in on the list of voters. */
import { strict as assert } from 'node:assert'
import { type IndexedVoter, VoterIndex } from '../../../apps/enrolment/entries/people.ts'
import { CLAIM_LENGTH_MAX } from '../../../apps/enrolment/limits.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'

const LIST = unwrap(readVoterList(utf8('name,email\nKim Berg,kim@uni.example\nMal Roth,mal@uni.example\n')))

function nameOf(claim: string, value: string): string | undefined {
  const found = new VoterIndex(LIST, { [claim]: claim }).find({ [claim]: value, email_verified: true })
  return (found as IndexedVoter | undefined)?.name
}

describe('a claim of a log-in', () => {
  it('finds no voter by a look-alike of an address', () => {
    assert.equal(nameOf('email', 'Kim@uni.example'), 'Kim Berg')
    for (const start of ['k\u00ad', 'k\u200e', '\u212a'])
      assert.equal(nameOf('email', `${start}im@uni.example`), undefined)
  })

  it('finds a name with an invisible mark', () => {
    assert.equal(nameOf('name', 'Kim\u200e Berg'), 'Kim Berg')
  })

  it('counts up to its limit of length', () => {
    assert.equal(nameOf('name', 'Kim Berg'.padEnd(CLAIM_LENGTH_MAX)), 'Kim Berg')
    assert.equal(nameOf('name', 'Kim Berg'.padEnd(CLAIM_LENGTH_MAX + 1)), undefined)
  })
})
