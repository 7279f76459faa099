/** What an administrator tries with further exchanges, in order to add votes. */
import { strict as assert } from 'node:assert'
import { writeRoll } from '../../../apps/office/voters/credentials.ts'
import { publicCredential } from '../../../core/election/index.ts'
import { type Exchange, exchangeQuestion, exchangeUuid } from '../../../core/election/internal.ts'
import type { ElectionDraft } from '../../../core/ledger/index.ts'
import { countingExchanges, electionCeremony, provenCiphertexts } from '../../../core/ledger/index.ts'
import { aHub, aPeer, viewOf } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { createClient } from '../../support/client/client.ts'
import { aChainWithExchanges, anExchangeDraft, ENROLLED } from '../../support/ledger/exchange-builders.ts'
import {
  draftExchanges,
  exchangingVoters,
  holdExchange,
  openExchange,
} from '../../support/ledger/exchanges.ts'
import { aMotion, anApproval } from '../../support/ledger/governance-builders.ts'
import {
  aChain,
  aGenesis,
  aPreparation,
  aRoll,
  extend,
  GENESIS_TIME,
  keyOf,
  recordOf,
  secretOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'
import { assertRefused } from '../../support/ledger/refusals.ts'
import * as tickets from '../../support/ledger/ticket-builders.ts'

const FRIEND: Partial<ElectionDraft> = { registrars: [keyOf('registrar 3')], registrarThreshold: 1 }

/**
 * Holds an exchange of three voters, and then a further one of an invented voter. Returns the election's
 * uuid.
 */
function withFurther(chain: TestChain, weight: bigint, changes: Partial<ElectionDraft>): string {
  const { election, exchanges } = draftExchanges(chain)
  const honest = exchangingVoters(exchanges[0]!, 3)
  openExchange(chain, exchanges[0]!, honest)
  holdExchange(chain, exchanges[0]!, honest)
  const further: ElectionDraft = {
    ...exchanges[0]!,
    uuid: exchangeUuid(election.uuid, exchanges.length),
    questions: [exchangeQuestion({ election: election.uuid, weight, group: 0, groups: 1, isReserve: false })],
    opensAt: GENESIS_TIME + 200_000,
    closesAt: GENESIS_TIME + 210_000,
    ...changes,
  }
  const { draft, keys } = aPreparation(chain.networkId, further, aRoll(1))
  extend(chain, [draft])
  extend(chain, keys)
  const invented = [{ ticket: secretOf(77), credential: secretOf(78) }]
  openExchange(chain, further, invented)
  holdExchange(chain, further, invented)
  return election.uuid
}

/** What `roll exchange` prints for a list of four people with one vote each. */
async function rollAfter(weight: bigint, changes: Partial<ElectionDraft>): Promise<string> {
  const chain = aChain(aGenesis({ protocolVersion: 3 }))
  const uuid = withFurther(chain, weight, changes)
  let printed = ''
  await withChainCommands(chain, async ({ run, path, write }) => {
    const list = write('voters.csv', 'name\nAda\nBo\nCy\nDi\n')
    const made = await run('roll', 'exchange', uuid, '--out', path('roll'), '--voters', list, '--json')
    printed = made.stdout + made.stderr
  })
  return printed
}

/** Moves the chain to version 4, under which this election then lives. */
function upgrade(chain: TestChain, uuid: string): void {
  const motion = aMotion(chain, 'validator 1', { version: 4, from: chain.state.head.height + 3 })
  extend(chain, [motion, ...['validator 2', 'validator 3'].map((name) => anApproval(chain, name, motion))])
  while (recordOf(chain, uuid).safeguards === undefined) extend(chain, [])
}

describe('a further exchange', () => {
  it('adds no votes if it has other registrars than its election @long', async () => {
    assert.match(await rollAfter(1000n, FRIEND), /"totalWeight": ?3\b/)
  })

  it('does not count if it was drafted after its election, so that it cannot hold up the roll @long', async () => {
    const chain = aNewestChain()
    const uuid = withFurther(chain, 2n, {})
    await withChainCommands(chain, async ({ run, path }) => {
      const made = await run('roll', 'exchange', uuid, '--out', path('roll'), '--json')
      assert.match(made.stdout, /"totalWeight": ?3\b/)
    })
  })

  it('is found out if the list of voters has too few people of its weight @long', async () => {
    const chain = aNewestChain()
    const { election, exchanges } = draftExchanges(chain, [{ weight: 1000n, groups: 1 }])
    const voters = exchangingVoters(exchanges[0]!, 2)
    openExchange(chain, exchanges[0]!, voters)
    holdExchange(chain, exchanges[0]!, voters)
    await withChainCommands(chain, async ({ run, path, write }) => {
      const list = write('voters.csv', 'name,weight\nAda,1000\nBo,1\n')
      const made = await run('roll', 'exchange', election.uuid, '--out', path('roll'), '--voters', list)
      assert.match(made.stderr, /2 tickets of weight 1000 were exchanged.*only 1 p/)
      assert.match(made.stderr, /no exchange for the voters of weight 1 /)
    })
  })

  it('counts only once for each weight and group, with the groups and times of the first one, and as one reserve', async () => {
    const plans: readonly (readonly [counts: boolean, Partial<Exchange>, Partial<ElectionDraft>?])[] = [
      [false, {}, { registrarThreshold: 1 }],
      [false, { isReserve: true }],
      [true, {}],
      [false, {}],
      [false, { group: 1, groups: 2 }],
      [false, { groups: 2, isReserve: true }],
      [true, { isReserve: true }],
      [false, { isReserve: true }],
      [false, { weight: 2n }, { closesAt: anExchangeDraft(0).opensAt + 1 }],
      [true, { weight: 2n }],
    ]
    const drafts = plans.map(([, stated, changes], number) => anExchangeDraft(number, stated, changes))
    await withChainCommands(aChainWithExchanges(drafts, false), async ({ run }) => {
      const shown = await run('election', 'show', ENROLLED.uuid, '--json')
      const { exchanges } = JSON.parse(shown.stdout) as {
        readonly exchanges: readonly { readonly uuid: string }[]
      }
      assert.deepEqual(
        drafts.map(({ uuid }) => exchanges.some((one) => one.uuid === uuid)),
        plans.map(([counts]) => counts),
      )
    })
  })

  it('does not begin to count when a later draft fills the gap before it', () => {
    const chain = aNewestChain()
    const hidden = anExchangeDraft(2, { weight: 2n })
    const gap = anExchangeDraft(1, { isReserve: true })
    const drafts = [anExchangeDraft(0), hidden, ENROLLED, gap]
    for (const draft of drafts) extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    const numbered = [drafts[0]!, gap, hidden].map(({ uuid }) => ({ record: recordOf(chain, uuid) }))
    const counting = countingExchanges(recordOf(chain, ENROLLED.uuid), numbered)
    assert.deepEqual(
      counting.map(({ found }) => found),
      numbered.slice(0, 1),
    )
  })

  it('does not end the enrolment for an election that was drafted without one', async () => {
    const chain = aNewestChain()
    for (const draft of [ENROLLED, anExchangeDraft(0)])
      extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    const { hub, transport } = await aHub()
    const peer = await aPeer(hub, 'peer', () => viewOf(chain))
    const prepared = await createClient({ trust: chain, peers: [peer.address] }, { transport }).prepareLogIn(
      ENROLLED.uuid,
    )
    await Promise.all([transport.stop(), peer.transport.stop()])
    assert.ok(prepared.ok, prepared.ok ? '' : prepared.error.detail)
  })

  it('gets no roll from a registrar, nor does an exchange get the tickets of another group @long', async () => {
    const drafts = [0, 0].map((group, number) => anExchangeDraft(number, { group, groups: 2 }))
    const [stray] = exchangingVoters(anExchangeDraft(2, { group: 1, groups: 2 }), 1)
    await withChainCommands(aChainWithExchanges(drafts), async ({ run, path, key }) => {
      const roll = await writeRoll(
        path('roll'),
        [{ credential: publicCredential(stray!.ticket), weight: 1n }],
        false,
      )
      const registrar = await key('registrar 1')
      const publish = async ({ uuid }: ElectionDraft): Promise<string> =>
        (await run('roll', 'publish', uuid, roll, '--key', registrar)).stderr
      assert.match(await publish(drafts[1]!), /does not count for election/)
      assert.match(await publish(drafts[0]!), /tickets of another group/)
    })
  })
})

describe('an exchange that keeps the voters of one weight out', () => {
  /**
   * Whether a reserve counts that opens so long after the closing of its first exchange, which takes 10 s.
   */
  function isCounting(chain: TestChain, afterMs: number, openMs: number): boolean {
    const first = anExchangeDraft(0)
    const opensAt = first.closesAt + afterMs
    const reserve = anExchangeDraft(1, { isReserve: true }, { opensAt, closesAt: opensAt + openMs })
    for (const draft of [first, reserve, ENROLLED])
      extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    if (recordOf(chain, ENROLLED.uuid).safeguards === undefined) upgrade(chain, ENROLLED.uuid)
    const numbered = [first, reserve].map(({ uuid }) => ({ record: recordOf(chain, uuid) }))
    return countingExchanges(recordOf(chain, ENROLLED.uuid), numbered).length === 2
  }

  it('does not count as a reserve if it opens too early, or for less than half as long as the first one', () => {
    assert.equal(isCounting(aNewestChain(), 0, 4999), false)
    assert.equal(isCounting(aNewestChain(), -1, 10_000), false)
    assert.equal(isCounting(aNewestChain(), 0, 5000), true)
  })

  it('still counts as a reserve if it was drafted before the upgrade to version 4', () => {
    const chain = aChain(aGenesis({ validators: 4, protocolVersion: 3, noticeBlocks: 2 }))
    assert.equal(isCounting(chain, 0, 1000), true)
  })

  it('stops the roll if it has tickets but no ballots, and is shown to a registrar who goes on @long', async () => {
    const chain = aNewestChain()
    const sizes = [1n, 5n].map((weight) => ({ weight, groups: 1 }))
    const { election, exchanges } = draftExchanges(chain, sizes)
    const [ones, , , reserve] = exchanges as [ElectionDraft, ElectionDraft, ElectionDraft, ElectionDraft]
    const voters = exchangingVoters(ones, 3)
    openExchange(chain, ones, voters)
    holdExchange(chain, ones, voters)
    openExchange(chain, reserve, exchangingVoters(reserve, 2))
    holdExchange(chain, reserve, [])
    await withChainCommands(chain, async ({ run, path, key }) => {
      const write = ['roll', 'exchange', election.uuid, '--out', path('roll')]
      assert.match((await run(...write)).stderr, /has 2 tickets but no ballot.*--without-abandoned/s)
      await run(...write, '--without-abandoned')
      for (const [i, act] of ['publish', 'sign'].entries()) {
        const registrar = await key(`registrar ${i + 1}`)
        const sign = ['roll', act, election.uuid, path('roll/roll.json'), '--key', registrar]
        assert.match((await run(...sign)).stderr, /but no ballot/)
        const { stderr } = await run(...sign, '--without-abandoned')
        assert.match(stderr, /weight 1: 3 tickets, 3 ballots/)
        assert.match(stderr, /2 of 2 voters of weight 5 have no ballot/)
      }
    })
    assert.equal(recordOf(chain, election.uuid).roll?.voters, 3)
  })
})

describe('a ticket of an exchange with other registrars', () => {
  /**
   * A frozen election. The false exchange 0 has the tickets of voters 0 to 2 and no ballot of voter 0;
   * exchange 1 has voters 0 and 1.
   */
  function aChainWithFalseExchange(protocolVersion: number): TestChain {
    const chain = aChain(aGenesis({ validators: 4, protocolVersion, noticeBlocks: 2 }))
    tickets.holdExchange(chain, { voters: 3, without: [0], draft: FRIEND })
    const credentials = tickets.holdExchange(chain, { voters: 2, number: 1 })
    tickets.freezeElection(chain, credentials)
    return chain
  }

  it('is refused by the ledger of version 4 @long', () => {
    const chain = aChainWithFalseExchange(4)
    assertRefused(chain, tickets.aTicketStrike(chain, 'registrar 1', [2]), 'unknown-ticket', 'check')
  })

  it('is looked up again after the upgrade if it was named before @long', () => {
    const chain = aChainWithFalseExchange(3)
    extend(chain, [tickets.aTicketStrike(chain, 'registrar 1', [0, 2])])
    upgrade(chain, tickets.ELECTION)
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
