/** The table of all voters. */

import { strict as assert } from 'node:assert'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { MailLog } from '../../../apps/office/mail/mail-log.ts'
import { readRecipients } from '../../../apps/office/mail/recipients.ts'
import { atADesk, type DeskReply, PASSPHRASE as passphrase } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, formFields } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import { ELECTION, withMail } from '../../support/desk/mail-desk.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { texts } from '../../support/desk/texts.ts'

const LIST = `Name,Member number,E-mail,Street,City
Ada,11,ada@a.example,Long Road 1,Athens
Ada,12,home@a.example,Long Road 2,Athens
<b>Ben</b>,13,HOME@a.example,Long Road,Athens
Cy,13,cy at home,,
Dora,15,,Hill 5,
Zoë,16,zoe@a.example,Hill 6,Athens
`
const numbered = (count: number): string =>
  `Name\n${Array.from({ length: count }, (_, i) => `Voter ${i + 1}`).join('\n')}`
const rowsOf = ({ text }: DeskReply): readonly string[] =>
  (text.match(/<tr><td>.*/g) ?? []).map((row) => row.replace(/(<[^>]+>|[\s,])+/g, ' ').trim())

describe('the table of all voters', () => {
  it('shows the warnings before the import, and searches all columns', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser)
      const preview = await previewList(browser, { election, pasted: LIST })
      assert.match(preview.text, /only=noEmail">No e-mail address \(1\)/)
      const find = (more = {}): Promise<DeskReply> =>
        browser.send('all-voters', { election, offered: 'yes', ...more })
      const rows = rowsOf(await find())
      assert.deepEqual(rows, [
        '2 Ada 11 ada@a.example Long Road 1 Athens Shared name',
        '3 Ada 12 home@a.example Long Road 2 Athens Shared name Shared e-mail address',
        '4 &lt;b&gt;Ben&lt;/b&gt; 13 HOME@a.example Long Road Athens Shared number Shared e-mail address No house number',
        '5 Cy 13 cy at home Shared number Invalid e-mail address No postal address',
        '6 Dora 15 Hill 5 No e-mail address Incomplete postal address',
        '7 Zoë 16 zoe@a.example Hill 6 Athens',
      ])
      assert.deepEqual(rowsOf(await find({ search: 'hill ZOË' })), [rows[5]])
      assert.deepEqual(rowsOf(await find({ search: 'hill zoé' })), [rows[5]])
      assert.deepEqual(rowsOf(await find({ search: 'ada', only: 'sameEmail' })), [rows[1]])
      assertShows(await find({ search: 'Eve' }), texts.table.none)
      const code = await find({ search: 'aB3de-fGh4jk' })
      assert.deepEqual([code.status, code.text.includes('aB3de')], [422, false])
    }))

  it('forgets a rejected list, and does not take the next one in its place', () =>
    atADesk(async ({ browser, folder }) => {
      const election = await aDraftAtTheDesk(browser)
      const { seen = '' } = formFields((await previewList(browser, { election, pasted: LIST })).text)
      await browser.send('voters', { election, does: 'discard' })
      assertLacks(`${readdirSync(join(folder, 'elections', election))}`, 'voters-')
      await previewList(browser, { election, pasted: numbered(2) })
      assertShows(await browser.send('voters', { election, does: 'take', seen }), texts.voters.isRight)
    }))

  it('has pages, and knows which batch has the letter of a voter', () =>
    withMail(numbered(501), {}, async ({ browser }) => {
      const election = ELECTION
      await browser.send('letters', { election, page: 'https://vote.example/' })
      await browser.send('letters', { election, does: 'printed', batch: '2' })
      assertShows(await browser.open(`letters-file?election=${election}&batch=2`), 'Voter 501')
      const rowsAt = async (page: string) => rowsOf(await browser.send('all-voters', { election, page }))
      assert.equal((await rowsAt('x')).length, 100)
      assert.equal((await rowsAt('5')).at(-1), '501 Voter 500 Code made Letter not printed')
      assert.deepEqual(await rowsAt('99'), ['502 Voter 501 Code made Letter printed'])
    }))

  it('shows e-mails and strikes, but no sign of who has voted electronically', () =>
    withMail(LIST, {}, async ({ browser: early, folder, open }) => {
      const election = ELECTION
      const table = `all-voters?election=${election}`
      const before = rowsOf(await early.open(table))
      const browser = await open(0)
      const voters = (await readRecipients(plainCodes(folder, election))).map(({ voter }) => voter)
      const book = MailLog.at(join(folder, 'elections', election, 'mail.jsonl'))
      await book.note({ what: 'handed', mailing: 'absent', voter: voters[1]! })
      await book.note({ what: 'refused', mailing: 'absent', voter: voters[2]! })
      assert.deepEqual(rowsOf(await browser.open(table)), before)

      await book.note({ what: 'handed', mailing: 'notice', voter: voters[0]! })
      await book.note({ what: 'returned', mailing: 'codes', voter: voters[1]! })
      await browser.send('paper', { election, voter: voters[2]! })
      await browser.send('strike', {
        ...formFields((await browser.open(`strike?election=${election}`)).text),
        passphrase,
      })
      await browser.send('paper', { election, voter: voters[3]! })
      assert.deepEqual(
        rowsOf(await browser.open(table)).map((row) => row.split('not printed')[1]!.trim()),
        [
          'E-mail sent',
          'E-mail failed',
          'On paper struck off by you',
          'On paper still to strike off',
          '',
          '',
        ],
      )
    }))
})
