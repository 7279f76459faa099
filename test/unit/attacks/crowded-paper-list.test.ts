/** A polling station's list whose rows name what all voters have in common. */
import { strict as assert } from 'node:assert'
import { orFail } from '../../../apps/office/error.ts'
import { electorateOf, matchPaperList } from '../../../apps/office/voters/paper-list.ts'
import { readVoterList } from '../../../apps/office/voters/voter-list.ts'
import { utf8 } from '../../../core/base/index.ts'

describe('a paper list whose rows fit all voters', () => {
  it('is read without comparing all pairs, and still strikes off a clear row', () => {
    const voters = Array.from({ length: 10_000 }, (_, i) => ({
      name: `Voter ${i}`,
      id: `${i}`,
      others: ['Athens'],
      weight: 1n,
    }))
    const list = orFail(readVoterList(utf8('name\nVoter 7\n')))
    const crowd = voters.map(() => ({ name: 'Athens', id: 'none', weight: 1n }))
    const hostile = { ...list, voters: [...crowd, ...list.voters], lines: [...crowd.map(() => 1), 2] }
    const rows = matchPaperList(hostile, electorateOf(voters, voters))
    assert.deepEqual(
      rows.flatMap((row) => ('voter' in row ? [row.voter.name] : [])),
      ['Voter 7'],
    )
  })
})
