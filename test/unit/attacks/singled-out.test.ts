/** A registrar leaves one voter out of a list, so that this voter's ticket is opened alone. */
import { strict as assert } from 'node:assert'
import { extend, recordOf } from '../../support/ledger/ledger-builders.ts'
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
  extend(chain, [], recordOf(chain, ELECTION).draft.closesAt)
  return [early, openBatches(chain).map(({ tickets }) => tickets.length)]
}

describe('a voter whom one registrar leaves out of a list of tickets', () => {
  it('is opened with all others if they are too few for two batches', () => {
    assert.deepEqual(batchSizes(30, 4), [[], [30]])
  })

  it('is opened with the 20 tickets that an earlier batch leaves waiting @long', () => {
    assert.deepEqual(batchSizes(41, 4), [[20], [21]])
  })

  it('is still opened alone under protocol version 3 @long', () => {
    assert.deepEqual(batchSizes(21, 3), [[20], [1]])
  })
})
