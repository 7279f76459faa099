/** An exchange whose count validators review, as they do for many voters from protocol version 4 on. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { createExchangeBallot } from '../../../core/election/exchange/ballot.ts'
import { exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { compareCredentials } from '../../../core/election/voters/credential-order.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { aCopy } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aVoterOn } from '../../support/client/voters-with-codes.ts'
import { exits } from '../../support/doors/outcomes.ts'
import { anExchangeDraft } from '../../support/ledger/exchange-builders.ts'
import {
  aChain,
  aGenesis,
  anOpenElection,
  anyBeleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  secretOf,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { ALWAYS_REVIEWING, workInTurn } from '../../support/ledger/review-builders.ts'
import {
  credentialOf,
  ELECTION,
  freezeElection,
  nameTickets,
  openTickets,
  TWO_OF_THREE,
} from '../../support/ledger/ticket-builders.ts'

const EXCHANGE = exchangeUuid(ELECTION, 0)
const VOTERS = [0, 1, 2]

describe('an exchange whose count validators have reviewed', () => {
  let chain: TestChain
  before(async () => {
    chain = aChain(aGenesis({ validators: 4 }), ALWAYS_REVIEWING)
    const { time } = chain.state.head
    const times = { opensAt: time + 5000, closesAt: time + 10_000 }
    anOpenElection(chain, {
      voters: 4,
      draft: anExchangeDraft(0, { isLarge: true }, { ...TWO_OF_THREE, ...times }),
    })
    const exchange = anyBeleniosOf(chain, EXCHANGE)
    for (const i of VOTERS)
      extend(chain, [
        cast(createExchangeBallot(exchange, secretOf(i), credentialOf(i), seededRandom(`${i}`))),
      ])
    closeElection(chain, EXCHANGE)
    await workInTurn({ chain, uuid: EXCHANGE }, [1, 2, 1, 2])
    freezeElection(chain, VOTERS.map(credentialOf))
  })

  it('gives the roll that psephos roll exchange writes and roll check accepts', () =>
    withChainCommands(chain, async ({ run, path }) => {
      await exits(run('roll', 'exchange', ELECTION, '--out', path('roll')), 0)
      const credentials = VOTERS.map(credentialOf).sort(compareCredentials)
      const entries = credentials.map((credential) => ({ credential, weight: 1n }))
      assert.equal(readFileSync(path('roll/roll.json'), 'utf8'), publicCredentialsJson(entries, false))
      const checked = await run('roll', 'check', path('roll/roll.json'), '--election', ELECTION)
      assert.equal(checked.exitCode, 0, checked.stderr)
    }))

  it('lets registrars strike off voters by their tickets', () => {
    const own = aCopy(chain)
    nameTickets(own, [1, 3])
    extend(own, [], recordOf(own, ELECTION).draft.opensAt)
    closeElection(own, ELECTION)
    openTickets(own)
    const { paper, tickets } = recordOf(own, ELECTION)
    assert.deepEqual([paper?.struck, tickets?.opened, tickets?.absent], [1, 1, 1])
  })

  it("is shown on a voter's device without a request for its votes", async () => {
    const voter = await aVoterOn(chain, [{ transaction: () => undefined }])
    const { phase, voted } = await voter.election(EXCHANGE).finally(voter.close)
    assert.deepEqual([phase, voted], ['tallied', 3])
  })
})
