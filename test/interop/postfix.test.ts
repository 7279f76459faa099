/** The clerk's desk sends e-mails through Postfix, and reads the e-mails that Postfix returns. */
import { strict as assert } from 'node:assert'
import { ELECTION as election, settingsOf, withMail } from '../support/desk/mail-desk.ts'
import { skipWithout } from '../support/programs/needs.ts'
import { postfixNeed, withPostfix } from '../support/programs/postfix.ts'

const LIST = `Name;E-mail
Pia;pia.o'neil@athens.example
Neil;neil@athens.example
Max;max+vote@müller.example
Zoe;zoë@athens.example
Clerk;clerk@athens.example
`
const MAILBOXES = ['vote', 'clerk', 'neil'].map((name) => `${name}@athens.example`)

describe('e-mails through Postfix', () => {
  before(function () {
    skipWithout(this, postfixNeed())
  })

  it('arrive or come back, and the desk marks exactly the voters who were not reached', () =>
    withPostfix(MAILBOXES, ({ port, mailbox }) =>
      withMail(LIST, {}, async ({ browser, server }) => {
        await browser.send('mail-server', { ...settingsOf(server), port: `${port}` })
        const post = async (fields: Record<string, string>): Promise<string> =>
          (await browser.send('mailing', { election, mailing: 'notice', ...fields })).text
        const example = await post({
          does: 'text',
          subject: 'Vote',
          text: 'Dear {voter}, ask clerk@athens.example.',
        })
        const seen = /name="seen" value="(\w+)"/.exec(example)?.[1] ?? ''
        assert.match(await post({ does: 'send', seen }), /Handed over to your mail server<\/dt><dd>5</)
        await mailbox('neil@athens.example', /Dear Neil/)
        const returned = await mailbox('vote@athens.example', /(?:Dear \w+, ask.*){3}/s)

        assert.match(await post({ does: 'returned', returned }), /Returned<\/dt><dd>3</)
        assert.match((await browser.open(`mail?election=${election}`)).text, />Pia<.*>Max<.*>Zoe</s)
      }),
    ))
})
