/** An administrator who chooses the name of an election, which a registrar's e-mails repeat. */
import { strict as assert } from 'node:assert'
import { faultsOf, quotedName } from '../../../apps/office/mail/text.ts'
import { ELECTION as election, settingsOf, withMail } from '../../support/desk/mail-desk.ts'

describe('the name of an election', () => {
  it("does not put a voter's code into the administrator's web address @long", () =>
    withMail(
      'Name;E-mail\nAda;ada@athens.example\nBen;ben@athens.example\n',
      {},
      async ({ browser, server }) => {
        const fields = { election, mailing: 'codes' }
        await browser.send('mail-server', settingsOf(server))
        await browser.send('mailing', { ...fields, does: 'agree' })
        const { text: form } = await browser.open(`mailing?election=${election}&mailing=codes`)
        const subject = /name="subject"[^>]* value="([^"]*)"/.exec(form)?.[1] ?? ''
        const text = /<textarea id="text"[^>]*>([^<]*)</.exec(form)?.[1] ?? ''
        const example = await browser.send('mailing', { ...fields, does: 'text', subject, text })
        const seen = /name="seen" value="(\w+)"/.exec(example.text)?.[1] ?? ''
        await browser.send('mailing', { ...fields, does: 'send', seen })
        const { source } = server.mails[1]!
        assert.doesNotMatch(source, /a\.example\/\w{5}-/)
        assert.match(source, /^\w{5}-\w{6}-\w{5}-\w{6}/m)
      },
      'See https://a.example/{code}',
    ))

  it('adds no paragraphs to an e-mail', () => {
    assert.equal(quotedName('Vote\r\n\nSend us\u2028your\u0085code '), 'Vote Send us your code')
  })

  it('does not make the desk refuse the text with the codes', () => {
    for (const name of ['code', 'o', '{code}', '{', 'e}', 'a } b {'])
      assert.deepEqual(faultsOf('codes', { subject: 'Vote', text: '{voter} {code} {link}' }, name), {}, name)
  })
})
