/** The voters' commands after changes of plans, and with several ballot papers. */
import { strict as assert } from 'node:assert'
import { memberUuid } from '../../../core/ledger/index.ts'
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
import { aChain, recordOf } from '../../support/ledger/ledger-builders.ts'
import type { CommandRun } from './command-line.ts'

function assertRun({ exitCode, stdout, stderr }: CommandRun, expected: number, text: RegExp): void {
  const said = `${stderr} ${stdout}`.replace(/\s+/g, ' ')
  assert.match(said, text)
  assert.equal(exitCode, expected, said)
}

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
        '[[1,0]]',
        '--keep',
        path('kept'),
      ]
      const voted = await run('vote', uuid, ...options, '--receipt', path('receipt'))
      assertRun(voted, 0, /“No”.*cannot elect.*only one ballot.*sent; its tracker/)
      assert.doesNotMatch(voted.stdout, /vote again/)
      assertRun(await run('vote', uuid, ...options), 1, /allows one ballot only/)
      replaceCode(chain, uuid, ADA)
      assertRun(await run('receipt', 'check', path('receipt')), 1, /replaced this voting code/)
      change(chain, uuid, { kind: 'cancel' })
      correct(chain, uuid, [ADA, BEN])
      assertRun(await run('receipt', 'check', path('receipt')), 1, new RegExp(`cancelled.*copy, ${COPY}`))
      assertRun(await run('vote', COPY, ...options), 0, /corrected copy.*is final/)
    })
  })

  it('lead through the papers of a letter, and give --answers only to a paper that is named', () => {
    const chain = aChain()
    const id = aVotingDay(chain)
    const [mayor, south] = [memberUuid(id, 0), memberUuid(id, 2)]
    return withChainCommands(chain, async ({ run, runAt, write, path }) => {
      const options = ['--credential', write('link', `#${id}/${BEN}`), '--keep', path('kept')]
      assertRun(
        await run('vote', id, ...options, '--answers', '[[1,0]]'),
        2,
        new RegExp(`${mayor}, ${south}`),
      )
      const typed = ['skip', '', '1', 'yes']
      const person = { ask: async () => typed.shift() ?? assert.fail('one question too many') }
      assertRun(await runAt(person, 'vote', id, ...options), 0, /2 of 2: South.*Still open for you: 1/)
      assert.deepEqual([recordOf(chain, mayor).voted, recordOf(chain, south).voted], [0, 1])
      assertRun(await run('vote', mayor, ...options, '--answers', '[[1,0]]'), 0, /is final/)
    })
  })
})
