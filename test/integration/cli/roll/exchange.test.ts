/** Which exchanges give an election its roll, and what the registrars are told before they sign it. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { say } from '../../../../apps/office/base/diagnostics/message.ts'
import { writeRoll } from '../../../../apps/office/register/codes/credentials.ts'
import { asResult } from '../../../../client/error.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import {
  type ExchangeTerms,
  exchangeIn,
  exchangeQuestion,
  exchangeUuid,
} from '../../../../core/election/exchange/exchange.ts'
import { compareCredentials } from '../../../../core/election/voters/credential-order.ts'
import { publicCredential } from '../../../../core/election/voters/credentials.ts'
import { parsePublicCredentials, publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import { NEWEST_VERSION } from '../../../../core/ledger/protocol-version.ts'
import { countingExchanges } from '../../../../core/ledger/record/exchange.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { aHub, aPeer, viewOf } from '../../../support/client/certified-peers.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { createClient } from '../../../support/client/client.ts'
import { atADesk } from '../../../support/desk/desk.ts'
import { ANY, assertFails, assertShows, withFields } from '../../../support/doors/outcomes.ts'
import { aChainWithExchanges, anExchangeDraft, ENROLLED } from '../../../support/ledger/exchange-builders.ts'
import {
  draftExchanges,
  exchangingVoters,
  groupedExchanges,
  holdExchange,
  openExchange,
} from '../../../support/ledger/exchanges.ts'
import { upgradeToVersion4 } from '../../../support/ledger/governance-builders.ts'
import {
  aChain,
  aChainOfVersion,
  aDraft,
  aGenesis,
  anAct,
  aPreparation,
  aRoll,
  closeElection,
  extend,
  GENESIS_TIME,
  keyOf,
  recordOf,
  secretOf,
  signed,
  type TestChain,
  takesRequests,
  thresholdTrustees,
} from '../../../support/ledger/ledger-builders.ts'
import { splitTicketStrikes } from '../../../support/ledger/plain-transactions.ts'
import { aTicketChain, ELECTION, openElection, openTickets } from '../../../support/ledger/ticket-builders.ts'
import { aClientOf } from '../../../support/liars/scene.ts'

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

describe('the exchanges that count: a further exchange', () => {
  it('adds no votes if it has other registrars than its election', async () => {
    assertShows(await rollAfter(1000n, FRIEND), withFields({ totalWeight: 3 }))
  })

  it('does not count if it was drafted after its election, so that it cannot hold up the roll', async () => {
    const chain = aChain()
    const uuid = withFurther(chain, 2n, {})
    await withChainCommands(chain, async ({ run, path }) => {
      const made = await run('roll', 'exchange', uuid, '--out', path('roll'), '--json')
      assertShows(made.stdout, withFields({ totalWeight: 3 }))
    })
  })

  it('is found out if the list of voters has too few people of its weight', async () => {
    const chain = aChain()
    const { election, exchanges } = draftExchanges(chain, [{ weight: 1000n, groups: 1 }])
    const voters = exchangingVoters(exchanges[0]!, 2)
    openExchange(chain, exchanges[0]!, voters)
    holdExchange(chain, exchanges[0]!, voters)
    await withChainCommands(chain, async ({ run, path, write }) => {
      const list = write('voters.csv', 'name,weight\nAda,1000\nBo,1\n')
      const made = await run('roll', 'exchange', election.uuid, '--out', path('roll'), '--voters', list)
      assertShows(made.stderr, '2 tickets of weight 1000')
      assertShows(made.stderr, 'weight 1')
    })
  })

  it('counts only once for each weight and group, with the groups and times of the first one, and as one reserve', async () => {
    const plans: readonly (readonly [counts: boolean, Partial<ExchangeTerms>, Partial<ElectionDraft>?])[] = [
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
    const chain = aChain()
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
    const chain = aChain()
    for (const draft of [ENROLLED, anExchangeDraft(0)])
      extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    const { hub, transport } = await aHub()
    const peer = await aPeer(hub, 'peer', () => viewOf(chain))
    const prepared = await asResult(
      createClient({ trust: chain, peers: [peer.address] }, { transport }).prepareLogIn(ENROLLED.uuid),
    )
    await Promise.all([transport.stop(), peer.transport.stop()])
    assert.ok(prepared.ok, prepared.ok ? '' : prepared.error.detail)
  })

  it('gets no roll from a registrar, nor does an exchange get the tickets of another group', async () => {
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
      assertFails(
        await publish(drafts[1]!),
        'roll-differs',
        say.exchanges.notCounting({ exchange: ANY, election: ANY, reason: ANY }),
      )
      assertFails(await publish(drafts[0]!), 'roll-differs')
    })
  })
})

describe('the times and ballots of an exchange: an exchange that keeps the voters of one weight out', () => {
  /**
   * Whether a reserve counts that opens so long after the closing of its first exchange, which takes 10 s.
   */
  function isCounting(chain: TestChain, afterMs: number, openMs: number): boolean {
    const first = anExchangeDraft(0)
    const opensAt = first.closesAt + afterMs
    const reserve = anExchangeDraft(1, { isReserve: true }, { opensAt, closesAt: opensAt + openMs })
    for (const draft of [first, reserve, ENROLLED])
      extend(chain, [aPreparation(chain.networkId, draft, aRoll(1)).draft])
    if (recordOf(chain, ENROLLED.uuid).safeguards === undefined) {
      upgradeToVersion4(chain)
      extend(chain, [])
    }
    const numbered = [first, reserve].map(({ uuid }) => ({ record: recordOf(chain, uuid) }))
    return countingExchanges(recordOf(chain, ENROLLED.uuid), numbered).length === 2
  }

  it('does not count as a reserve if it opens too early, or for less than half as long as the first one', () => {
    assert.equal(isCounting(aChain(), 0, 4999), false)
    assert.equal(isCounting(aChain(), -1, 10_000), false)
    assert.equal(isCounting(aChain(), 0, 5000), true)
  })

  it('still counts as a reserve if it was drafted before the upgrade to version 4', () => {
    const chain = aChainOfVersion(3)
    assert.equal(isCounting(chain, 0, 1000), true)
  })

  it('stops the roll if it has tickets but no ballots, and is shown to a registrar who goes on', async () => {
    const chain = aChain()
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
      assertFails(
        await run(...write),
        'exchange-abandoned',
        say.noBallot({ exchange: ANY, weight: '5', tickets: 2 }),
        '--without-abandoned',
      )
      await run(...write, '--without-abandoned')
      for (const [i, act] of ['publish', 'sign'].entries()) {
        const registrar = await key(`registrar ${i + 1}`)
        const sign = ['roll', act, election.uuid, path('roll/roll.json'), '--key', registrar]
        assertFails(
          await run(...sign),
          'exchange-abandoned',
          say.noBallot({ exchange: ANY, weight: '5', tickets: 2 }),
        )
        const { stderr } = await run(...sign, '--without-abandoned')
        assertShows(stderr, 'weight 1: 3 tickets, 3 ballots')
        assertShows(stderr, '2 of 2 voters of weight 5')
      }
    })
    assert.equal(recordOf(chain, election.uuid).roll?.voters, 3)
  })
})

describe('an exchange that was open for seconds', () => {
  it('makes registrars confirm that they sign without the voters who missed it', async () => {
    const chain = aChain()
    const { election, exchanges } = draftExchanges(chain)
    const voters = exchangingVoters(exchanges[0]!, 3)
    openExchange(chain, exchanges[0]!, voters)
    holdExchange(chain, exchanges[0]!, voters.slice(1))
    await withChainCommands(chain, async ({ run, runAt, path, key }) => {
      await run('roll', 'exchange', election.uuid, '--out', path('roll'))
      const words = [
        'roll',
        'publish',
        election.uuid,
        path('roll/roll.json'),
        '--key',
        await key('registrar 1'),
      ]
      // The first questions are about the short election and the trustees.
      const answers = ['yes', 'yes', 'no']
      const { stderr } = await runAt({ ask: async () => answers.shift()! }, ...words)
      assertFails(stderr, 'not-confirmed', '10 s')
      assert.deepEqual(recordOf(chain, election.uuid).rolls, [])
      await run(...words)
      assert.equal(recordOf(chain, election.uuid).rolls[0]?.signers.length, 1)
    })
  })

  for (const missing of [1, 0])
    it(`is ${missing > 0 ? 'shown' : 'not shown'} with its times at the desk if it lacks ${missing} of 3 ballots`, () =>
      atADesk(
        async ({ browser, chain }) => {
          const { election, exchanges } = draftExchanges(chain)
          const voters = exchangingVoters(exchanges[0]!, 3)
          openExchange(chain, exchanges[0]!, voters)
          holdExchange(chain, exchanges[0]!, voters.slice(missing))
          const { text } = await browser.open(`exchanged?election=${election.uuid}`)
          assertShows(text, ': 3')
          assert.equal(/less than a day: from .*\d:\d\d.* to .*\d:\d\d/.test(text), missing > 0)
        },
        { registrars: 3 },
      ))
})

const at = (seconds: number): number => GENESIS_TIME + 1000 * seconds

describe('groups of voters that the administrator leaves out', () => {
  it('are all named by each command, whether their exchange was abandoned or does not count', async () => {
    const chain = aChain()
    const election = aDraft({ ...thresholdTrustees(3, 2), opensAt: at(1000), closesAt: at(2000) })
    const sizes = [1n, 99n, 5n, 7n, 9n].map((weight) => ({ weight, groups: weight === 9n ? 2 : 1 }))
    // Other times keep the exchange of weight 7, and the second one of weight 9, from counting.
    const all = groupedExchanges(election, { sizes, first: { opensAt: at(100), closesAt: at(110) } }).map(
      (one, i) => (i === 3 || i === 5 ? { ...one, closesAt: one.closesAt + 1 } : one),
    )
    for (const one of [...all, election]) {
      const { draft, keys } = aPreparation(chain.networkId, one, aRoll(1))
      extend(chain, [draft])
      extend(chain, keys)
    }
    const voters = exchangingVoters(all[0]!, 3)
    openExchange(chain, all[0]!, voters)
    holdExchange(chain, all[0]!, voters)
    await withChainCommands(chain, async ({ run, path, key, write }) => {
      const list = ['--voters', write('voters.csv', 'name,weight\nA,1\nB,1\nC,1\nD,5\nE,5\nF,7\n')]
      const assertTold = async (...words: readonly string[]): Promise<void> => {
        const { stderr } = await run('roll', ...words, ...list)
        assertShows(stderr, all[1]!.uuid, all[2]!.uuid)
        assertShows(stderr, 'weight 5, group 1 of 1')
        assertShows(stderr, 'weight 7')
        assertShows(stderr, 'weight 9')
      }
      const [file, flag] = [path('roll/roll.json'), '--without-abandoned']
      await assertTold('exchange', election.uuid, '--out', path('roll'))
      await assertTold('exchange', election.uuid, '--out', path('roll'), flag)
      await assertTold('check', file, '--election', election.uuid, flag)
      for (const [i, act] of ['publish', 'sign'].entries()) {
        const words = [act, election.uuid, file, '--key', await key(`registrar ${i + 1}`), flag]
        await assertTold(...words)
        // With the list, the command has refused the shorter roll.
        assertShows((await run('roll', ...words)).stderr, 'weight 99, group 1', 'weight 5, group 1')
      }
    })
    assert.equal(recordOf(chain, election.uuid).roll?.voters, 3)
  })
})

describe('a ticket on the roll of another group', () => {
  it('is refused also with --despite-exchange', async () => {
    const chain = aTicketChain()
    const { exchanges } = draftExchanges(chain, [{ weight: 1n, groups: 2 }])
    const entries = exchangingVoters(exchanges[0]!, 2)
      .map(({ ticket }) => publicCredential(ticket))
      .sort(compareCredentials)
      .map((credential) => ({ credential, weight: 1n }))
    await withChainCommands(chain, async ({ run, write, key }) => {
      const roll = write('roll.json', publicCredentialsJson(entries, false))
      const options = [roll, '--key', await key('registrar 1'), '--despite-exchange']
      const refused = await run('roll', 'publish', exchanges[1]!.uuid, ...options)
      assertFails(refused, 'roll-differs')
      assert.notEqual(refused.exitCode, 0)
      assert.equal((await run('roll', 'publish', exchanges[0]!.uuid, ...options)).exitCode, 0)
    })
  })
})

/** Two light voters exchange their tickets. Then a cheat and an honest heavy voter do so in a reserve. */
function aCopiedCredential(version: number) {
  const chain = aTicketChain(version)
  const sizes = [1n, 30n].map((weight) => ({ weight, groups: 1 }))
  const { election, exchanges } = draftExchanges(chain, sizes)
  const exchangeFor = (weight: bigint, isReserve: boolean) =>
    exchanges.find(({ questions }) => {
      const stated = exchangeIn(questions)!
      return stated.weight === weight && stated.isReserve === isReserve
    })!
  const [first, reserve] = [exchangeFor(1n, false), exchangeFor(30n, true)]
  const light = exchangingVoters(first, 2)
  const cheat = { ticket: secretOf(1), credential: light[0]!.credential }
  const heavy = { ticket: secretOf(2), credential: secretOf(3) }
  openExchange(chain, first, light)
  holdExchange(chain, first, light)
  openExchange(chain, reserve, [cheat, heavy])
  holdExchange(chain, reserve, [cheat, heavy])
  return { chain, election, light, cheat, heavy }
}

/** Both voters of the reserve vote on paper. Returns the weights of those who are struck off. */
async function struckWeights(version: number): Promise<readonly bigint[]> {
  const { chain, election, light, cheat, heavy } = aCopiedCredential(version)
  const roll = [...light, heavy]
    .map((one) => ({ credential: publicCredential(one.credential), weight: one === heavy ? 30n : 1n }))
    .sort((a, b) => compareCredentials(a.credential, b.credential))
  const { chunks, signatures } = aPreparation(chain.networkId, election, roll, true)
  extend(chain, [...chunks, ...signatures])
  openElection(chain)
  const tickets = [cheat, heavy].map(({ ticket }) => publicCredential(ticket))
  for (const name of ['registrar 1', 'registrar 2']) {
    const list = splitTicketStrikes(ELECTION, keyOf(name), tickets)[0]!
    const act = { kind: 'ticketStrike', voters: list.tickets, step: 0 } as const
    extend(chain, [
      takesRequests(chain, ELECTION)
        ? anAct(chain, ELECTION, name, act)
        : signed(chain.networkId, list, name),
    ])
  }
  closeElection(chain, ELECTION)
  openTickets(chain)
  const view = viewOf(chain)
  const earlier = { uuid: ELECTION, ballotsRoot: new Uint8Array(32), ballots: 0, height: 1 }
  const peer = { view, lies: {} }
  const { client } = await aClientOf({ chain, view, earlier }, [peer, peer])
  const struck = await client.struckOff(ELECTION)
  assert.equal(struck.size, recordOf(chain, ELECTION).paper?.struck)
  const weights = roll.filter(({ credential }) => struck.has(toHex(credential))).map(({ weight }) => weight)
  return weights.sort()
}

// A voter of a reserve hands in a credential that the first exchange of another weight has made public.
describe('a credential that is handed in again in a reserve', () => {
  it("keeps its owner's weight, so that the result does not show the owner's vote", () => {
    const { chain } = aCopiedCredential(NEWEST_VERSION)
    return withChainCommands(chain, async ({ run, path }) => {
      await run('roll', 'exchange', ELECTION, '--out', path('roll'))
      const { entries } = unwrap(parsePublicCredentials(readFileSync(path('roll/roll.json'), 'utf8').trim()))
      assert.deepEqual(entries.map(({ weight }) => weight).sort(), [1n, 1n, 30n])
    })
  })

  it('is not struck off when the voter who copied it votes on paper', async () => {
    assert.deepEqual(await struckWeights(NEWEST_VERSION), [30n])
  })

  it('gets on no roll if it comes from another group of the same weight', () => {
    const chain = aTicketChain()
    const { exchanges } = draftExchanges(chain, [{ weight: 1n, groups: 2 }])
    const [first, reserve] = [exchanges[0]!, exchanges[3]!]
    const honest = exchangingVoters(first, 2)
    const cheats = exchangingVoters(reserve, 2).map((one, i) => ({
      ...one,
      credential: honest[i]!.credential,
    }))
    openExchange(chain, first, honest)
    holdExchange(chain, first, honest)
    openExchange(chain, reserve, cheats)
    holdExchange(chain, reserve, cheats)
    return withChainCommands(chain, async ({ run, path, key }) => {
      await run('roll', 'exchange', ELECTION, '--out', path('roll'))
      const { stderr } = await run(
        'roll',
        'publish',
        ELECTION,
        path('roll/roll.json'),
        '--yes',
        '--key',
        await key('registrar 1'),
      )
      assertFails(stderr, 'roll-differs', say.exchanges.reserveOfGroup({ exchange: ANY, groups: 2 }))
    })
  })

  it('is still struck off under protocol version 3', async () => {
    assert.deepEqual(await struckWeights(3), [1n, 30n])
  })
})
