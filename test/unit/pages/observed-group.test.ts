/** What the observers' page says without a click, through the life of a vote. */
import assert from 'node:assert/strict'
import { foundersOf } from '../../../apps/office/network/party-names.ts'
import { drawGroup } from '../../../apps/pages/results/group.ts'
import { readGroup } from '../../../client/queries/group.ts'
import { countGroup } from '../../../client/queries/results.ts'
import { findElectionEntry } from '../../../core/ledger/state/state.ts'
import { aFailedCount, declareAll } from '../../support/client/declared.ts'
import { drawnText, readOf } from '../../support/client/drawn-text.ts'
import { aLibraryVote } from '../../support/client/library-vote.ts'
import { agreeOn, CANCEL, releaseAndCount } from '../../support/ledger/endings.ts'
import { aChain, type TestChain } from '../../support/ledger/ledger-builders.ts'

/** Returns the text above the first fold, on one line and without its dates. */
async function readTop(chain: TestChain, id: string): Promise<string> {
  const source = {
    networkId: chain.networkId,
    election: async (uuid: string) => readOf(chain, uuid),
    position: async (uuid: string) => findElectionEntry(chain.state, uuid)?.index,
  }
  const group = await countGroup(await readGroup(source, id))
  const text = await drawnText((words) => drawGroup(words, group, foundersOf(chain)).body, ' ')
  const [top = ''] = text.replace(/\s+/g, ' ').split(/ Questions and rules| All figures/)
  return top.replace(/\w+day, [^.]+/g, 'TIME')
}

describe('the observers’ page of a group', () => {
  for (const kind of ['election', 'papers'] as const)
    it(`says the state once, then the date, the main figure and the next step: ${kind}`, async () => {
      const chain = aChain()
      const vote = aLibraryVote(chain, kind)
      assert.match(
        await readTop(chain, vote.id),
        /^[\w ]+ Upcoming Voting begins on TIME\. (Mayor )?7 voters/,
      )

      vote.open()
      const open =
        /Voting now Voting ends on TIME\. ([\w ]+) has 2 ballots and needs 3\..*2 of 7 have voted Vote,/
      const subject = open.exec(await readTop(chain, vote.id))?.[1]
      assert.equal(subject, kind === 'election' ? 'This election' : 'Library')

      vote.complete()
      vote.close()
      vote.count()
      const counted = await readTop(chain, vote.id)
      assert.match(
        counted,
        /Provisional result Voting ended on TIME\..*Turnout.*Mei Tanaka.*carried.*Recount here/,
      )
      assert.deepEqual(counted.match(/provisional|leading|needs/gi), ['Provisional'])

      declareAll(chain, vote.uuids)
      assert.match(await readTop(chain, vote.id), /Result declared Final since TIME\..*Mei Tanaka Elected/)
    })

  it('names the paper that holds up the count, and marks the results that are not declared yet', async () => {
    const chain = aChain()
    const { id, uuids, open, close } = aLibraryVote(chain)
    open()
    close()
    const held = await readTop(chain, id)
    assert.match(held, /Library has 2 ballots and needs 3\..*Library: The count cannot.*counted without it/)
    assert.deepEqual(held.match(/closed/gi), ['Closed'])

    agreeOn(chain, uuids.slice(2), CANCEL)
    releaseAndCount(chain, ...uuids.slice(0, 2))
    declareAll(chain, uuids.slice(0, 1))
    const counted = await readTop(chain, id)
    assert.match(
      counted,
      /Tanaka Elected.*others together: 1 · Blank: 1.*Cole Provisional.*Library Cancelled/,
    )
    assert.match(counted, /Library: The registrars cancelled/)
  })

  it('says why a count has failed', async () => {
    const { chain, uuid } = aFailedCount()
    assert.match(await readTop(chain, uuid), /^The bridge Count failed This election has no result: too few/)
  })
})
