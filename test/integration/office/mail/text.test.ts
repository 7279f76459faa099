/** The texts of e-mails, and the addresses in lists and returned messages. */

import { strict as assert } from 'node:assert'
import { textOf } from '../../../../apps/office/base/diagnostics/message.ts'
import {
  extractAddress,
  extractAddresses,
} from '../../../../apps/office/importing/voters/addresses/mail-addresses.ts'
import { listMailFaults, mailTextErrors, quotedName, writeMail } from '../../../../apps/office/mail/text.ts'
import { ELECTION as election, settingsOf, withMail } from '../../../support/desk/mail-desk.ts'
import { seenIn } from '../../../support/desk/registrar.ts'

describe('the text of an e-mail', () => {
  it('has fields, whose values stay text', () => {
    const text = { subject: 'Vote, {voter}', text: 'Good day {voter},\n{code}\n{link} {other}' }
    const voter = '{code}\r\nBcc: all@athens.example'
    assert.deepEqual(writeMail(text, { voter, code: 'C-1', link: 'https://a/$&' }), {
      subject: 'Vote, {code} Bcc: all@athens.example',
      text: `Good day ${voter},\nC-1\nhttps://a/$& {other}`,
    })
  })

  it('has a code if it brings the codes, and only then, and never in the subject', () => {
    const faults = (mailing: 'notice' | 'codes', subject: string, text: string): object =>
      mailTextErrors(mailing, { subject, text }, 'Budget {2027}')
    assert.deepEqual(faults('notice', 'Vote on "Budget {2027}"', 'Good day {voter}'), {})
    assert.deepEqual(faults('notice', ' ', '{code}'), { subject: 'missing', text: 'code-outside' })
    assert.deepEqual(faults('codes', '{code}', 'Good day'), { subject: 'code-outside', text: 'code-missing' })
    assert.deepEqual(faults('codes', 'Vote', '{link}'), { text: 'code-missing' })
    assert.deepEqual(faults('codes', 'Vote {name}', '{link} {Voter}'), {
      subject: 'unknown-field',
      text: 'unknown-field',
    })
    assert.deepEqual(faults('codes', 'x'.repeat(201), '{code}'.repeat(2000)), {
      subject: 'long',
      text: 'long',
    })
  })

  it('can name ballot papers in its text, but not in its subject', () => {
    const text = { subject: 'Vote', text: '{papers}' }
    assert.deepEqual(
      [mailTextErrors('cast', text), mailTextErrors('notice', { ...text, subject: '{papers}' })],
      [{}, { subject: 'unknown-field' }],
    )
    assert.deepEqual(mailTextErrors('cast', { ...text, text: '{code}' }), { text: 'code-outside' })
  })
})

describe('an e-mail address', () => {
  it('is found in the cells of a list', () => {
    for (const [cell, address] of [
      ['ada@athens.example', 'ada@athens.example'],
      [' Ada M. <ada@athens.example> ', 'ada@athens.example'],
      ['mailto:ada@athens.example', 'ada@athens.example'],
      ['άντα@αθήνα.example', 'άντα@αθήνα.example'],
    ] as const)
      assert.equal(extractAddress(cell), address)
    for (const cell of [
      '',
      'none',
      'ada@athens',
      'a@b.example; c@d.example',
      'a@b.example\r\nRCPT TO:<c@d.example>',
      'a b@c.example',
    ])
      assert.equal(extractAddress(cell), undefined, cell)
  })

  it('is found in a message that came back', () => {
    const report = `Final-Recipient: rfc822;Ada@Athens.example
Delivery to <ben@athens.example> failed. Ask postmaster@mail.athens.example.
cy@very-long-name.athens.exam=\r
ple: mailbox full`
    assert.deepEqual(
      [...extractAddresses(report)],
      [
        'ada@athens.example',
        'ben@athens.example',
        'postmaster@mail.athens.example',
        'cy@very-long-name.athens.example',
      ],
    )
  })
})

describe('the name of an election', () => {
  it("does not put a voter's code into the administrator's web address", () =>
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
        const seen = seenIn(example.text)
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
      assert.deepEqual(
        mailTextErrors('codes', { subject: 'Vote', text: '{voter} {code} {link}' }, name),
        {},
        name,
      )
  })
})

describe('an unknown word in curly brackets', () => {
  it('is named', () => {
    const faults = listMailFaults('codes', { subject: '{papers}', text: '{voter} {surname} {code}' }, '')
    assert.deepEqual(
      faults.map(([, message]) => /\{\w+\}/.exec(textOf(message))?.[0]),
      ['{papers}', '{surname}'],
    )
  })
})
