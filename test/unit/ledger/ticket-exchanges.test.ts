/** Which tickets a strike may name, before and from protocol version 4. */

import { strict as assert } from 'node:assert'
import { sha256 } from '../../../core/crypto/hash.ts'
import { exchangeQuestion, exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { MAX_BATCH_TICKETS, MAX_VOTERS } from '../../../core/ledger/limits.ts'
import { electionCeremony, requireElectionLists } from '../../../core/ledger/state/state.ts'
import { provenCiphertexts, strikesWeight } from '../../../core/ledger/tickets/ticket-evidence.ts'
import { checkTicketStrikes } from '../../../core/ledger/tickets/tickets.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { upgradeToVersion4 } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aGenesis,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { splitTicketStrikes } from '../../support/ledger/plain-transactions.ts'
import { assertRefused } from '../../support/ledger/rejections.ts'
import * as tickets from '../../support/ledger/ticket-builders.ts'
import {
  anExchangedElection,
  aTicketStrike,
  ELECTION,
  nameTickets,
} from '../../support/ledger/ticket-builders.ts'

const FRIEND: Partial<ElectionDraft> = { registrars: [keyOf('registrar 3')], registrarThreshold: 1 }

describe('a ticket of an exchange with other registrars', () => {
  /**
   * A frozen election. The false exchange 0 has the tickets of voters 0 to 2 and no ballot of voter 0;
   * exchange 1 has voters 0 and 1.
   */
  function aChainWithFalseExchange(protocolVersion: number): TestChain {
    const chain = aChain(aGenesis({ protocolVersion, noticeBlocks: 2 }))
    tickets.holdExchange(chain, { voters: 3, without: [0], draft: FRIEND })
    const credentials = tickets.holdExchange(chain, { voters: 2, number: 1 })
    tickets.freezeElection(chain, credentials)
    return chain
  }

  it('is refused by the ledger of version 4', () => {
    const chain = aChainWithFalseExchange(4)
    assertRefused(chain, tickets.aTicketStrike(chain, 'registrar 1', [2]), 'unknown-ticket', 'check')
  })

  it('is looked up again after the upgrade if it was named before', () => {
    const chain = aChainWithFalseExchange(3)
    extend(chain, [tickets.aTicketStrike(chain, 'registrar 1', [0, 2])])
    upgradeToVersion4(chain)
    extend(chain, [])
    assertRefused(chain, tickets.aTicketStrike(chain, 'registrar 2', [2]), 'unknown-ticket', 'check')
    extend(chain, [tickets.aTicketStrike(chain, 'registrar 2', [0])])
    const { waiting, absent } = recordOf(chain, tickets.ELECTION).tickets!
    assert.deepEqual({ waiting, absent }, { waiting: 1, absent: 0 })
  })

  it('is taken by the ledger of version 3, but trustees do not open it', () => {
    const chain = aChainWithFalseExchange(3)
    tickets.nameTickets(chain, [2])
    const election = recordOf(chain, tickets.ELECTION)
    assert.equal(election.tickets?.waiting, 1)
    const uuid = exchangeUuid(tickets.ELECTION, 0)
    const exchange = { record: recordOf(chain, uuid), ceremony: electionCeremony(chain.state, uuid)! }
    const evidence = { tickets: [tickets.ticketOf(2)], lists: [], ballots: [], shuffles: [] }
    const proven = provenCiphertexts({ networkId: chain.networkId, election, exchange }, evidence)
    assert.match(proven.ok ? '' : proven.error.detail, /other registrars/)
  })
})

describe('tickets', () => {
  it('are refused in version 3, too, if their exchange is for another election', () => {
    const chain = aChain(aGenesis({ protocolVersion: 3 }))
    const credentials = tickets.holdExchange(chain, { voters: 2, stated: { election: 'AnotherE1ection' } })
    tickets.freezeElection(chain, credentials)
    assertRefused(chain, aTicketStrike(chain, 'registrar 1', [0]), 'unknown-ticket', 'check')
  })

  it('of a reserve strike off only a credential of its own weight, and other tickets any', () => {
    const election = recordOf(anExchangedElection({ voters: 2 }, 4), ELECTION)
    const strikes = (isReserve: boolean): boolean[] => {
      const questions = [exchangeQuestion({ election: ELECTION, weight: 2n, group: 0, groups: 1, isReserve })]
      const exchange = { ...election, draft: { ...election.draft, questions } }
      return [2n, 3n].map((weight) => strikesWeight(election, exchange, weight))
    }
    assert.deepEqual(strikes(true), [true, false])
    assert.deepEqual(strikes(false), [true, true])
  })

  it('are split into as few lists as their limit allows', () => {
    const all = Array.from({ length: MAX_BATCH_TICKETS + 1 }, (_, i) => sha256(`ticket ${i}`))
    const lists = splitTicketStrikes(ELECTION, keyOf('registrar 1'), all)
    assert.equal(lists.length, 2)
    assert.deepEqual(
      lists.map((list) => list.tickets.length),
      [MAX_BATCH_TICKETS, 1],
    )
  })
})

describe('a full book of tickets', () => {
  for (const version of [3, 4])
    it(`${version === 4 ? 'looks' : 'does not look'} at tickets named before in version ${version}`, () => {
      const chain = anExchangedElection({ voters: 3 }, version)
      nameTickets(chain, [0])
      const find = (uuid: string): ReturnType<typeof requireElectionLists> =>
        requireElectionLists(chain.state, uuid)
      const election = find(ELECTION)!
      const entries = { ...election.tickets.entries, length: MAX_VOTERS }
      const full = { ...election, tickets: { ...election.tickets, entries } }
      const isTooMany = (voter: number): boolean => {
        const by = { seat: 2, isRetraction: false, vacant: [], time: chain.state.head.time }
        return JSON.stringify(checkTicketStrikes(full, [tickets.ticketOf(voter)], by, find)).includes(
          'tickets are named',
        )
      }
      assert.deepEqual([isTooMany(0), isTooMany(1)], [version === 3, true])
    })
})
