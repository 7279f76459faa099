/**
 * What a voter's device makes for an election whose voters enrol with a log-in, and which exchanges it
 * trusts.
 */
import { strict as assert } from 'node:assert'
import type { PreparedLogIn } from '../../../client/api/enrolment.ts'
import type { HandedTicket } from '../../../client/api/enrolment-messages.ts'
import { asResult } from '../../../client/error.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { exchangeUuid, groupOf } from '../../../core/election/exchange/exchange.ts'
import { parseAnyBallot } from '../../../core/election/formats/ballot-json.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { verifyEnrolment } from '../../../core/election/voters/enrolment.ts'
import { logInNonce } from '../../../core/election/voters/log-in.ts'
import { proveElection } from '../../../core/ledger/proofs/queries.ts'
import { aHub, aPeer, type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { createClient } from '../../support/client/client.ts'
import {
  aChainWithExchanges,
  anExchangeDraft,
  ENROLLED,
  exchangedBy,
} from '../../support/ledger/exchange-builders.ts'
import {
  aPreparation,
  aRoll,
  aTrustee,
  extend,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'

const { uuid } = ENROLLED

/** Asks two peers to prepare a log-in. The first one may lie. */
async function prepared(
  chain: TestChain,
  lies?: PeerLies,
  earlierEntry?: string,
): Promise<{ readonly outcome: Awaited<ReturnType<typeof ask>>; readonly warnings: readonly string[] }> {
  const { hub, transport } = await aHub()
  const peers = [
    await aPeer(hub, 'liar', () => viewOf(chain), lies),
    await aPeer(hub, 'other', () => viewOf(chain)),
  ]
  const warnings: string[] = []
  const client = createClient(
    {
      trust: { genesis: chain.genesis, networkId: chain.networkId },
      peers: peers.map(({ address }) => address),
    },
    { transport, onWarning: (warning) => warnings.push(warning) },
  )
  const outcome = await ask(client, earlierEntry)
  await Promise.all([transport, ...peers.map((peer) => peer.transport)].map((one) => one.stop()))
  return { outcome, warnings }
}

const ask = (client: ReturnType<typeof createClient>, earlierEntry?: string) =>
  asResult(client.prepareLogIn(uuid, earlierEntry))

async function refusal(chain: TestChain): Promise<string> {
  const { outcome } = await prepared(chain)
  assert(!outcome.ok, 'a log-in was prepared')
  return `${outcome.error.code}: ${outcome.error.detail}`
}

function ticketsOf(chain: TestChain, { entry, nonce }: PreparedLogIn): readonly HandedTicket[] {
  const { network, tickets, salt } = JSON.parse(entry) as {
    readonly network: string
    readonly tickets: readonly HandedTicket[]
    readonly salt: string
  }
  assert.equal(network, toHex(chain.networkId))
  const named = tickets.map(({ election, credential }) => ({ election, credential: fromHex(credential)! }))
  assert.equal(logInNonce(chain.networkId, named, fromHex(salt)!), nonce)
  return tickets
}

/** What the trustees of an exchange decrypt from the ballot of a ticket. */
function exchangedWith(chain: TestChain, ticket: HandedTicket): string {
  const ballot = unwrap(parseAnyBallot(ticket.ballot ?? ''))
  assert.equal(ballot.uuid, ticket.election)
  assert.equal(toHex(ballot.credential), ticket.credential)
  return exchangedBy(chain, ballot)
}

const publicPart = (credential: string): string => toHex(publicCredential(credentialSecret(uuid, credential)))

describe('a log-in that a device prepares', () => {
  it('hands in the credential itself if there is no exchange, with a proof for this log-in only', async () => {
    const chain = aChainWithExchanges([])
    const made = unwrap((await prepared(chain)).outcome)
    assert.equal(made.hidesWhoVotes, false)
    const [ticket, ...others] = ticketsOf(chain, made)
    assert.equal(others.length, 0)
    assert.equal(ticket?.credential, publicPart(made.credential))
    const [credential, proof] = [ticket.credential, ticket.proof ?? ''].map((one) => fromHex(one)!)
    unwrap(verifyEnrolment(uuid, { name: made.nonce, credential: credential!, proof: proof! }))
    assert(!verifyEnrolment(uuid, { name: 'Ada', credential: credential!, proof: proof! }).ok)
    assert(!made.entry.includes(made.credential))
  })

  it('hands in the same credential, encrypted, for each weight and for the reserve', async () => {
    const chain = aChainWithExchanges([
      anExchangeDraft(0),
      anExchangeDraft(1, { weight: 12n }),
      anExchangeDraft(2, { isReserve: true }),
    ])
    const made = unwrap((await prepared(chain)).outcome)
    assert.equal(made.hidesWhoVotes, true)
    const own = publicPart(made.credential)
    const tickets = ticketsOf(chain, made)
    assert.deepEqual(
      tickets.map(({ election }) => election).sort(),
      [0, 1, 2].map((number) => exchangeUuid(uuid, number)).sort(),
    )
    assert.deepEqual(new Set(tickets.map((ticket) => exchangedWith(chain, ticket))), new Set([own]))
    assert.equal(new Set(tickets.map(({ credential }) => credential)).size, 3)
    assert(!made.entry.includes(own), 'no desk sees the credential')
  })

  it('draws tickets until they belong to the group of their exchange', async () => {
    const drafts = [0, 1, 2, 3].map((group) => anExchangeDraft(group, { group, groups: 4 }))
    const chain = aChainWithExchanges(drafts)
    const seen = new Set<string>()
    for (let voter = 0; voter < 12; voter++) {
      const [ticket, ...others] = ticketsOf(chain, unwrap((await prepared(chain)).outcome))
      assert(ticket !== undefined && others.length === 0, 'one ticket for one weight')
      assert.equal(exchangeUuid(uuid, groupOf(fromHex(ticket.credential)!, 4)), ticket.election)
      seen.add(ticket.election)
    }
    assert(seen.size > 1, 'the group is chosen at random')
  })

  it('keeps the group of an earlier entry, with a new ticket', async () => {
    const chain = aChainWithExchanges(
      [0, 1, 2, 3].map((group) => anExchangeDraft(group, { group, groups: 4 })),
    )
    let last = unwrap((await prepared(chain)).outcome)
    for (let tries = 0; tries < 6; tries++) {
      const next = unwrap((await prepared(chain, undefined, last.entry)).outcome)
      const [before, after] = [ticketsOf(chain, last)[0]!, ticketsOf(chain, next)[0]!]
      assert.equal(after.election, before.election)
      assert.notEqual(after.credential, before.credential)
      last = next
    }
  })

  it('takes the key of an exchange from the certified record, and not from a peer that names its own', async () => {
    const chain = aChainWithExchanges([anExchangeDraft(0)])
    const other = aChainWithExchanges([anExchangeDraft(0, { weight: 2n })])
    const lies: PeerLies = {
      election: (answer, asked) => {
        if (asked === uuid) return answer
        const { head, state } = viewOf(other)
        return { ...answer, ...proveElection(state, asked), head: answer.head ?? head }
      },
    }
    const { outcome, warnings } = await prepared(chain, lies)
    const [ticket] = ticketsOf(chain, unwrap(outcome))
    assert.equal(exchangedWith(chain, ticket!), publicPart(unwrap(outcome).credential))
    assert.match(warnings.join(), /liar is left out/)
  })

  it('refuses an exchange with other trustees by its name', async () => {
    const chain = aChainWithExchanges([
      anExchangeDraft(0, {}, { mandatoryTrustees: [aTrustee('validator 3')] }),
    ])
    const text = await refusal(chain)
    assert.match(text, /^exchange-invalid: .*other trustees/)
    assert(text.includes(exchangeUuid(uuid, 0)))
  })

  it('refuses exchanges of which one is missing', async () => {
    const chain = aChainWithExchanges([anExchangeDraft(0, { group: 0, groups: 2 })])
    assert.match(await refusal(chain), /^exchange-invalid: .*no exchange 2 of 2/)
  })

  it('says that it is too early while the trustees make the key, and too late once the roll is complete', async () => {
    assert.match(
      await refusal(aChainWithExchanges([anExchangeDraft(0)], false)),
      /^not-enrolling: .*making the key/,
    )
    const draft = anExchangeDraft(0)
    const chain = aChainWithExchanges([draft])
    const { chunks, signatures } = aPreparation(chain.networkId, draft, aRoll(3))
    extend(chain, [...chunks, ...signatures])
    assert.match(await refusal(chain), /^not-enrolling: .*enrolment is over/)
  })
})
