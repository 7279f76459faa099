import { strict as assert } from 'node:assert'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import {
  entriesOf,
  tableOf,
  writeIssued,
  writeRoll,
} from '../../../../apps/office/register/codes/credentials.ts'
import { readCredentials, readHolders } from '../../../../apps/office/register/codes/credentials-file.ts'
import { concatAll, fromHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { releasedFiles } from '../../../support/releases/old-database.ts'

describe('the files for voters', () => {
  it('are those of the released version for the same list, apart from the mark of their encoding', () =>
    inTemporaryDirectory(async (directory) => {
      const released = (name: string): Buffer => readFileSync(join(releasedFiles(directory), name))
      const list = unwrap(readVoterList(released('voters.csv')))
      const issued = {
        credentials: unwrap(readCredentials(released('letters/credentials.csv'))).map(
          ({ credential }) => credential,
        ),
        points: concatAll(
          unwrap(readHolders(released('letters/register.csv'))).map(
            ({ credential }) => fromHex(credential, 32)!,
          ),
        ),
      }
      const out = join(directory, 'again')
      await writeIssued(out, tableOf(list), issued)
      await writeRoll(out, entriesOf(list.voters, issued), list.isWeighted)
      const letters = readdirSync(join(out, 'voters')).map((name) => `voters/${name}`)
      assert.equal(letters.length, 3)
      for (const name of ['credentials.csv', 'register.csv', 'roll.json', ...letters])
        assert.equal(
          readFileSync(join(out, name), 'utf8').replace(/^\ufeff/, ''),
          released(`letters/${name}`).toString(),
          name,
        )
    }))
})
