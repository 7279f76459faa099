/** Elections with an exchange: the commands against peers on real connections, whose chain is the test's. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { TEXTS as COUNTING_TEXTS } from '../../../apps/locales/compiled/counting.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import { createCredential, publicCredential } from '../../../core/election/voters/credentials.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { exchangeFault } from '../../../core/ledger/record/exchange.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { aCopy } from '../../support/client/certified-peers.ts'
import { type ChainCommands, withChainCommands } from '../../support/client/chain-commands.ts'
import { assertFails, assertShows, exits, failure } from '../../support/doors/outcomes.ts'
import {
  draftExchanges,
  type ExchangingVoter,
  exchangingVoters,
  holdExchange,
  openExchange,
} from '../../support/ledger/exchanges.ts'
import {
  aChain,
  aGenesis,
  aTrustee,
  seededRandom,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aPerson, type CommandRun, runCommand } from '../../support/processes/command-line.ts'

const TRUSTEES = [1, 2, 3].map((i) => aTrustee(`trustee ${i}`))
const aTown = (): TestChain => aChain(aGenesis({ trustees: TRUSTEES, registrars: 3 }))

const hours = (count: number): string => new Date(Date.now() + count * 3_600_000).toISOString()
const aFile = (exchange: unknown, more: object = {}): string =>
  JSON.stringify({
    name: 'Council',
    questions: [{ question: 'Who?', answers: ['Ada', 'Bo'], blank: true, min: 1, max: 1 }],
    opensAt: OPENS,
    closesAt: CLOSES,
    exchange,
    ...more,
  })
const [OPENS, CLOSES] = [hours(240), hours(264)]

type Drafting = (file: string, ...more: string[]) => Promise<CommandRun>

/** The command of an administrator, to be run several times. */
const drafter = async ({ run, write, key }: ChainCommands): Promise<Drafting> => {
  const administrator = await key('administrator 1')
  return (file, ...more) =>
    run('election', 'draft', write('draft.json', file), '--key', administrator, ...more)
}
const draft = async (commands: ChainCommands, ...args: Parameters<Drafting>): Promise<CommandRun> =>
  (await drafter(commands))(...args)

describe('psephos election draft with an exchange', () => {
  it('drafts the election and its exchanges, with the same administrator and trustees', async () => {
    const chain = aTown()
    await withChainCommands(chain, async (commands) => {
      const drafted = await draft(commands, aFile({ weights: { 1: 240, 5: 3 } }), '--json')
      assert.equal(drafted.exitCode, 0, drafted.stderr)
      assertShows(drafted.stderr, '(3)', '(5)')
      assertShows(drafted.stderr, '240 voters of weight 1')
      const { election, exchanges } = JSON.parse(drafted.stdout) as {
        election: string
        exchanges: { uuid: string; weight: number; isReserve: boolean }[]
      }
      const records = elections(chain.state)
      const found = records.find(({ draft }) => draft.uuid === election)!
      const own = records.filter((record) => exchangeFault(record, found) === undefined)
      assert.deepEqual(
        own.map(({ draft }) => draft.uuid),
        exchanges.map(({ uuid }) => uuid),
      )
      assert.deepEqual(
        own.map(({ draft }) => exchangeIn(draft.questions)).map((one) => [one?.weight, one?.isReserve]),
        [
          [1n, false],
          [5n, false],
          [1n, true],
          [5n, true],
        ],
      )
      assert.equal(records.length, 5)
    })
  })

  it('drafts one exchange and its reserve for 250,000 voters', async () => {
    const chain = aTown()
    await withChainCommands(chain, async (commands) => {
      const drafted = await draft(commands, aFile({ voters: 250_000 }))
      assertShows(drafted.stderr, '250000 voters')
      const stated = elections(chain.state).flatMap(({ draft }) => exchangeIn(draft.questions) ?? [])
      assert.deepEqual(
        stated.map(({ groups, isLarge }) => [groups, isLarge]),
        [
          [1, true],
          [1, true],
        ],
      )
    })
  })

  it('continues after an interruption without doubles', async () => {
    const chain = aTown()
    const file = aFile(true)
    let isCut = true
    const refuses = (transaction: Transaction): boolean =>
      isCut && transaction.kind === 'draft' && exchangeIn(transaction.draft.questions)?.isReserve !== false
    await withChainCommands(
      chain,
      async (commands) => {
        const drafting = await drafter(commands)
        const again = (): Promise<CommandRun> => drafting(file, '--json')
        const cut = await again()
        assert.equal(cut.exitCode, 1)
        assert.equal(elections(chain.state).length, 1)
        isCut = false
        const [whole, repeated] = [await again(), await again()]
        assert.equal(whole.exitCode, 0, whole.stderr)
        assert.deepEqual(JSON.parse(repeated.stdout), JSON.parse(whole.stdout))
        assert.equal(elections(chain.state).length, 3)
      },
      refuses,
    )
  })

  it('drafts exchanges for each electorate of a poll, and goes on after an interruption', async () => {
    const chain = aTown()
    const sizes = { weights: { 1: 12_000, 5: 30 } }
    const file = aFile(
      { voters: 240 },
      { electorates: ['Athens', { name: 'Piraeus', exchange: sizes }, 'Delphi'] },
    )
    let isCut = true
    const refuses = (transaction: Transaction): boolean =>
      isCut && transaction.kind === 'draft' && transaction.draft.name === 'Council: Delphi'
    await withChainCommands(
      chain,
      async (commands) => {
        const again = await drafter(commands)
        assert.equal((await again(file)).exitCode, 1)
        isCut = false
        const drafted = await again(file, '--json')
        assert.equal(drafted.exitCode, 0, drafted.stderr)
        assertShows(drafted.stderr, 'Athens: 240 voters')
        assertShows(drafted.stderr, 'Piraeus: 12000 voters of weight 1')
        const { poll, electorates } = JSON.parse(drafted.stdout) as {
          poll: string
          electorates: { name: string; election: string; exchanges: { uuid: string }[] }[]
        }
        assert.deepEqual(
          electorates.map(({ name, exchanges }) => [name, exchanges.length]),
          [
            ['Athens', 2],
            ['Piraeus', 4],
            ['Delphi', 2],
          ],
        )
        const records = new Map(elections(chain.state).map((record) => [record.draft.uuid, record]))
        assert.equal(records.size, 11)
        for (const { election, exchanges } of electorates)
          for (const { uuid } of exchanges)
            assert.equal(exchangeFault(records.get(uuid)!, records.get(election)!), undefined)
        assert.equal(new Set([...records.values()].map((one) => one.draft.opensAt)).size, 3)
        const shown = await commands.run('election', 'show', poll)
        assert.equal(shown.exitCode, 0, shown.stderr)
        const piraeus = await commands.run('election', 'show', electorates[1]!.election, '--json')
        const list = commands.write('voters.csv', 'name,weight\nAda,1\nBen,5\n')
        const letters = ['--voters', list, '--out', commands.path('letters'), '--yes']
        const made = await runCommand([
          'credentials',
          'tickets',
          commands.write('show.json', piraeus.stdout),
          ...letters,
        ])
        assert.equal(made.exitCode, 0, made.stderr)
        assertShows(made.stdout, '2 letters')
      },
      refuses,
    )
  })

  it('adds no exchange to an election that was drafted without one', async () => {
    const chain = aTown()
    await withChainCommands(chain, async (commands) => {
      const groups = { electorates: ['Athens', 'Piraeus'] }
      const again = await drafter(commands)
      assert.equal((await again(aFile(false, groups))).exitCode, 0)
      const refused = await again(aFile(true, groups))
      assertFails(refused, 'election-exists')
      assert.equal(elections(chain.state).length, 2)
    })
  })

  it('only shows the plan in a dry run, and takes the sizes from the list of voters', async () => {
    const chain = aTown()
    await withChainCommands(chain, async (commands) => {
      const list = commands.write('voters.csv', 'name,weight\nAda,1\nBen,1\nCy,4\n')
      const shown = await draft(commands, aFile(true), '--voters', list, '--dry-run')
      assert.equal(shown.exitCode, 0, shown.stderr)
      assertShows(shown.stderr, '2 voters of weight 1', '1 voter of weight 4')
      assert.equal(elections(chain.state).length, 0)
    })
  })

  for (const [what, file, error] of [
    ['without time', aFile({ closesAt: hours(241) }), failure('draft-invalid', 'draft.json')],
    [
      'for a poll that names other times for an electorate',
      aFile(true, { electorates: ['A', { name: 'B', exchange: { opensAt: '+1d' } }] }),
      failure('draft-invalid', '"exchange"', '"B"'),
    ],
  ] as const)
    it(`drafts nothing ${what}`, async () => {
      const chain = aTown()
      await withChainCommands(chain, async (commands) => {
        const refused = await draft(commands, file)
        assert.equal(refused.exitCode, 1)
        assertShows(refused.stderr, error)
        assert.equal(elections(chain.state).length, 0)
      })
    })
})

interface Exchanging {
  readonly chain: TestChain
  readonly uuid: string
  readonly ones: ElectionDraft
  readonly reserve: ElectionDraft
  /** The voters of weight 1 and 5. */
  readonly some: readonly ExchangingVoter[]
  readonly others: readonly ExchangingVoter[]
  /** What comes out. */
  readonly right: readonly RollEntry[]
}

const entriesOf = (voters: readonly ExchangingVoter[], weight: bigint): readonly RollEntry[] =>
  voters.map(({ credential }) => ({ credential: publicCredential(credential), weight }))

/** Returns what `make` has made once, with a copy of its chain for each test. */
function copied(make: () => Exchanging): () => Exchanging {
  let made: Exchanging | undefined
  return () => {
    made ??= make()
    return { ...made, chain: aCopy(made.chain) }
  }
}

/** Opens the exchange for weight 1. That for weight 5 has no roll then, so its reserve will be held. */
const anOpenExchange = copied(() => {
  const chain = aTown()
  const sizes = [1n, 5n].map((weight) => ({ weight, groups: 1 }))
  const { election, exchanges } = draftExchanges(chain, sizes)
  const [ones, fives, , reserve] = exchanges as [ElectionDraft, ElectionDraft, ElectionDraft, ElectionDraft]
  const [some, others] = [exchangingVoters(ones, 4), exchangingVoters(fives, 3)]
  openExchange(chain, ones, some)
  const right = [...entriesOf(some.slice(1), 1n), ...entriesOf(others, 5n)]
  return { chain, uuid: election.uuid, ones, reserve, some, others, right }
})

/** Holds both exchanges. One voter does not take part. */
const heldExchanges = copied(() => {
  const town = anOpenExchange()
  const { chain, ones, some, reserve, others } = town
  holdExchange(chain, ones, some.slice(1))
  openExchange(chain, reserve, others)
  holdExchange(chain, reserve, others)
  return town
})

describe('psephos roll exchange', () => {
  it('says for which exchange it waits', async () => {
    const { chain, uuid, ones } = anOpenExchange()
    await withChainCommands(chain, async ({ run, path }) => {
      const early = await run('roll', 'exchange', uuid, '--out', path('roll'))
      assert.equal(early.exitCode, 1)
      assertShows(early.stderr, failure('not-tallied', ones.uuid))
    })
  })

  it('writes the roll out of all exchanges, and of the reserve of one that was abandoned', async () => {
    const { chain, uuid, right } = heldExchanges()
    await withChainCommands(chain, async ({ run, path, write }) => {
      const rows = [...'ABCDEFGH'].map((name, i) => `${name},${i < 5 ? 1 : 5}\n`)
      const list = write('voters.csv', `name,votes\n${rows.join('')}`)
      const args = ['roll', 'exchange', uuid, '--out', path('roll'), '--voters', list]
      const written = await run(...args)
      assert.equal(written.exitCode, 0, written.stderr)
      assert.match(written.stdout, /8 eligible >= 7 tickets >= 6 ballots >= 6 credentials/)
      assert.equal(readFileSync(path('roll/roll.json'), 'utf8'), publicCredentialsJson(right, true))
      const short = write('short.csv', 'name,votes\nA,1\nB,1\n')
      const more = await run('roll', 'exchange', uuid, '--out', path('more'), '--voters', short)
      assertFails(more, 'roll-differs', 7, 2)
    })
  })

  it('signs the roll that follows from the exchanges, and another one only if asked to', async () => {
    const { chain, uuid, right, ones } = heldExchanges()
    await withChainCommands(chain, async ({ run, path, write, key }) => {
      const added = [...right, ...entriesOf(exchangingVoters(ones, 1), 1n)]
      const other = write('other.json', publicCredentialsJson(added, true))
      const names = [await key('registrar 1'), await key('registrar 2')] as const
      const wrong = failure('roll-differs')
      assertShows((await run('roll', 'check', other, '--election', uuid)).stderr, wrong)
      assertShows((await run('roll', 'publish', uuid, other, '--key', names[0])).stderr, wrong)
      const forced = await run('roll', 'publish', uuid, other, '--key', names[0], '--despite-exchange')
      assert.equal(forced.exitCode, 0, forced.stderr)
      assertShows((await run('roll', 'sign', uuid, other, '--key', names[1])).stderr, wrong)
      await run('roll', 'exchange', uuid, '--out', path('roll'))
      const file = path('roll/roll.json')
      for (const [i, act] of ['publish', 'sign'].entries()) {
        const done = await run('roll', act, uuid, file, '--key', names[i]!, '--json')
        assert.equal(done.exitCode, 0, done.stderr)
        assert.equal((JSON.parse(done.stdout) as { accepted: boolean }).accepted, i === 1)
      }
      await exits(run('roll', 'check', file, '--election', uuid), 0)
    })
  })
})

describe('an exchange', () => {
  it('is shown as what it is, and not as a vote', async () => {
    const { chain, uuid, ones } = heldExchanges()
    await withChainCommands(chain, async ({ run, path }) => {
      const shown = (await run('election', 'show', ones.uuid)).stdout
      assertShows(shown, uuid, 'weight 1')
      assertShows(shown, '3 of 4')
      const list = await run('election', 'list', '--json')
      const { elections: listed } = JSON.parse(list.stdout) as { elections: { exchangeFor?: string }[] }
      assert.deepEqual(
        listed.map(({ exchangeFor }) => exchangeFor),
        [uuid, uuid, uuid, uuid, undefined],
      )
      const whole = (await run('election', 'show', uuid)).stdout
      assertShows(whole, `${ones.uuid} 1 1 of 1`, 'tallied 4 3')
      assert.match(whole, /in reserve\) +1 .* not needed +0 +0\n.*in reserve\) +5 .* tallied +3 +3\n/)
      await exits(run('records', ones.uuid), 0)
      assert.equal((await run('records', ones.uuid, '--html', path('report.html'))).exitCode, 0)
      await run('export', ones.uuid, '--out', path('x.bel'))
      assertFails(await runCommand(['count', path('x.bel')]), 'rankings-invalid', 'x.bel')
      for (const text of [
        (await run('election', 'result', ones.uuid)).stdout,
        (await runCommand(['audit', path('x.bel')])).stdout,
        readFileSync(path('report.html'), 'utf8').replace(/<style>.*<\/style>/s, ''),
      ]) {
        assertShows(text, COUNTING_TEXTS.exchanged({ count: '3' }))
        assert.doesNotMatch(text, /How many ballots gave|blank/)
      }
    })
  })

  it('takes no vote', async () => {
    const { chain, ones, uuid } = anOpenExchange()
    await withChainCommands(chain, async ({ run, runAt, write }) => {
      const code = write('code.txt', createCredential(seededRandom('code')))
      const vote = await run('vote', ones.uuid, '--credential', code, '--answers', answersFile('[[1]]'))
      assert.equal(vote.exitCode, 1)
      const refused = [ones.uuid, uuid]
      assertShows(vote.stderr, refused)
      const person = aPerson()
      const asked = await runAt(person, 'vote', ones.uuid, '--credential', code)
      assertShows(asked.stderr, refused)
      assert.deepEqual(person.questions, [])
    })
  })
})
