/** Holds a budget with a spending limit on a node, and checks its export with the commands and the official tool. */
import { strict as assert } from 'node:assert'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { answersFile } from '../support/basics/answers-file.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { refusedByTool } from '../support/election/oracle.ts'
import { runCommand } from '../support/processes/command-line.ts'
import { anElectionOpenAtOnce, aTownHere, DRAFT, skipToResult } from '../support/processes/town.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'

const QUESTION = {
  question: 'Which projects?',
  answers: ['Park', 'Pool', 'Path'],
  costs: [600, 400.01, 400],
  ...{ budget: 1000, spending: 1000, currency: 'EUR', tooCostly: 'skip', blank: false, min: 1, max: 3 },
}

describe('a budget with a spending limit', () => {
  before(function () {
    requireBeleniosTool(this)
  })

  it('passes audit, verify and the official tool, but no audit without its proofs', () =>
    withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownHere(join(directory, 'town'), 1)
      const [archive, home] = [join(directory, 'budget.bel'), ['--home', town.homes[0]!]]
      const run = async (exitCode: number, ...args: string[]): Promise<string> => {
        const ran = await runCommand(args)
        assert.equal(ran.exitCode, exitCode, ran.stderr + ran.stdout)
        return ran.stdout
      }

      try {
        const { uuid, letters } = await anElectionOpenAtOnce(town, 2, skipTo, {
          ...DRAFT,
          questions: [QUESTION],
        })
        for (const [voter, ticks] of [
          [0, '0,1,0'],
          [1, '0,1,1'],
          [0, '1,0,1'],
        ] as const)
          await run(
            0,
            'vote',
            uuid,
            '--credential',
            letters[voter]!,
            '--answers',
            answersFile(`[[${ticks}]]`),
            ...home,
          )
        assert.deepEqual((await skipToResult(town, uuid, skipTo)).result, [[1n, 1n, 2n]])

        await run(0, 'export', uuid, '--out', archive, ...home)
        assert.match(await run(0, 'audit', archive), /A21 +yes/)
        for (const subject of [uuid, archive]) await run(0, 'verify', subject, ...home)
      } finally {
        await town.close()
      }

      assert.deepEqual(refusedByTool(readFileSync(archive)), [])
      rmSync(join(directory, 'budget.proofs'))
      assert.match(await run(1, 'audit', archive), /A21 +NO/)
    }))
})
