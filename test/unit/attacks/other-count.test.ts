import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aRankedArchive } from '../../support/counting/ranked-archive.ts'
import { runCommand } from '../cli/command-line.ts'

function winnerOf(extra: object, rows: readonly (readonly number[])[]): Promise<string | undefined> {
  return inTemporaryDirectory(async (directory) => {
    const file = join(directory, 'election.bel')
    writeFileSync(file, aRankedArchive({ question: 'Mayor', answers: ['Ann', 'Bob'], extra, rows }))
    return /Winner: (\w+)/.exec((await runCommand(['count', file])).stdout)?.[1]
  })
}

describe('psephos count with the archive of an election', () => {
  it('does not count a ballot with more points than the election allows', async () => {
    const extra = { type: 'ScoreVoting', method: 'Score', points: 5 }
    assert.equal(
      await winnerOf(extra, [
        [5, 0],
        [0, 255],
      ]),
      'Ann',
    )
  })

  it("decides a tie by the election's order", async () => {
    const extra = { type: 'PreferentialVoting', method: 'InstantRunoff', tieOrder: [1, 0] }
    assert.equal(
      await winnerOf(extra, [
        [1, 2],
        [2, 1],
      ]),
      'Bob',
    )
  })
})
