/** The voters' commands after changes of plans, and with several ballot papers. */

import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { TEXTS as CHANGES_TEXTS } from '../../../apps/locales/compiled/changes.ts'
import { RECEIPTS_MAX } from '../../../client/limits.ts'
import { joinReceipts, splitReceipts } from '../../../client/voting/receipt-file.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import {
  ADA,
  aVotingDay,
  BEN,
  COPY,
  change,
  correct,
  openWithCodes,
  replaceCode,
} from '../../support/client/voters-with-codes.ts'
import { ANY, assertShows, type Expected, failure } from '../../support/doors/outcomes.ts'
import { aBudget } from '../../support/election/budgets.ts'
import { aChain, recordOf } from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

function assertRun({ exitCode, stdout, stderr }: CommandRun, expected: number, text: Expected): void {
  const said = `${stderr} ${stdout}`.replace(/\s+/g, ' ')
  assertShows(said, text)
  assert.equal(exitCode, expected, said)
}

describe('psephos vote in budgets', () => {
  it('takes a number for each project, refuses a ballot over the limit, and asks by name at a terminal', () => {
    const budgets = [
      aBudget({ spending: { max: 1000 } }),
      aBudget({}, { kind: 'points', min: 1, max: 5, most: 3 }),
      aBudget({}, { kind: 'ranks', min: 1, max: 2, values: [2, 1] }),
      aBudget({}, { kind: 'approvals', min: 1, max: 2 }),
    ]
    const chain = aChain()
    const companion = {
      rules: { questions: budgets.map(({ rule }) => rule) },
      appearance: { questions: budgets.map(() => ({ randomOrder: true as const })) },
    }
    const uuid = openWithCodes(chain, companion, { questions: budgets.map(({ question }) => question) })
    return withChainCommands(chain, async ({ run, runAt, write, path }) => {
      const command = ['vote', uuid, '--credential', write('code', ADA), '--keep', path('kept')]
      const voteFor = (ticks: string): Promise<CommandRun> =>
        run(...command, '--answers', answersFile(`[${ticks},[3,0,0,0,2],[2,0,0,0,1],[0,1,0,0,1]]`))
      assertRun(await voteFor('[0,1,1,0,0,0]'), 1, failure('answers-invalid', '1000.01 EUR'))
      assertRun(await voteFor('[0,1,0,1,0,1]'), 0, [])

      const typed = ['blank', '5=3', '5, 4', 'Project 5', 'yes']
      const person = { ask: async () => typed.shift() ?? assert.fail('one question too many') }
      const asked = await runAt(person, ...command, '--receipt', path('receipt'))
      assertRun(asked, 0, ['100.00 EUR: Project 5', '1. Project 5, 2. Project 4'])
      assert.doesNotMatch(asked.stderr + asked.stdout, /project \d: \d|byte 1/)
    })
  })
})

describe("the voters' commands when plans change", () => {
  it('give notice before the only ballot, say why it stops counting, and take the old link for the copy', () => {
    const chain = aChain()
    const uuid = openWithCodes(chain, { provisions: { oneBallot: true, withdrawals: true, spares: 1 } })
    change(chain, uuid, { kind: 'withdraw', question: 0, answer: 1 })
    return withChainCommands(chain, async ({ run, write, path }) => {
      const options = [
        '--credential',
        write('link', `#${uuid}/${ADA}`),
        '--answers',
        answersFile('[[1,0]]'),
        '--keep',
        path('kept'),
      ]
      const voted = await run('vote', uuid, ...options, '--receipt', path('receipt'))
      assertRun(voted, 0, '“No”')
      assert.doesNotMatch(voted.stdout, /vote again/)
      assertRun(await run('vote', uuid, ...options), 1, failure('already-voted'))
      replaceCode(chain, uuid, ADA)
      assertRun(await run('receipt', 'check', path('receipt')), 1, failure('code-invalid'))
      change(chain, uuid, { kind: 'cancel' })
      correct(chain, uuid, [ADA, BEN])
      assertRun(await run('receipt', 'check', path('receipt')), 1, COPY)
      assertRun(await run('vote', COPY, ...options), 0, CHANGES_TEXTS.origin.corrects({ uuid: ANY }))
    })
  })

  it('lead through the papers of a letter, and give --answers only to a paper that is named', () => {
    const chain = aChain()
    const id = aVotingDay(chain)
    const [mayor, south] = [memberUuid(id, 0), memberUuid(id, 2)]
    return withChainCommands(chain, async ({ run, runAt, write, path }) => {
      const options = ['--credential', write('link', `#${id}/${BEN}`), '--keep', path('kept')]
      assertRun(
        await run('vote', id, ...options, '--answers', answersFile('[[1,0]]')),
        2,
        failure('usage', mayor, south),
      )
      const typed = ['no', 'yes', '1', 'yes']
      const person = { ask: async () => typed.shift() ?? assert.fail('one question too many') }
      assertRun(await runAt(person, 'vote', id, ...options), 0, '2 of 2: South')
      assert.deepEqual([recordOf(chain, mayor).voted, recordOf(chain, south).voted], [0, 1])
      assertRun(await run('vote', mayor, ...options, '--answers', answersFile('[[1,0]]')), 0, [])
    })
  })

  it('write one receipt file for all papers, and check each ballot in it', () => {
    const chain = aChain()
    const id = aVotingDay(chain)
    return withChainCommands(chain, async ({ run, runAt, write, path }) => {
      const file = path('receipt')
      const typed = ['y', '1', 'yes', 'y', '2', 'yes']
      const options = ['--credential', write('code', BEN), '--keep', path('kept'), '--receipt', file]
      assertRun(await runAt({ ask: async () => typed.shift()! }, 'vote', id, ...options), 0, ': 2')
      assertRun(await run('receipt', 'check', file), 0, ['Mayor', 'South'])
      change(chain, memberUuid(id, 2), { kind: 'cancel' })
      assertRun(await run('receipt', 'check', file), 1, failure('not-open', 'South'))

      const genesis = write('own-genesis', Buffer.from(genesisFile(chain.genesis)).toString())
      const verify = (text: string): Promise<CommandRun> =>
        runCommand(['receipt', 'verify', write('copy', text), '--genesis', genesis, '--json'])
      const text = readFileSync(file, 'utf8')
      const [first = '', second = ''] = splitReceipts(text)
      assert.equal(
        JSON.parse((await verify(JSON.stringify(JSON.parse(text), null, 2))).stdout).receipts.length,
        2,
      )
      const forged = second.replace(memberUuid(id, 2), memberUuid(id, 1))
      for (const wrong of [
        '[]',
        `[${first},]`,
        `[${text}]`,
        text.slice(0, -2),
        joinReceipts([first, forged]),
      ])
        assert.notEqual((await verify(wrong)).exitCode, 0)
      const found = (count: number): number =>
        splitReceipts(joinReceipts(Array(count).fill('{"psephos":0}'))).length
      assert.deepEqual([RECEIPTS_MAX, RECEIPTS_MAX + 1].map(found), [RECEIPTS_MAX, 1])
    })
  })
})
