/** The page on which the clerk signs the list that follows from the exchange. */

import { strict as assert } from 'node:assert'
import { exchangeQuestion, exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { bringList } from '../../support/desk/registrar.ts'
import { assertShows } from '../../support/desk/shows.ts'
import { assertStaleSignsNothing, problemCodes } from '../../support/desk/signing.ts'
import { officeTexts } from '../../support/desk/texts.ts'
import {
  aDraft,
  aPreparation,
  aRoll,
  extend,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { ELECTION as election, holdExchange, TWO_OF_THREE } from '../../support/ledger/ticket-builders.ts'

/** Holds the exchange of three voters with one vote each. That of the voters with five votes is abandoned. */
function exchangeOneOfTwo(chain: TestChain): void {
  const { time } = chain.state.head
  const times = { opensAt: time + 20_000, closesAt: time + 40_000 }
  const questions = [exchangeQuestion({ election, weight: 5n, group: 0, groups: 1, isReserve: false })]
  const lost = aDraft({ ...TWO_OF_THREE, ...times, uuid: exchangeUuid(election, 1), questions })
  extend(chain, [aPreparation(chain.networkId, lost, aRoll(1)).draft])
  holdExchange(chain, { voters: 3, draft: times })
  const opensAt = Date.now() + 36_000_000
  const draft = aDraft({ ...TWO_OF_THREE, opensAt, closesAt: opensAt + 3_600_000 })
  const prepared = aPreparation(chain.networkId, draft, aRoll(1))
  extend(chain, [prepared.draft])
  extend(chain, prepared.keys)
}

describe('the list after the exchange, at the desk', () => {
  it('names an abandoned group, and is signed only if the clerk goes on without its voters', () =>
    atADesk(
      async ({ browser, chain }) => {
        exchangeOneOfTwo(chain)
        const stale = await browser.open(`exchanged?election=${election}`)
        assert.ok(problemCodes(stale).includes('exchange-lost'))
        assertShows(
          stale,
          officeTexts.roll.problems['exchange-lost']({ weight: 5 }),
          officeTexts.roll.signWithout,
        )
        const list = 'name\nAda\nBen\nCy\n'
        const fresh = await assertStaleSignsNothing({ browser, chain }, stale, () =>
          bringList(browser, election, list),
        )
        const signed = await browser.sign(fresh)
        assert.equal(signed.text.match(/was abandoned/g)?.length, 1)
        assert.equal(recordOf(chain, election).rolls[0]?.signers.length, 1)
      },
      { registrars: 3 },
    ))
})
