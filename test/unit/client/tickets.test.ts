/** What clients learn about voters who were struck off by their tickets, and what they check themselves. */

import { strict as assert } from 'node:assert'
import { paperText } from '../../../apps/office/acts/paper/paper-text.ts'
import { FOR_SCRIPTS } from '../../../apps/office/base/format/wording.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { electionCeremony } from '../../../core/ledger/state/state.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { waitingText } from '../../../core/ledger/trustee/waiting-text.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import {
  aBallot,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import {
  anExchangedElection,
  aTicketStrike,
  credentialNumber,
  credentialOf,
  ELECTION,
  nameTickets,
  openElection,
  openTickets,
} from '../../support/ledger/ticket-builders.ts'
import { aClientOf } from '../../support/liars/scene.ts'

type Strike = TransactionOf<'ticketStrike'>

/**
 * A closed election in which two voters of four were struck off by their tickets; by lists that validators
 * took unseen, if they are changed.
 */
function aClosedElection(change: (strike: Strike) => Strike = (same) => same): TestChain {
  const chain = anExchangedElection({ voters: 4 })
  openElection(chain)
  const election = beleniosOf(chain, ELECTION)
  extend(
    chain,
    [0, 1].map((voter) => cast(aBallot(election, credentialNumber(voter)))),
  )
  const lists = ['registrar 1', 'registrar 3'].map((name) => aTicketStrike(chain, name, [1, 2]) as Strike)
  extend(chain, lists.map(change), chain.state.head.time + 1, () => true)
  closeElection(chain, ELECTION)
  openTickets(chain)
  return chain
}

async function aClient(chain: TestChain): Promise<Client> {
  const view = viewOf(chain)
  const earlier = { uuid: ELECTION, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
  const peer = { view, lies: {} }
  return (await aClientOf({ chain, view, earlier }, [peer, peer])).client
}

describe('an election that waits for tickets', () => {
  it('says so in words, and how many voters are struck off, wait, or had no credential', () => {
    const chain = anExchangedElection({ voters: 4, without: [3] })
    openElection(chain)
    const told = (): readonly (string | undefined)[] => {
      const [record, ceremony] = [recordOf(chain, ELECTION), electionCeremony(chain.state, ELECTION)!]
      return [paperText(record, FOR_SCRIPTS), waitingText({ record, ceremony })]
    }
    nameTickets(chain, [0, 3])
    extend(chain, [aTicketStrike(chain, 'registrar 1', [1])])
    assert.match(
      told()[0]!,
      /^0 voters are struck off.* 1 more will be once .* opened their tickets\. 1 more had no credential.* 1 more voter is not struck off/,
    )
    extend(chain, [aTicketStrike(chain, 'registrar 1', [1], true)])
    closeElection(chain, ELECTION)
    const [text, waiting] = told()
    assert.match(text!, /and the count waits for that/)
    assert.match(waiting!, /^waits for the trustees to open the tickets of voters who voted on paper: 1; /)
    openTickets(chain)
    assert.match(told()[0]!, /^1 voter is struck off/)
  })

  it('says for each batch whether it is shuffled or decrypted next, and how many trustees that needs', () => {
    const chain = anExchangedElection({ voters: 4 })
    openElection(chain)
    nameTickets(chain, [0])
    closeElection(chain, ELECTION)
    const [before, ceremony] = [recordOf(chain, ELECTION), electionCeremony(chain.state, ELECTION)!]
    const fresh = before.tickets!.open[0]!
    const shuffles = [1, 2].map((owner) => ({ owner, transaction: new Uint8Array(32) }))
    const later = { ...fresh, shuffles, decryptions: [{ owner: 1, factors: new Uint8Array(32) }] }
    const record = { ...before, tickets: { ...before.tickets!, open: [fresh, later] } }
    assert.match(
      waitingText({ record, ceremony, exchanges: [{ number: fresh.exchange, ceremony }] })!,
      /; to shuffle a batch, it needs 2 of: trustee 1, .*; to decrypt a batch, it needs 1 of: trustee 2, /,
    )
  })
})

describe('voters on paper without their credentials', () => {
  const chain = aClosedElection()

  it('are in the records: who named them, and who opened their tickets', async () => {
    const { acts } = await (await aClient(chain)).records(ELECTION)
    const told = acts
      .filter(({ kind }) => kind.startsWith('ticket'))
      .map(({ by, text }) => `${by?.name} ${text}`)
    assert.deepEqual(told, [
      'registrar 1 named 2 voters who voted on paper by their tickets, to be struck off',
      'registrar 3 named 2 voters who voted on paper by their tickets, to be struck off',
      'trustee 1 shuffled batch 1 of the tickets of voters who voted on paper',
      'trustee 2 shuffled batch 1 of the tickets of voters who voted on paper',
      'trustee 1 decrypted its part of batch 1 of the tickets of voters who voted on paper',
      'trustee 2 decrypted its part of batch 1 of the tickets of voters who voted on paper, which named 2 credentials to be struck off',
    ])
  })

  it('include no voter whose ticket was retracted before a second registrar named it', async () => {
    const own = anExchangedElection({ voters: 4 })
    openElection(own)
    extend(own, [cast(aBallot(beleniosOf(own, ELECTION), credentialNumber(1)))])
    extend(own, [aTicketStrike(own, 'registrar 1', [0, 1])])
    extend(own, [aTicketStrike(own, 'registrar 1', [0], true)])
    extend(own, [aTicketStrike(own, 'registrar 2', [0, 1])])
    extend(own, [aTicketStrike(own, 'registrar 2', [0], true)])
    closeElection(own, ELECTION)
    openTickets(own)
    const client = await aClient(own)
    const { acts } = await client.records(ELECTION)
    assert.equal(acts.filter(({ kind, tickets }) => kind === 'strikeRetraction' && tickets === 1).length, 2)
    assert.deepEqual(await client.urn(await client.export(ELECTION)), { ballots: 1, leftOut: 1, struck: 1 })
  })

  it('are among those who are struck off', async () => {
    const struck = await (await aClient(chain)).struckOff(ELECTION)
    assert.deepEqual([...struck].sort(), [1, 2].map((voter) => toHex(credentialOf(voter))).sort())
  })

  it('explain which ballots the archive lacks, by what registrars and trustees have signed', async () => {
    const client = await aClient(chain)
    const urn = await client.urn(await client.export(ELECTION))
    assert.deepEqual(urn, { ballots: 2, leftOut: 1, struck: 2 })
  })

  it('were not struck off rightly if a registrar has not signed, though validators certify it', async () => {
    const unsigned = aClosedElection((strike) =>
      strike.signature[0] === undefined ? strike : { ...strike, signature: new Uint8Array(64) },
    )
    const client = await aClient(unsigned)
    const urn = await asResult(client.urn(await client.export(ELECTION)))
    assert.ok(!urn.ok)
    assert.deepEqual(
      [urn.error.code, /not signed by a registrar/.test(urn.error.detail)],
      ['urn-wrong', true],
    )
  })
})
