/** Registrars decide on a ballot paper that has too few ballots. */
import { strict as assert } from 'node:assert'
import { atADesk } from '../../support/desk/desk.ts'
import { duePages } from '../../support/desk/ending.ts'
import { aCouncilVote, castCouncilBallots } from '../../support/desk/short-paper.ts'
import { CANCEL, requestedBy, statusTextOf } from '../../support/ledger/endings.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'

describe('the page that counts the other ballot papers', () => {
  it('says that the signature is the last one if a colleague has asked only for the cancellation', () =>
    atADesk(async ({ chain, browser }) => {
      const vote = aCouncilVote(chain)
      const [, , library = ''] = vote.uuids
      castCouncilBallots(chain, vote)
      extend(chain, [], vote.closesAt)
      extend(chain, [requestedBy(chain, 'registrar 2', library, CANCEL)])

      const preview = await browser.open(`count-others?election=${vote.id}`)
      assert.doesNotMatch(preview.text, /Must sign after you|takes effect with the last signature/)

      await browser.sign(preview)
      assert.equal(statusTextOf(chain, library), 'cancelled')
      assert.deepEqual(await duePages(browser, vote.id), ['release'])
    }))
})
