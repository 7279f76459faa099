/** The letters of which a clerk opens one batch after the other. */
import { strict as assert } from 'node:assert'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { cachedLetters } from '../../../apps/desk/pages/letters/ready.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import {
  entriesOf,
  tableOf,
  writeIssued,
  writeRoll,
} from '../../../apps/office/register/codes/credentials.ts'
import { issueHere } from '../../../apps/office/register/codes/issue.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

const UUID = 'xVDErXArD7asnG'

describe('the letters of a desk', () => {
  it('are read once for all batches, until a file changes or is deleted', () =>
    inTemporaryDirectory(async (directory) => {
      const table = tableOf(unwrap(readVoterList(utf8('name\nAda\nBen\n'))))
      const made = issueHere({ uuid: UUID, count: 2 })
      const { credentials } = await writeIssued(directory, table, made, { listOnly: true })
      await writeRoll(directory, entriesOf(table.voters, made), false)
      const draft = join(directory, 'draft.json')
      const write = (name: string): Promise<void> =>
        writeFile(
          draft,
          JSON.stringify({
            uuid: UUID,
            name,
            opensAt: '2030-05-02T08:00:00Z',
            closesAt: '2030-05-03T08:00:00Z',
            questions: [{ question: 'Built?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }],
          }),
        )
      const options = { draft, language: 'en', where: 'at the town hall', timeZone: 'UTC' }
      await write('Bridge')
      const letters = await cachedLetters(directory, options)
      assert.deepEqual(
        letters.voters.map(({ name }) => name),
        ['Ada', 'Ben'],
      )
      assert.equal(await cachedLetters(directory, { ...options }), letters)
      assert.notEqual(await cachedLetters(directory, { ...options, language: 'de' }), letters)
      await write('Another bridge')
      assert.equal((await cachedLetters(directory, options)).content.election, 'Another bridge')
      await rm(credentials)
      await assert.rejects(cachedLetters(directory, options))
    }))
})
