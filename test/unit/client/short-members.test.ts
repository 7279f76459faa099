import assert from 'node:assert/strict'
import { shortageText } from '../../../client/changes/count.ts'
import { ENGLISH_CHANGES } from '../../../client/changes/texts.ts'
import type { GroupMember } from '../../../client/queries/group.ts'
import { findShortMembers, shortageOf } from '../../../client/queries/short-members.ts'
import { castVotes, statusTextOf, strikeOff } from '../../support/ledger/endings.ts'
import { recordOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { opened, reach, UUID } from '../ledger/ending/stage.ts'

function announce(chain: TestChain): readonly string[] {
  const members = [{ name: 'Library', read: { record: recordOf(chain, UUID) } } as GroupMember]
  return findShortMembers({ members }).map((short) => shortageText(short.member.name, short, ENGLISH_CHANGES))
}

describe('a ballot paper with too few ballots', () => {
  it('is announced until it has enough voters, and again after a strike', () => {
    const chain = opened({ leastBallots: 3 })
    assert.deepEqual(announce(chain), ['Library has 0 ballots and needs 3.'])
    castVotes(chain, UUID, 0)
    assert.deepEqual(announce(chain), ['Library has 1 ballot and needs 3.'])
    castVotes(chain, UUID, 1, 2)
    assert.deepEqual(announce(chain), [])
    strikeOff(chain, UUID, 2)
    assert.deepEqual(announce(chain), ['Library has 2 electronic ballots and needs 3. Fewer stay sealed.'])
  })

  it('is announced after the closing only if the ledger would not count it', () => {
    const outcomes = [[], [0, 1]].map((voters) => {
      const chain = opened({ leastBallots: 3, release: true })
      castVotes(chain, UUID, ...voters)
      reach(chain, 20)
      return [statusTextOf(chain, UUID), shortageOf(recordOf(chain, UUID))]
    })
    assert.deepEqual(outcomes, [
      ['closed: release', undefined],
      ['closed: ballots', { ballots: 2, minimum: 3, isFatal: true }],
    ])
  })
})
