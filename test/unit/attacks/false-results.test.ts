/** What commands, reports and notices say of a ranking in which some people voted on paper. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { noticeText } from '../../../apps/desk/afterwards/tables.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { recordFigures } from '../../../client/index.ts'
import { ballotName } from '../../../client/voting/ballot-name.ts'
import { auditArchive } from '../../../core/election/index.ts'
import { transactionId } from '../../../core/ledger/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import {
  aBallot,
  aChain,
  aGenesis,
  anOpenElection,
  aPaperCount,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, aShuffle } from '../../support/ledger/mixing-builders.ts'
import {
  anExchangedElection,
  credentialNumber,
  ELECTION,
  nameTickets,
  openElection,
  openTickets,
} from '../../support/ledger/ticket-builders.ts'

const NAMES_WINNERS = /Winners?:|elected in|Enough votes for a seat|More ballots prefer/
const NAMES_NONE = /the count of the paper ballots is missing/

/** One of four voters ranks electronically, and two on paper. */
function aRankingWithPaper(): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChain(aGenesis({ protocolVersion: 2 }))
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

describe('an open election in which a voter who has cast a ballot is struck off', () => {
  it('passes `verify`, which does not count that ballot', async () => {
    const chain = aChain(aGenesis({ protocolVersion: 2 }))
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

describe('a ranking with paper ballots', () => {
  let made: ReturnType<typeof aRankingWithPaper>
  before(() => {
    made = aRankingWithPaper()
  })

  it('has no winners in commands and reports, and a turnout with the voters on paper @long', async () => {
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
