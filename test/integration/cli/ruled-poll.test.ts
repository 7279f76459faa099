/** Every output gives a poll with rules one verdict, and gives none to a part of it. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import type { ElectionDecision } from '../../../client/api/decision.ts'
import { addFigures, recordFigures } from '../../../client/queries/record-figures.ts'
import { turnoutOf } from '../../../client/result/model.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aDraftWith, COMPANION } from '../../support/ledger/companions.ts'
import {
  aChain,
  aPaperCount,
  extend,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { aTalliedPoll, type TestPoll, type TestPollOptions } from '../../support/ledger/polls.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

/** The electronic votes, 6 to 3, reach both the two thirds and the quorum exactly. */
const RULES: ElectionRules = {
  questions: COMPANION.rules.questions.slice(0, 1),
  quorum: { counts: 'people', needs: 9 },
  eligible: { people: 20, weight: 20 },
}

function aRuledPoll(options: TestPollOptions = {}): TestPoll & { readonly chain: TestChain } {
  const chain = aChain()
  return { chain, ...aTalliedPoll(chain, { ...options, draft: aDraftWith({ rules: RULES }) }) }
}

function statePaperBallot(chain: TestChain, uuid: string, votes: readonly bigint[], number = 1): void {
  const totals = { ballots: 1, counts: [votes], details: { weight: 1n, invalid: [0n], numbers: [[]] } }
  for (const name of ['registrar 1', 'registrar 2'])
    extend(chain, [aPaperCount(chain, uuid, name, totals, number)])
}

function outcomeOf({ stdout }: CommandRun): string | undefined {
  const { decision }: { readonly decision?: ElectionDecision } = JSON.parse(stdout)
  return decision?.questions.map(({ reason, status }) => reason ?? status).join()
}

describe('a poll with rules', () => {
  it('has one verdict in each command, table and report', () => {
    const { chain, id } = aRuledPoll()
    return withChainCommands(chain, async ({ run, path }) => {
      const texts: string[] = []
      for (const command of [['election', 'result'], ['election', 'show'], ['records']]) {
        assert.equal(outcomeOf(await run(...command, id, '--json')), 'carried', command.join(' '))
        texts.push((await run(...command, id)).stdout)
      }
      assert.equal(outcomeOf(await run('records', id, '--html', path('a.html'), '--json')), 'carried')
      assert.equal(outcomeOf(await run('verify', id, '--json')), 'carried')
      await run('election', 'result', id, '--save', path('a.csv'))
      for (const name of ['a.html', 'a.csv']) texts.push(readFileSync(path(name), 'utf8'))
      for (const text of texts)
        assert.deepEqual(
          text
            .replace(/<table class="overview".*?<\/table>/s, '')
            .match(/is carried|has failed|Nothing is decided/g),
          ['is carried'],
        )
    })
  })

  it('exports the rules with each archive, which alone decides nothing', () => {
    const { chain, id, uuids } = aRuledPoll({ onPaper: ['Athens'] })
    return withChainCommands(chain, async ({ run, path }) => {
      const { stdout } = await run('export', id, '--out', path('all'))
      const archives = stdout.match(/(?<=psephos audit ).*/g)!
      assert.equal(archives.length, 3)
      for (const archive of archives)
        assert.equal(outcomeOf(await runCommand(['audit', archive, '--json'])), 'part-of-poll')
      assert.equal(outcomeOf(await run('verify', uuids[0]!, '--json')), 'part-of-poll')
      assert.ok(stdout.includes(`whole result: psephos election result ${id} --`))
    })
  })

  it('waits for the paper ballots of each electorate, and follows a correction', () => {
    const { chain, id, uuids } = aRuledPoll({ onPaper: ['Athens', 'Piraeus'] })
    return withChainCommands(chain, async ({ run }) => {
      const result = (): Promise<CommandRun> => run('election', 'result', id, '--json')
      statePaperBallot(chain, uuids[0]!, [1n, 0n])
      const early = await result()
      assert.equal(outcomeOf(early), 'paper')
      assert.doesNotMatch(early.stdout, /differ/)
      statePaperBallot(chain, uuids[1]!, [0n, 1n])
      assert.equal(outcomeOf(await result()), 'failed')
      statePaperBallot(chain, uuids[1]!, [1n, 0n], 2)
      assert.equal(outcomeOf(await result()), 'carried')
    })
  })

  it('does not compare a part with all eligible voters after a failed check', () => {
    const { chain, uuids } = aRuledPoll({ unprepared: ['Marathon'] })
    const parts = uuids.map((uuid) => ({
      ...recordFigures(recordOf(chain, uuid)),
      gap: 'unverified' as const,
    }))
    assert.equal(turnoutOf(parts[0]!).eligible, 3)
    assert.equal(turnoutOf(addFigures(parts)!).eligible, 7)
    assert.equal(turnoutOf(addFigures(parts.slice(0, 2))!).eligible, 20)
  })
})
