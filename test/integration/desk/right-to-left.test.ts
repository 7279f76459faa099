/** The desk in Arabic: what must keep its order in a text from right to left. */
import { strict as assert } from 'node:assert'
import { ELECTION as election, settingsOf, withMail } from '../../support/desk/mail-desk.ts'
import { assertLacks } from '../../support/desk/shows.ts'

describe('the desk from right to left', () => {
  it('sends voting codes whose groups keep their order', () =>
    withMail(
      'الاسم;البريد الإلكتروني\nسلمى;salma@madina.example\nيوسف;yusuf@madina.example\n',
      {},
      async ({ browser, server }) => {
        await browser.send('language', { language: 'ar', place: 'elections' })
        await browser.send('mail-server', settingsOf(server))
        const mailing = { election, mailing: 'codes' }
        await browser.send('mailing', { ...mailing, does: 'agree' })
        const page = await browser.open(`mailing?election=${election}&mailing=codes`)
        const text = /<textarea id="text"[^>]*>([^<]*)</.exec(page.text)?.[1] ?? ''
        const specimen = await browser.send('mailing', { ...mailing, does: 'text', subject: 'تصويت', text })
        assertLacks(specimen, '\ufffd')
        const seen = /name="seen" value="(\w+)"/.exec(specimen.text)?.[1] ?? ''
        await browser.send('mailing', { ...mailing, does: 'send', seen })
        const [head = '', body = ''] = server.mails.at(-1)!.source.split('\r\n\r\n')
        assert.match(head, /transfer-encoding: base64/i)
        assert.match(Buffer.from(body, 'base64').toString(), /^\u200e\w{5}-\w{6}-\w{5}-\w{6}\r?$/m)
      },
    ))
})
