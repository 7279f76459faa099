/** Tickets are opened in batches, so that a registrar cannot have the ticket of one voter opened alone. */
import { strict as assert } from 'node:assert'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { closeElection, extend } from '../../support/ledger/ledger-builders.ts'
import {
  anExchangedElection,
  aTicketStrike,
  ELECTION,
  openBatches,
  openElection,
  openTickets,
} from '../../support/ledger/ticket-builders.ts'

/** The sizes of the batches before and after the closing. */
function batchSizes(voters: number, version: number): readonly (readonly number[])[] {
  const chain = anExchangedElection({ voters }, version)
  const all = Array.from({ length: voters }, (_, voter) => voter)
  openElection(chain)
  extend(chain, [aTicketStrike(chain, 'registrar 2', all), aTicketStrike(chain, 'registrar 1', all.slice(1))])
  extend(chain, [aTicketStrike(chain, 'registrar 3', all)])
  const early = openBatches(chain).map(({ tickets }) => tickets.length)
  openTickets(chain)
  closeElection(chain, ELECTION)
  return [early, openBatches(chain).map(({ tickets }) => tickets.length)]
}

describe('a ticket that one registrar leaves out of its list', () => {
  for (const [title, voters, version, sizes] of [
    ['is opened with all others if they are too few for two batches', 30, NEWEST_VERSION, [[], [30]]],
    ['is opened with the 20 tickets that an earlier batch leaves waiting', 41, NEWEST_VERSION, [[20], [21]]],
    ['is still opened alone under protocol version 3', 21, 3, [[20], [1]]],
  ] as const)
    it(title, () => assert.deepEqual(batchSizes(voters, version), sizes))
})
