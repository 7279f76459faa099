/** A voter of a reserve hands in a credential that the first exchange of another weight has made public. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { unwrap } from '../../../base/index.ts'
import { exchangeIn } from '../../../election/any/index.ts'
import { parsePublicCredentials } from '../../../election/index.ts'
import { withChainCommands } from '../../support/chain-commands.ts'
import { draftExchanges, exchangingVoters, holdExchange, openExchange } from '../../support/exchanges.ts'
import { aTicketChain } from '../../support/ticket-builders.ts'

describe('a credential that is handed in again in a reserve', () => {
  it("keeps its owner's weight, so that the result does not show the owner's vote", () => {
    const chain = aTicketChain(4)
    const sizes = [1n, 30n].map((weight) => ({ weight, groups: 1 }))
    const { election, exchanges } = draftExchanges(chain, sizes)
    const exchangeFor = (weight: bigint, isReserve: boolean) =>
      exchanges.find(({ questions }) => {
        const stated = exchangeIn(questions)!
        return stated.weight === weight && stated.isReserve === isReserve
      })!
    const [light, reserve] = [exchangeFor(1n, false), exchangeFor(30n, true)]
    const honest = exchangingVoters(light, 2)
    const cheat = [{ ticket: exchangingVoters(reserve, 3)[2]!.ticket, credential: honest[0]!.credential }]
    openExchange(chain, light, honest)
    holdExchange(chain, light, honest)
    openExchange(chain, reserve, cheat)
    holdExchange(chain, reserve, cheat)
    return withChainCommands(chain, async ({ run, path }) => {
      await run('roll', 'exchange', election.uuid, '--out', path('roll'))
      const { entries } = unwrap(parsePublicCredentials(readFileSync(path('roll/roll.json'), 'utf8').trim()))
      assert.deepEqual(
        entries.map(({ weight }) => weight),
        [1n, 1n],
      )
    })
  })
})
