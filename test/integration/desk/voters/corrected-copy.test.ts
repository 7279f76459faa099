/** The voters, addresses and letters that a corrected copy takes from its original. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { ElectionFolder } from '../../../../apps/desk/store/election.ts'
import { mailLogOf } from '../../../../apps/desk/store/mail.ts'
import { readRecipients } from '../../../../apps/office/mail/recipients.ts'
import { succeeded } from '../../../support/desk/ballot-papers.ts'
import { type DeskScene, PASSPHRASE as passphrase } from '../../../support/desk/desk.ts'
import { dayIn, formFields } from '../../../support/desk/desk-drafts.ts'
import { saveStep } from '../../../support/desk/draft-editor.ts'
import { visibleHtml } from '../../../support/desk/page-rules.ts'
import { plainCodes } from '../../../support/desk/plain-codes.ts'
import { bringList } from '../../../support/desk/registrar.ts'
import { assertShows } from '../../../support/desk/shows.ts'
import { codesIn, LIST, type SparesScene, withSpares } from '../../../support/desk/spares.ts'
import { texts } from '../../../support/desk/texts.ts'

const file = (s: DeskScene, uuid: string, name = 'credentials.csv'): string =>
  plainCodes(s.folder, uuid, name)

async function accepted(s: SparesScene, list = LIST): Promise<void> {
  await bringList(s.browser, s.uuid, list)
  await s.browser.send('codes', { election: s.uuid, passphrase })
  await s.save('list.csv', list)
  await s.save('register.csv', readFileSync(file(s, s.uuid, 'register.csv')))
  succeeded(await s.cosign(file(s, s.uuid, 'roll.json')))
}

describe('a corrected copy at the desk', () => {
  it('keeps a corrected e-mail address', () =>
    withSpares(async (s) => {
      await accepted(s, 'Name,Email\nAda,stranger@a.example\nBen,b@a.example\nCy,c@a.example\n')
      const folder = (uuid: string) => new ElectionFolder({ path: s.folder } as never, uuid)
      const ada = async (uuid: string) =>
        (await readRecipients(folder(uuid).credentials, (await mailLogOf(folder(uuid)).read()).addresses))[0]!
      await mailLogOf(folder(s.uuid)).note({
        what: 'address',
        voter: (await ada(s.uuid)).voter,
        address: 'ada@a.example',
      })
      assert.equal((await ada(s.uuid)).address, 'ada@a.example', 'setup')
      const copy = await s.correct()
      await (await s.restart()).send('codes', { election: copy, passphrase })
      assert.equal((await ada(copy)).address, 'ada@a.example')
    }))

  it('names a voter who is left out before the signature', () =>
    withSpares(async (s) => {
      await accepted(s)
      succeeded(
        await s.as(
          'registrar 1',
          'change',
          'remove',
          s.uuid,
          'Ben',
          '--reason',
          'Moved',
          '--register',
          s.path('register.csv'),
          '--yes',
        ),
      )
      succeeded(
        await s.as(
          'registrar 2',
          'change',
          'remove',
          s.uuid,
          'Ben',
          '--reason',
          'Moved',
          '--register',
          s.path('register.csv'),
          '--yes',
        ),
      )
      const copy = await s.correct()
      const browser = await s.restart()
      await bringList(browser, copy, LIST.replace('Dora,14', 'Dora Lee,14').replace('Fay,16,1\n', ''))
      const preview = await browser.open(`codes?election=${copy}`)
      assertShows(visibleHtml(preview.text), 'Fay')
    }))

  it('asks who a new name is, and keeps the code of that voter', () =>
    withSpares(async (s) => {
      await accepted(s, 'Name\nAda\nBen\nCy\n')
      const codes = (uuid: string) => [...new Set(codesIn(file(s, uuid)))]
      const before = codes(s.uuid)
      const election = await s.correct()
      const browser = await s.restart()
      await bringList(browser, election, 'Name\nAda\nBenno\nDora\n')

      const both = await browser.open(`codes?election=${election}`)
      assertShows(visibleHtml(both.text), texts.spares.identities.title, 'Benno', 'Dora')
      const rest = await browser.send('codes', { ...formFields(both.text), 'who-0': '=Ben' })
      assert.deepEqual(
        [formFields(rest.text)['name-0'], formFields(rest.text)['name-1']],
        ['Dora', undefined],
      )
      const preview = await browser.send('codes', { ...formFields(rest.text), 'who-0': 'new' })
      assertShows(visibleHtml(preview.text), 'Benno = Ben')
      await browser.sign(preview)
      assert.deepEqual(
        codes(election).map((code) => before.indexOf(code)),
        [0, 1, -1],
      )
    }))

  it('asks everywhere for new letters once the old codes are deleted', () =>
    withSpares(async (s) => {
      const election = s.uuid
      await accepted(s)
      let browser = await s.restart()
      await browser.send('letters', { election, does: 'printed', batch: '1' })
      await browser.send('destroy', { election, what: 'codes' })
      for (const n of [1, 2])
        succeeded(await s.as(`registrar ${n}`, 'change', 'cancel', election, '--reason', 'Typo', '--yes'))
      browser = await s.restart()
      const copy = 'C'.repeat(14)
      await browser.send('copy', { election, copy })
      await saveStep({ ...s, browser }, copy, 'details', { 'opens-date': dayIn(3), 'closes-date': dayIn(5) })
      const review = await browser.open(`publish?election=${copy}`)
      await browser.sign(review)
      await s.save('register.csv', readFileSync(file(s, copy, 'register.csv')))
      succeeded(
        await s.as(
          'registrar 2',
          'roll',
          'sign',
          copy,
          file(s, copy, 'roll.json'),
          '--voters',
          s.path('list.csv'),
          '--register',
          s.path('register.csv'),
          '--yes',
        ),
      )
      const tasks = await (await s.restart()).open(`election?election=${copy}`)
      for (const { text } of [review, tasks]) assertShows(text, texts.publish.letters({ areKept: false }))
    }))
})
