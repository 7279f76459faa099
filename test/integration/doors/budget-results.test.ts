/** Every door gives the same verdict on budgets with points, ranks and Equal Shares, and names only their projects. */

import { strict as assert } from 'node:assert'
import { readFileSync, rmSync } from 'node:fs'
import { TEXTS as ACTS_TEXTS } from '../../../apps/locales/compiled/acts.ts'
import { TEXTS as RULES_TEXTS } from '../../../apps/locales/compiled/rules.ts'
import { TEXTS as VERDICT_TEXTS } from '../../../apps/locales/compiled/verdict.ts'
import { compareResults } from '../../../apps/office/documents/report/result-facts.ts'
import type { ElectionDecision } from '../../../client/api/decision.ts'
import { recordFigures } from '../../../client/queries/record-figures.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aVoterOn } from '../../support/client/voters-with-codes.ts'
import { soon } from '../../support/desk/ending.ts'
import { ANY, assertFails, assertLacks, assertShows } from '../../support/doors/outcomes.ts'
import { aBudget } from '../../support/election/budgets.ts'
import { aCountedBudget } from '../../support/ledger/counted-budgets.ts'
import { aChain, recordOf } from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

/** The projects cost 600, 400.01, 300, 200 and 700 of 1,000 EUR. */
const costs = [600, 400.01, 300, 200, 700]
const BUDGETS = [
  aBudget({ costs }, { kind: 'points', min: 1, max: 5, most: 3 }),
  aBudget({ costs }, { kind: 'ranks', min: 1, max: 2, values: [3, 1] }),
  aBudget({ costs, equalShares: { completion: 'none' } }, { kind: 'approvals', min: 1, max: 5 }),
]
/** The ranks leave a tie between the projects 1 and 5, and their question has only two encoded answers. */
const BALLOTS = [
  [
    [3, 2, 0, 0, 0],
    [1, 0, 2, 0, 0],
    [1, 1, 0, 0, 0],
  ],
  [
    [3, 0, 1, 0, 0],
    [1, 0, 0, 0, 0],
    [1, 1, 0, 0, 0],
  ],
  [
    [0, 3, 0, 0, 0],
    [0, 0, 0, 0, 1],
    [1, 0, 0, 0, 0],
  ],
  [
    [0, 0, 2, 0, 0],
    [0, 0, 2, 0, 1],
    [0, 0, 0, 1, 0],
  ],
]
const VOTES = [
  [6, 5, 3, 0, 0],
  [6, 0, 2, 0, 6],
  [3, 2, 0, 1, 0],
]
const WINNERS = [
  [0, 2],
  [4, 2],
  [0, 3],
]

function plain(text: string): string {
  assert.doesNotMatch(text, /project \d+: \d|byte \d|place \d/)
  return text
}

async function output(running: Promise<CommandRun>): Promise<string> {
  const { exitCode, stdout, stderr } = await running
  assert.equal(exitCode, 0, stderr)
  return plain(stdout)
}

function winnersIn({ questions }: ElectionDecision): readonly (readonly number[])[] {
  return questions.map(({ winners }) => winners.map(({ number }) => number))
}

describe('the result of a budget with encoded projects', () => {
  it('states the ties of Equal Shares as they are decided, also a lot without a winner', () => {
    const chain = aChain()
    const rule = { amount: 20, costs: [6, 12, 12, 4], equalShares: { completion: 'add1' } } as const
    const ballots = ['1011', '1110', '1100'].map((marks) => [[...marks].map(Number)])
    const uuid = aCountedBudget(
      chain,
      [aBudget(rule, { kind: 'approvals', min: 1, max: 4 })],
      ballots,
      soon(chain),
    )
    return withChainCommands(chain, async ({ run, path, key }) => {
      const lot = ['--yes', '--lot', 'Project 2', 'Project 3']
      for (const name of ['registrar 1', 'registrar 2'] as const)
        await output(run('election', 'declare', uuid, '--key', await key(name), ...lot))
      await output(run('records', uuid, '--declaration', path('d.html')))
      for (const text of [
        readFileSync(path('d.html'), 'utf8'),
        await output(run('election', 'result', uuid)),
      ]) {
        assertShows(
          text.replace(/\s+/g, ' '),
          VERDICT_TEXTS.projects.lotOrdered,
          RULES_TEXTS.budgets.equalClaims,
        )
        assert.doesNotMatch(text, /than is left/)
      }
    })
  })

  it('is the same at every door, from the lot to the audit', () => {
    const chain = aChain()
    const uuid = aCountedBudget(chain, BUDGETS, BALLOTS, soon(chain))
    return withChainCommands(chain, async ({ run, path, key, write }) => {
      const json = async (running: Promise<CommandRun>) => JSON.parse(await output(running))
      const read = (name: string): string => readFileSync(path(name), 'utf8')
      const verify = (file: string) => runCommand(['verify', file, '--genesis', path('genesis.json')])

      for (const name of ['registrar 1', 'registrar 2'] as const)
        await output(
          run(
            'election',
            'declare',
            uuid,
            '--key',
            await key(name),
            '--yes',
            '--lot',
            'Project 5',
            'Project 1',
          ),
        )
      const { decision, result } = await json(run('election', 'result', uuid, '--json'))
      assert.deepEqual([winnersIn(decision), result], [WINNERS, VOTES])
      assertShows(await output(run('records', uuid)), ACTS_TEXTS.phrases.before({ first: ANY, second: ANY }))
      for (const options of [[], ['--json']]) await output(run('election', 'show', uuid, ...options))

      await using voter = await aVoterOn(chain)
      assert.deepEqual([await voter.result(uuid), (await voter.election(uuid)).result], [VOTES, VOTES])
      assert.deepEqual(await voter.decision(uuid), decision)

      for (const [i, winners] of WINNERS.entries()) {
        await output(run('election', 'result', uuid, '--save', path(`${i}.pb`), '--question', `${i + 1}`))
        const { funded } = await json(runCommand(['count', path(`${i}.pb`), '--json']))
        assert.deepEqual(
          funded,
          winners.map((project) => `${project + 1}`),
        )
      }

      for (const option of ['declaration', 'html']) {
        await output(run('records', uuid, `--${option}`, path(`${option}.html`)))
        plain(read(`${option}.html`).replace(/<!--.*-->/s, ''))
        await output(run('verify', path(`${option}.html`)))
      }
      assertShows(read('declaration.html').replace(/<\/?bdi>/g, ''), 'Project 5, Project 1')
      assert.equal(await compareResults(read('html.html'), [recordFigures(recordOf(chain, uuid))]), undefined)
      const older = write('older.html', read('declaration.html').replace('"version":5', '"version":4'))
      assertFails(await verify(older), 'declaration-malformed', 'layout 4')

      await output(run('export', uuid, '--out', path('a.bel')))
      const audit = () => runCommand(['audit', path('a.bel'), '--json', '--threads', '1'])
      const audited = await json(audit())
      // An archive has no lots.
      assert.deepEqual(winnersIn(audited.decision), WINNERS.with(1, []))
      assert.deepEqual(
        audited.results.map(({ votes }: { votes: number[] }) => votes),
        VOTES,
      )
      rmSync(path('a.companion'))
      assertLacks(plain((await audit()).stdout), 'funded')
    })
  })
})
