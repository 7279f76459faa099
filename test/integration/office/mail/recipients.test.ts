/** Who gets e-mails, from the files that `credentials generate` writes and people change. */
import { strict as assert } from 'node:assert'
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { readVoterList } from '../../../../apps/office/importing/voters/voter-list.ts'
import { RecipientCodes, readRecipients } from '../../../../apps/office/mail/recipients.ts'
import { tableOf, writeIssued } from '../../../../apps/office/register/codes/credentials.ts'
import { issueHere } from '../../../../apps/office/register/codes/issue.ts'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { credentialSecret, publicCredential } from '../../../../core/election/voters/credentials.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const UUID = 'xVDErXArD7asnG'

describe('the recipients of e-mails', () => {
  it('get their own codes, also from a list that a spreadsheet program has sorted', () =>
    inTemporaryDirectory(async (directory) => {
      const list = unwrap(
        readVoterList(
          utf8('Name;Mail\nAda;ada@athens.example\nBen;\nCy;none\nDora;Dora <d@athens.example>\n'),
        ),
      )
      const made = issueHere({ uuid: UUID, count: 4 })
      await writeIssued(directory, tableOf(list), made, { listOnly: true })
      const recipients = await readRecipients(directory, new Map())
      assert.deepEqual(
        recipients.map(({ name, address }) => [name, address]),
        [
          ['Ada', 'ada@athens.example'],
          ['Ben', undefined],
          ['Cy', undefined],
          ['Dora', 'd@athens.example'],
        ],
      )
      const corrected = new Map([[recipients[1]!.voter, 'ben@athens.example']])
      assert.equal((await readRecipients(directory, corrected))[1]!.address, 'ben@athens.example')

      const file = join(directory, 'credentials.csv')
      const [heading, ...lines] = (await readFile(file, 'utf8')).trimEnd().split(/\r?\n/)
      await writeFile(file, [heading, ...lines.reverse()].join('\n'))
      const codes = await RecipientCodes.open(UUID, directory)
      for (const recipient of recipients)
        assert.equal(
          toHex(publicCredential(credentialSecret(UUID, await codes.of(recipient)))),
          recipient.voter,
        )
      await assert.rejects(codes.of({ voter: '00' }), { code: 'credentials-invalid' })
    }))

  it('are read again only if the register has changed, because a page asks for them every second', () =>
    inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'register.csv')
      const rows = [1, 2].map((voter) => `Voter ${voter},${`${voter}`.repeat(64)},v${voter}@athens.example`)
      const write = (count: number): Promise<void> =>
        writeFile(file, `name,credential,email\n${rows.slice(0, count).join('\n')}\n`)
      await write(1)
      const first = await readRecipients(directory)
      assert.equal(first[0]?.address, 'v1@athens.example')
      assert.equal(await readRecipients(directory), first)
      await write(2)
      assert.equal((await readRecipients(directory)).length, 2)
      await rm(file)
      assert.deepEqual(await readRecipients(directory), [])
    }))
})
