/** The addresses of a newer list whose columns have other roles than those of the codes' list. */
import { strict as assert } from 'node:assert'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { useAddresses } from '../../../../apps/desk/model/voters/newer-addresses.ts'
import { loadAddressColumns } from '../../../../apps/office/documents/letters/address-file.ts'
import { formatAddressLines } from '../../../../apps/office/importing/voters/addresses/address.ts'
import type { MappingOptions } from '../../../../apps/office/importing/voters/mapping.ts'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { tableOf, type VoterTable, writeIssued } from '../../../../apps/office/register/codes/credentials.ts'
import { readCredentials } from '../../../../apps/office/register/codes/credentials-file.ts'
import { issueHere } from '../../../../apps/office/register/codes/issue.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const aTable = (text: string, options: MappingOptions): VoterTable =>
  tableOf(unwrap(readVoterList(utf8(text), options)))

describe('the addresses of a newer list', () => {
  for (const [what, list, options, ada] of [
    [
      'other headings',
      'Name,X,Y\nAda,3 New Rd,Deal',
      { streetColumn: 'X', cityColumn: 'Y' },
      '3 New Rd / Deal',
    ],
    ['other roles', 'Name,A,B\nAda,3 New Rd,Deal', { addressColumn: 'A+B' }, '3 New Rd / Deal'],
    ['no whole address', 'Name,A\nAda,Deal', { cityColumn: 'A' }, '1 Old Rd / Ely'],
  ] as const)
    it(`never mix with the old ones if it has ${what}`, () =>
      inTemporaryDirectory(async (directory) => {
        const credentials = join(directory, 'credentials')
        const old = aTable('Name,A,B\nAda,1 Old Rd,Ely\nBo,2 Old Rd,Ely', {
          streetColumn: 'A',
          cityColumn: 'B',
        })
        await writeIssued(credentials, old, issueHere({ uuid: 'TheBridgeVote27', count: 2 }))
        for (const time of ['first', 'repeated']) {
          await useAddresses(credentials, aTable(list, options))
          const voters = unwrap(readCredentials(await readFile(join(credentials, 'credentials.csv'))))
          const address = await loadAddressColumns(credentials, Object.keys(voters[0]!.columns))
          const printed = voters.map(({ name, columns }) =>
            formatAddressLines(name, address, columns, 'en').join(' / '),
          )
          assert.deepEqual(printed, [`Ada / ${ada}`, 'Bo / 2 Old Rd / Ely'], time)
        }
      }))
})
