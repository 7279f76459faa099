/** A voter hands in another voter's public ticket as her credential, so that a strike of that voter might miss. */
import { strict as assert } from 'node:assert'
import { toHex } from '../../../base/index.ts'
import { createExchangeBallot, exchangeQuestion, exchangeUuid } from '../../../election/any/index.ts'
import { compareCredentials } from '../../../election/index.ts'
import { NEWEST_VERSION } from '../../../ledger/index.ts'
import { withChainCommands } from '../../support/chain-commands.ts'
import * as builders from '../../support/ledger-builders.ts'
import { aLongDecryption, aShuffle } from '../../support/mixing-builders.ts'
import * as tickets from '../../support/ticket-builders.ts'

const { ELECTION } = tickets
const BEN = 1

/** Holds an exchange in which three voters hand in these credentials, and opens the election with them. */
function openWith(chain: builders.TestChain, handed: readonly Uint8Array[]): void {
  const uuid = exchangeUuid(ELECTION, 0)
  const { time } = chain.state.head
  const questions = [
    exchangeQuestion({ election: ELECTION, weight: 1n, group: 0, groups: 1, isReserve: false }),
  ]
  const draft = { ...tickets.TWO_OF_THREE, uuid, questions, opensAt: time + 5000, closesAt: time + 10_000 }
  builders.anOpenElection(chain, { voters: 3, draft })
  const exchange = builders.anyBeleniosOf(chain, uuid)
  const ballots = handed.map((credential, voter) =>
    createExchangeBallot(exchange, builders.secretOf(voter), credential, builders.seededRandom(`${voter}`)),
  )
  builders.extend(chain, ballots.map(builders.cast))
  builders.closeElection(chain, uuid)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['trustee 1', 'trustee 2']) builders.extend(chain, publish(chain, uuid, name))
  tickets.freezeElection(chain, [...handed].sort(compareCredentials))
  tickets.openElection(chain)
}

describe('a voter whose ticket another voter has handed in as a credential', () => {
  it('is still struck off by that ticket, and does not vote twice', async () => {
    const chain = tickets.aTicketChain(NEWEST_VERSION)
    openWith(chain, [tickets.ticketOf(BEN), tickets.credentialOf(BEN), tickets.credentialOf(2)])
    const ballot = builders.aBallot(builders.beleniosOf(chain, ELECTION), tickets.credentialNumber(BEN))
    builders.extend(chain, [builders.cast(ballot)])
    await withChainCommands(chain, async ({ run, write, key }) => {
      const register = write('register.csv', `name,credential\nBen,${toHex(tickets.ticketOf(BEN))}\n`)
      const strike = ['roll', 'strike', ELECTION, write('paper.csv', 'name\nBen\n'), '--register', register]
      for (const registrar of ['registrar 1', 'registrar 2'] as const) {
        const struck = await run(...strike, '--key', await key(registrar), '--yes')
        assert.equal(struck.exitCode, 0, struck.stderr)
      }
    })
    builders.closeElection(chain, ELECTION)
    tickets.openTickets(chain)
    assert.equal(builders.recordOf(chain, ELECTION).voted, 0)
  })
})
