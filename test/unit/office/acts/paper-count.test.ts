/** What commands, reports and the desk say about votes on paper and their totals. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { noticeText } from '../../../../apps/desk/pages/results/tables.ts'
import { TEXTS } from '../../../../apps/locales/compiled/desk.ts'
import { TEXTS as OFFICE_TEXTS } from '../../../../apps/locales/compiled/office.ts'
import { labelParts, listTotalsRows } from '../../../../apps/office/counting/paper/paper-figures.ts'
import { stateOf } from '../../../../apps/office/documents/report/result-state.ts'
import { ballotName } from '../../../../client/queries/ballot-name.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { auditArchive } from '../../../../core/election/audit/audit.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import { transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { PaperTotals } from '../../../../core/ledger/types.ts'
import { withChainCommands } from '../../../support/client/chain-commands.ts'
import { atADesk } from '../../../support/desk/desk.ts'
import {
  aBallot,
  aChain,
  aDecryption,
  aDraft,
  aGenesis,
  anOpenElection,
  aPaperCount,
  aStrike,
  aTrustee,
  beleniosOf,
  cast,
  closeElection,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, aShuffle } from '../../../support/ledger/mixing-builders.ts'
import {
  anExchangedElection,
  credentialNumber,
  ELECTION,
  nameTickets,
  openElection,
  openTickets,
} from '../../../support/ledger/ticket-builders.ts'

describe('an open election in which a voter who has cast a ballot is struck off', () => {
  it('passes `verify`, which does not count that ballot', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { voters: 4, draft: { questions: ALL_TYPES.slice(2) } })
    extend(
      chain,
      [0, 1].map((voter) => cast(anAnyBallot(chain, uuid, voter, [[1, 2, 3]]))),
    )
    extend(
      chain,
      ['registrar 1', 'registrar 2'].map((name) => aStrike(chain, uuid, name, [1])),
    )
    await withChainCommands(chain, async ({ run }) => {
      const { exitCode, stdout } = await run('verify', uuid)
      assert.equal(exitCode, 0)
      assert.match(stdout, /2 ballots, 1 counted.*struck-off voters do not count/s)
    })
  })
})

describe('a closed election whose board waits for the trustees to open a ticket', () => {
  it('makes `export` wait, and no command takes the empty board for the ballots', async () => {
    const chain = anExchangedElection({ voters: 24 })
    openElection(chain)
    const ballot = cast(aBallot(beleniosOf(chain, ELECTION), credentialNumber(0), [[1, 0]]))
    extend(chain, [ballot, cast(aBallot(beleniosOf(chain, ELECTION), credentialNumber(1), [[1, 0]]))])
    await withChainCommands(chain, async ({ run, path }) => {
      nameTickets(chain, [0])
      closeElection(chain, ELECTION)
      const exporting = run('export', ELECTION, '--out', path('a.bel'))
      assert.doesNotMatch((await run('records', ELECTION)).stdout, /of which 2 count|was fixed/)
      const name = ballotName({ networkId: chain.networkId, uuid: ELECTION, ballotId: transactionId(ballot) })
      assert.match((await run('receipt', 'check', name)).stdout, /may still be struck off/)
      openTickets(chain)
      while (recordOf(chain, ELECTION).phase === 'sorting') extend(chain, [])
      assert.equal((await exporting).exitCode, 0)
      assert.equal(auditArchive(readFileSync(path('a.bel'))).ballots, 1)
    })
  })
})

const NAMES_WINNERS = /Winners?:|elected in|Enough votes for a seat|More ballots prefer/
const NAMES_NONE = /the count of the paper ballots is missing/

/** One of four voters ranks electronically, and two on paper. */
function aRankingWithPaper(): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChain()
  const uuid = anOpenElection(chain, { voters: 4, draft: { questions: ALL_TYPES.slice(2) } })
  const registrars = ['registrar 1', 'registrar 2']
  extend(chain, [cast(anAnyBallot(chain, uuid, 0, [[1, 2, 3]]))])
  extend(
    chain,
    registrars.map((name) => aStrike(chain, uuid, name, [1, 2])),
  )
  closeElection(chain, uuid)
  while (recordOf(chain, uuid).phase === 'sorting') extend(chain, [])
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['validator 1', 'validator 2'])
      for (const part of publish(chain, uuid, name)) extend(chain, [part])
  extend(
    chain,
    registrars.map((name) => aPaperCount(chain, uuid, name, { ballots: 2, counts: [[]] })),
  )
  return { chain, uuid }
}

describe('a ranking with paper ballots', () => {
  let made: ReturnType<typeof aRankingWithPaper>
  before(() => {
    made = aRankingWithPaper()
  })

  it('has no winners in commands and reports, and a turnout with the voters on paper', async () => {
    const { chain, uuid } = made
    await withChainCommands(chain, async ({ run, path }) => {
      const result = (await run('election', 'result', uuid, '--save', path('result.csv'))).stdout
      await run('records', uuid, '--html', path('report.html'))
      const files = ['result.csv', 'report.html'].map((name) => readFileSync(path(name), 'utf8'))
      const verified = (await run('verify', uuid)).stdout
      assert.match(verified, /only the electronic votes/)
      for (const text of [result, verified, (await run('election', 'show', uuid)).stdout, ...files]) {
        assert.doesNotMatch(text, NAMES_WINNERS)
        assert.match(text, NAMES_NONE)
      }
      assert.match(files[1]!, /this result lacks the rankings and grades on paper/)
      assert.match(result, /Turnout: 3 of 4 .*\nOf these, 2 voted on paper/)
    })
  })

  it('gives programs no winners, and says that the paper ballots are missing', async () => {
    await withChainCommands(made.chain, async ({ run }) => {
      const { counts } = JSON.parse((await run('election', 'result', made.uuid, '--json')).stdout)
      assert.deepEqual([counts[0].winners, counts[0].lacksPaperBallots], [[], true])
      const { results } = JSON.parse((await run('verify', made.uuid, '--json')).stdout)
      assert.equal(results[0].lacksPaperBallots, true)
    })
  })

  it('has a notice that names no winners, and promises no secrecy to its one electronic voter', async () => {
    const notice = await noticeText(TEXTS, recordFigures(recordOf(made.chain, made.uuid)), 'today')
    assert.doesNotMatch(notice, NAMES_WINNERS)
    assert.match(notice, NAMES_NONE)
    assert.doesNotMatch(notice, /Nobody can see/)
  })
})

const YES: PaperTotals = { ballots: 1, counts: [[1n, 0n]] }
const NO: PaperTotals = { ballots: 1, counts: [[0n, 1n]] }
const { uuid: election } = aDraft()

const VERSION_4 = { protocolVersion: 4 }

describe('a registrar who states paper totals by a request', () => {
  const { now } = Date
  afterEach(() => {
    Date.now = now
  })

  it('joins, challenges and returns to the agreed totals, and signs again once its request has expired', () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { voters: 4 })
    closeElection(chain, uuid)
    for (const name of ['validator 1', 'validator 2']) extend(chain, [aDecryption(chain, uuid, name)])
    Date.now = () => chain.state.head.time
    return withChainCommands(chain, async ({ run, write, key }) => {
      const keys = [await key('registrar 1'), await key('registrar 2'), await key('registrar 3')]
      const state = async (registrar: number, yes: number): Promise<readonly [string, number, string]> => {
        const count = write('count.json', `{"ballots": 3, "result": [[${yes}, ${3 - yes}]]}`)
        const before = chain.blocks.length
        const said = await run(
          'election',
          'paper',
          uuid,
          count,
          '--key',
          keys[registrar - 1]!,
          '--yes',
          '--json',
        )
        assert.equal(said.exitCode, 0, said.stdout)
        const { fate, paper } = JSON.parse(said.stdout)
        return [
          fate,
          chain.blocks.length - before,
          paper.stated.map((one: { fate: string }) => one.fate).join(),
        ]
      }
      assert.deepEqual(await state(1, 2), ['waiting', 1, 'waiting'])
      assert.deepEqual(await state(1, 2), ['waiting', 0, 'waiting'])
      extend(chain, [], chain.state.head.time + 5 * 86_400_000)
      assert.deepEqual(await state(1, 2), ['waiting', 1, 'waiting'])
      assert.deepEqual(await state(2, 2), ['agreed', 1, 'agreed,agreed'])
      assert.deepEqual(await state(3, 2), ['agreed', 0, 'agreed,agreed'])
      assert.deepEqual(await state(1, 1), ['challenging', 1, 'challenging,agreed'])
      assert.deepEqual(await state(1, 2), ['agreed', 1, 'agreed,agreed'])
    })
  })
})

describe('paper totals that only one registrar has stated', () => {
  it('do not make desks ask for a new recount, unlike agreed ones', () => {
    // Before version 4, the agreement follows from the statements alone.
    const chain = aChain(aGenesis({ protocolVersion: 3 }))
    anOpenElection(chain, { voters: 4 })
    closeElection(chain, election)
    const closed = recordOf(chain, election)
    const stateWith = (...all: readonly PaperTotals[]): string => {
      const totals = all.map((one, registrar) => ({ registrar, number: 1, totals: one }))
      return stateOf({ ...closed, paper: { totals } } as unknown as typeof closed)
    }
    assert.equal(stateWith(YES), stateWith())
    assert.equal(stateWith(NO, NO, YES), stateWith(NO, NO))
    assert.equal(new Set([stateWith(), stateWith(YES, YES), stateWith(NO, NO)]).size, 3)
  })

  for (const [struck, notice] of [
    [[], /too few other registrars have signed the same totals.*href="totals/],
    [[1], /The votes on paper are not in this result yet.*href="totals/],
  ] as const)
    it(`are ${struck.length > 0 ? '' : 'not '}called missing votes with ${struck.length} struck off`, () =>
      atADesk(async ({ browser, chain }) => {
        const names = ['registrar 1', 'registrar 2']
        const registrars = names.map((name) => keyOf(name))
        const questions = [{ question: 'Build it?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }]
        const mandatoryTrustees = [aTrustee('trustee 1')]
        // By the desk's clock, the request for the totals must not have expired.
        const times = { opensAt: Date.now() - 60_000, closesAt: Date.now() - 50_000 }
        anOpenElection(chain, { draft: { registrars, mandatoryTrustees, questions, ...times }, voters: 4 })
        for (const voter of struck)
          for (const name of names) extend(chain, [aStrike(chain, election, name, [voter])])
        closeElection(chain, election)
        while (recordOf(chain, election).phase === 'sorting') extend(chain, [])
        extend(chain, [aDecryption(chain, election, 'trustee 1')])
        extend(chain, [aPaperCount(chain, election, 'registrar 2', YES)])
        assert.match((await browser.open(`result?election=${election}`)).text, notice)
      }))
})

const registrars = [keyOf('registrar 1'), keyOf('registrar 2')]

describe('the limit on paper totals: a registrar that states paper totals without end', () => {
  it('is stopped after 64 statements, which every report must read, in protocol version 4', () => {
    const chain = aChain(aGenesis(VERSION_4))
    const questions = [{ question: 'Build it?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }]
    anOpenElection(chain, { draft: { registrars, questions }, voters: 4 })
    closeElection(chain, election)
    const isTaken = (number: number): boolean => {
      const totals = { ballots: 0, counts: [[0n, 0n]] }
      const statement = aPaperCount(chain, election, 'registrar 1', totals, number)
      return checkTransaction(chain.state, statement, chain.state.head.time + 1).ok
    }
    assert.deepEqual([64, 65].map(isTaken), [true, false])
  })
})

describe('a report after the registrars have agreed on paper totals', () => {
  it('says that the result includes them', async () => {
    const chain = aChain()
    const uuid = anOpenElection(chain, { voters: 4 })
    const registrars = ['registrar 1', 'registrar 2']
    extend(chain, [cast(aBallot(beleniosOf(chain, uuid), 0, [[1, 0]]))])
    for (const name of registrars) extend(chain, [aStrike(chain, uuid, name, [1, 2])])
    closeElection(chain, uuid)
    while (recordOf(chain, uuid).phase === 'sorting') extend(chain, [])
    for (const name of ['validator 1', 'validator 2']) extend(chain, [aDecryption(chain, uuid, name)])
    for (const name of registrars)
      extend(chain, [aPaperCount(chain, uuid, name, { ballots: 2, counts: [[1n, 1n]] })])
    await withChainCommands(chain, async ({ run, path }) => {
      await run('records', uuid, '--html', path('report.html'))
      const report = readFileSync(path('report.html'), 'utf8')
      assert.match(report, /The result includes the paper totals/)
      assert.doesNotMatch(report, /can still add/)
    })
  })
})

describe('the paper totals of lists', () => {
  it('label an independent and her list differently', () => {
    const questions = [{ type: 'Lists', question: 'Who?', answers: [['Ada', 'Ada']] }] as const
    const sheet = { questions, hasDetails: false, isWeighted: false }
    const rows = listTotalsRows(sheet).filter(({ kind }) => kind === 'votes')
    assert.deepEqual(
      rows.flatMap((row) => labelParts(sheet, row, OFFICE_TEXTS)),
      ['Ada', 'Ada (Ada)'],
    )
  })
})
