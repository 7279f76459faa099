/**
 * E-mails to voters at the desk, through a real mail server: test, text, example, sending, and what became of
 * them.
 */

import { strict as assert } from 'node:assert'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { mock } from 'node:test'
import timers, { setTimeout as wait } from 'node:timers/promises'
import type { SMTPServerOptions } from 'smtp-server'
import { type DeskBrowser, type DeskReply, type DeskScene, requestPage } from '../../support/desk/desk.ts'
import {
  ELECTION as election,
  type MailScene,
  settingsOf,
  withMail,
  withMailCodes,
  withMailServer,
} from '../../support/desk/mail-desk.ts'
import { plainCodes } from '../../support/desk/plain-codes.ts'
import { sharedScene } from '../../support/desk/shared-scene.ts'
import { findVoter } from '../../support/desk/voter-page.ts'
import { smtpRejection, type TestMailServer } from '../../support/office/mail-server.ts'
import { withTokenIssuer } from '../../support/office/oauth-mail.ts'

const LIST = `Name;E-mail
Ada <b>;ada@athens.example
Ben;ben@athens.example
Cy;BEN@athens.example
Dora;
Eve;eve@athens
Fay;fay@athens.example
`

const withCodes = sharedScene<[DeskScene]>((use) => withMailCodes(LIST, use))

function withList(
  options: Parameters<typeof withMail>[1],
  use: (scene: MailScene) => Promise<void>,
): Promise<void> {
  return withCodes((scene) => withMailServer(scene, options, use))
}

const pageOf = (mailing: string): string => `mailing?election=${election}&mailing=${mailing}`
const seenIn = ({ text }: DeskReply): string => /name="seen" value="(\w+)"/.exec(text)?.[1] ?? ''

/** Takes the ready text, and returns the page with the example. */
async function takeText(browser: DeskBrowser, mailing: string): Promise<DeskReply> {
  const { text: form } = await browser.open(pageOf(mailing))
  const subject = /name="subject"[^>]* value="([^"]*)"/.exec(form)?.[1] ?? ''
  const text = /<textarea id="text"[^>]*>([^<]*)</.exec(form)?.[1] ?? ''
  return browser.send('mailing', { election, mailing, does: 'text', subject, text })
}

async function sendAll(browser: DeskBrowser, mailing: string): Promise<DeskReply> {
  const seen = seenIn(await takeText(browser, mailing))
  return browser.send('mailing', { election, mailing, does: 'send', seen })
}

const receivers = ({ mails }: TestMailServer): readonly string[] => mails.map(({ to }) => to)

/** Waits until the page of the notice says that the mailing waits for the mail server. */
async function untilBusy({ host, place, cookie }: DeskBrowser): Promise<void> {
  const url = `http://${host}/${place}/${pageOf('notice')}`
  while (!(await requestPage(url, { cookie })).text.includes('try again by itself')) await wait(50)
}

describe('e-mails at the desk', () => {
  it('say that every ballot is counted, also in the text of a clerk', () =>
    withMail('email\npia@club.example\nquin@club.example\n', {}, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      const mailing = { election, mailing: 'notice' }
      const example = await browser.send('mailing', {
        ...mailing,
        does: 'text',
        subject: 'Vote',
        text: 'Soon.',
      })
      await browser.send('mailing', { ...mailing, does: 'send', seen: seenIn(example) })
      const told = server.mails.slice(1).map(({ source }) => source.includes('Every ballot is counted'))
      assert.deepEqual(told, [true, true])
    }))

  it('come in a language that the desk itself does not have', () =>
    withList({}, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      const { text } = await browser.open(`${pageOf('notice')}&language=nl`)
      assert.match(
        text,
        /<html lang="en".*value="nl" lang="nl" selected.*uw brief komt eraan.*Hebt u vragen/s,
      )
    }))

  it('go to a list of nothing but addresses', () =>
    withMail('email\npia@club.example\nquin@club.example\n', {}, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      await sendAll(browser, 'notice')
      assert.deepEqual(receivers(server).slice(1).sort(), ['pia@club.example', 'quin@club.example'])
    }))

  for (const [title, does, isChanged, handed] of [
    ['and then go on', 'try-now', false, 4],
    ['and can be paused', 'pause', false, 0],
    ['but do not go on with other settings', 'try-now', true, 0],
  ] as const)
    it(`wait at a daily limit, ${title}`, () => {
      let tries = 0
      const reacts = (): void => {
        if (++tries === 2) throw smtpRejection(550, '5.4.5 Daily user sending limit exceeded')
      }
      return withList({ reacts }, async ({ browser, server }) => {
        await browser.send('mail-server', settingsOf(server))
        const sending = sendAll(browser, 'notice')
        await Promise.race([sending, untilBusy(browser)])
        if (isChanged) await browser.send('mail-server', { ...settingsOf(server), name: 'Clerk' })
        await browser.send('mailing', { election, mailing: 'notice', does })
        const { text } = await sending
        assert.equal(/Handed over to your mail server<\/dt><dd>(\d)/.exec(text)?.[1] ?? '0', `${handed}`)
        assert.doesNotMatch(text, /Refused<\/dt>/)
        assert.equal(receivers(server).filter((to) => !to.startsWith('clerk@')).length, handed)
      })
    })

  it('go on by themselves a minute after a limit, and after 15 more if it lasts', () => {
    let tries = 0
    const reacts = (): void => {
      if ([3, 4].includes(++tries)) throw smtpRejection(550, '5.4.5 Daily user sending limit exceeded')
    }
    return withList({ reacts }, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      const real = timers.setTimeout
      const skipped: number[] = []
      const timer = mock.method(timers, 'setTimeout', (ms: number, value: unknown, options: object) => {
        if (ms >= 60_000) skipped.push(ms / 60_000)
        return real(ms >= 60_000 ? 0 : ms, value, options)
      })
      syncBuiltinESMExports()
      await sendAll(browser, 'notice').finally(() => {
        timer.mock.restore()
        syncBuiltinESMExports()
      })
      assert.deepEqual(skipped, [1, 15])
      assert.equal(server.mails.length, 5)
    })
  })

  it('have the code outside the link, also if release 0.5 saved a text with only a link', () =>
    withList({}, async ({ browser, server, folder, restart }) => {
      await browser.send('mail-server', settingsOf(server))
      const desk = join(folder, 'desk.json')
      await writeFile(
        desk,
        JSON.stringify({ ...JSON.parse(await readFile(desk, 'utf8')), page: ['https://v.example/'] }),
      )
      const saved = { version: 1, texts: { codes: { subject: 'Vote', text: '{link}\n' } }, agreed: ['codes'] }
      await writeFile(join(folder, 'elections', election, 'mail.json'), JSON.stringify(saved))
      const later = await restart()
      const seen = seenIn(await later.open(pageOf('codes')))
      await later.send('mailing', { election, mailing: 'codes', does: 'send', seen })
      assert.equal(server.mails.length, 5)
      assert.match(server.mails[1]!.source, /https:\/\/v\.example\/\S*#\w+\s+\w{5}-\w{6}-\w{5}-\w{6}\s/)
    }))

  for (const way of ['client secret', 'service account'] as const)
    it(`go out by OAuth with a ${way}, which is never saved or sent as a password`, () =>
      withTokenIssuer(({ smtp, accounts }) =>
        withList(smtp, async ({ browser, server, folder, restart }) => {
          const { oauth, secret } = accounts[way]
          const given = (text: string) => ({
            [oauth.kind]: oauth.kind === 'google' ? Buffer.from(text) : text,
          })
          const missing = /Paste the client secret|Choose a file/
          const save = async (more: object): Promise<string> =>
            (
              await browser.send('mail-server', {
                ...settingsOf(server),
                ...oauth,
                signIn: oauth.kind,
                ...more,
              })
            ).text
          assert.match(await save(given('x')), /may be wrong or expired|not a valid key file/)
          assert.match(await save({}), missing)
          assert.match(await save(given(secret)), /has accepted the test e-mail/)
          assert.match((await browser.open(`mail-server?election=${election}`)).text, /still remembers this/)
          assert.match(await save({ host: 'localhost' }), missing)
          assert.match(await save({ signIn: 'password', user: 'desk' }), /Type the password/)
          const later = await restart()
          const example = await takeText(later, 'notice')
          assert.ok(example.text.includes(`name="${oauth.kind}"`))
          const send = { election, mailing: 'notice', does: 'send', seen: seenIn(example) }
          assert.match((await later.send('mailing', send)).text, missing)
          await later.send('mailing', { ...send, ...given(secret) })
          assert.equal(server.mails.length, 5)
          for (const name of await readdir(folder, { recursive: true }))
            if (/\.jsonl?$/.test(name))
              assert.doesNotMatch(await readFile(join(folder, name), 'utf8'), /green~pears|PRIVATE KEY/)
          const back = await later.send('mail-server', { ...settingsOf(server), user: 'desk', password: 'x' })
          assert.match(back.text, /you can choose OAuth/)
          assert.doesNotMatch(await readFile(join(folder, 'mail-server.json'), 'utf8'), /oauth/)
        }),
      ))

  it('go out after a test and an example, and the desk knows what became of them', () =>
    withList(
      {
        refuses: (address) => (address.startsWith('fay') ? smtpRejection(550, 'no <such> user') : undefined),
      },
      async ({ browser, server }) => {
        const overview = await browser.open(`mail?election=${election}`)
        assert.match(
          overview.text,
          /with an e-mail address<\/dt><dd>4<.*without an e-mail address<\/dt><dd>2</s,
        )
        assert.match(overview.text, /Dora.*Eve.*eve@athens/s)
        const first = await browser.open(pageOf('notice'))
        assert.match(first.text, /Set up the mail server/)

        const fields = settingsOf(server)
        const wrong = await browser.send('mail-server', { ...fields, host: 'a b', from: 'x' })
        assert.match(wrong.text, /Type the name of the server.*Type an e-mail address/s)
        assert.match(
          (await browser.send('mail-server', fields)).text,
          /has accepted the test e-mail to clerk@/,
        )

        const { text: sent } = await sendAll(browser, 'notice')
        assert.match(sent, /Handed over to your mail server<\/dt><dd>3<.*Refused<\/dt><dd>1</s)
        assert.match(sent, /550 no &lt;such&gt; user/)
        const people = ['ada@athens.example', 'ben@athens.example', 'BEN@athens.example']
        assert.deepEqual(receivers(server).slice(1), people)
        assert.match(server.mails[1]!.source, /Good day Ada <b>,/)
        const tasks = await browser.open(`election?election=${election}`)
        assert.match(tasks.text, /you cannot reach by e-mail<.*>To do</s)
        assert.doesNotMatch(tasks.text, /Send e-mails to the voters/)
      },
    ))

  it('that come back become a task, until the voter is reached or has another address', () =>
    withList({}, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      await sendAll(browser, 'notice')
      const returned = (text: string): Promise<DeskReply> =>
        browser.send('mailing', { election, mailing: 'notice', does: 'returned', returned: text })
      const none = await returned('From: vote@athens.example\nTo: nobody@athens.example')
      assert.match(none.text, /does not contain any address that the e-mail was sent to/)
      const delayed = await returned('Final-Recipient: rfc822;ada@athens.example\nAction: delayed')
      assert.match(delayed.text, /may only be delayed/)
      assert.ok(none.text.includes('To: nobody@'), 'what was pasted is still there')
      assert.match(
        (await returned('Final-Recipient: rfc822;Ben@Athens.example')).text,
        /Returned<\/dt><dd>2</,
      )

      const list = await browser.open(`mail?election=${election}`)
      const voterOf = (name: string): string =>
        new RegExp(`<bdi>${name}</bdi>.*?name="voter" value="(\\w+)"`, 's').exec(list.text)?.[1] ?? ''
      const ben = await browser.send('mail', { election, voter: voterOf('Ben') })
      assert.match(ben.text, /<bdi>Cy<\/bdi>/)
      assert.doesNotMatch(ben.text, /<bdi>Ben<\/bdi>/)
      const cy = { election, mailing: 'notice', voter: voterOf('Cy') }
      assert.match(
        (await browser.send('mail-voter', { ...cy, address: 'cy' })).text,
        /Type an e-mail address/,
      )
      await browser.send('mail-voter', { ...cy, address: 'cy@athens.example' })
      assert.equal(receivers(server).at(-1), 'cy@athens.example')
      assert.doesNotMatch((await browser.open(`mail?election=${election}`)).text, /you cannot reach/)
    }))

  it('that come back because of the sender mark no voter, and go out again together', () =>
    withList({}, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      await sendAll(browser, 'notice')
      const post = (fields: object): Promise<DeskReply> =>
        browser.send('mailing', { election, mailing: 'notice', ...fields })
      const returned = Object.entries({ ada: '5.7.233', ben: '5.7.26', fay: '5.7.26' })
        .map(([name, status]) => `Final-Recipient: rfc822;${name}@athens.example\nStatus: ${status}\n\n`)
        .join('')
      const { text } = await post({ does: 'returned', returned })
      assert.match(text, /3 e-mails were refused because of the sender.*5\.7\.26.*Ada.*5\.7\.233.*Fay/s)
      assert.doesNotMatch((await browser.open(`mail?election=${election}`)).text, /you cannot reach/)
      const givenUp = await post({ does: 'returned', returned: 'fay@athens.example' })
      assert.match(givenUp.text, /Returned<\/dt><dd>1</)
      await post({ does: 'send', seen: seenIn(givenUp) })
      assert.deepEqual(receivers(server).slice(5), receivers(server).slice(1, 4))
    }))

  it('go to one voter again, and never to all because a name is unknown', () =>
    withList({}, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      await sendAll(browser, 'notice')
      const { length } = server.mails
      const { text, voter } = await findVoter(browser, election, 'ADA')
      assert.match(text, /Resend to one voter: Notice/)
      assert.doesNotMatch(text, /mail-voter\?/, 'no address names the voter')
      assert.match(
        (await browser.send('mail-voter', { election, mailing: 'notice', voter })).text,
        /name="address"/,
      )
      const again = { election, mailing: 'notice', address: 'ada@athens.example' }
      for (const unknown of ['', '00', 'all']) await browser.send('mail-voter', { ...again, voter: unknown })
      assert.equal(server.mails.length, length)
      await browser.send('mail-voter', { ...again, voter })
      assert.deepEqual(receivers(server).slice(length), ['ada@athens.example'])
    }))

  it('bring the codes only after a warning, and to the voters whose codes they are', () =>
    withList({}, async ({ browser, server, folder }) => {
      await browser.send('mail-server', settingsOf(server))
      const mailing = 'codes'
      assert.match(
        (await browser.open(pageOf(mailing))).text,
        /Anybody who reads one of these e-mails can vote/,
      )
      await browser.send('mailing', { election, mailing, does: 'agree' })
      const without = { election, mailing, does: 'text', subject: 'Vote', text: 'Good day' }
      assert.match((await browser.send('mailing', without)).text, /must include \{code\}\. The link/)
      const example = await browser.send('mailing', { ...without, text: '{code}, {link}.' })
      assert.match(example.text, /The code in this example is invented/)
      await browser.send('mailing', { election, mailing, does: 'reset' })
      assert.match((await sendAll(browser, mailing)).text, /2 voters need a letter.*Dora.*Eve/s)
      const place = join(folder, 'elections', election)
      const codes = await readFile(plainCodes(folder, election, 'credentials.csv'), 'utf8')
      for (const { to, source } of server.mails.slice(1)) {
        const code = new RegExp(`^[^,]*,([\\w-]+),.*${to}`, 'm').exec(codes)?.[1]
        assert.ok(code !== undefined && source.includes(code) && !example.text.includes(code), to)
      }
      const tasks = (): Promise<DeskReply> => browser.open(`election?election=${election}`)
      assert.match((await tasks()).text, /Next: Print the letters/)
      for (const name of ['dora', 'eve']) {
        const { voter } = await findVoter(browser, election, name)
        await browser.send('mail-voter', { election, mailing, voter, address: `${name}@athens.example` })
      }
      assert.match((await tasks()).text, /Print the letters<.{0,60}>Done</s)
      for (const name of (await readdir(place)).filter((one) => one.startsWith('mail')))
        assert.doesNotMatch(await readFile(join(place, name), 'utf8'), /\w{5}-\w{6}-\w{5}-\w{6}/, name)
    }))

  it('need the password once, which never reaches the disk', () =>
    withList(
      {
        authOptional: false,
        allowInsecureAuth: true,
        onAuth: ({ password }, _session, done) =>
          password === 'green pears' ? done(null, { user: 'desk' }) : done(smtpRejection(535, 'wrong')),
      },
      async ({ browser, server, folder, restart }) => {
        const fields = { ...settingsOf(server), user: 'desk' }
        assert.match(
          (await browser.send('mail-server', fields)).text,
          /Type the password for the mail server/,
        )
        const refused = await browser.send('mail-server', { ...fields, password: 'x' })
        assert.match(refused.text, /refuses the username or password/)
        await browser.send('mail-server', { ...fields, password: 'green pears' })
        const later = await restart()
        const seen = seenIn(await takeText(later, 'notice'))
        const send = { election, mailing: 'notice', does: 'send', seen }
        assert.match((await later.send('mailing', send)).text, /Type the password for the mail server/)
        assert.equal(server.mails.length, 1)
        await later.send('mailing', { ...send, password: 'green pears' })
        assert.equal(server.mails.length, 5)
        for (const name of await readdir(folder, { recursive: true }))
          if (name.includes('mail'))
            assert.doesNotMatch(await readFile(join(folder, name), 'utf8'), /green pears/)
      },
    ))

  it('need the password again for another server, encryption or user', () => {
    let signIns = 0
    const onAuth: SMTPServerOptions['onAuth'] = (_auth, _session, done) => {
      signIns++
      done(null, { user: 'desk' })
    }
    return withList({ allowInsecureAuth: true, onAuth }, async ({ browser, server }) => {
      const save = async (more: object): Promise<string> =>
        (await browser.send('mail-server', { ...settingsOf(server), user: 'desk', ...more })).text
      await save({ password: 'green pears' })
      for (const change of [{ host: 'localhost' }, { encryption: 'none' }, { user: 'mayor' }])
        assert.match(await save(change), /Type the password for the mail server/)
      assert.equal(signIns, 1)
      assert.match(await save({ name: 'Clerk' }), /has accepted the test e-mail/)
    })
  })

  it('are in doubt if the connection broke off, until the clerk decides', () =>
    withList(
      { reacts: ({ to }, drop) => void (to === 'ben@athens.example' && drop()) },
      async ({ browser, server }) => {
        await browser.send('mail-server', settingsOf(server))
        const page = await sendAll(browser, 'notice')
        assert.match(page.text, /One e-mail may have been sent.*<bdi>Ben<.*handed over.*<dd>3</is)
        const tasks = (): Promise<DeskReply> => browser.open(`election?election=${election}`)
        assert.match((await tasks()).text, /Send e-mails to the voters<.{0,60}><\/span>/s)
        await browser.send('mailing', { election, mailing: 'notice', does: 'was-sent' })
        assert.match((await tasks()).text, /Send e-mails to the voters<.{0,60}>Done</s)
        assert.equal(server.mails.length, 5)
      },
    ))

  it('are no task of reminding if the list has no addresses', () =>
    withMail('name\nAda\nBen\nCy\n', {}, async ({ open }) => {
      const { text } = await (await open()).open(`election?election=${election}`)
      assert.match(text, /Voting now/)
      assert.doesNotMatch(text, /Remind the voters/)
    }))

  it('remind everybody, or only those who have not voted, while people vote', () =>
    withList({}, async ({ browser, server, open }) => {
      await browser.send('mail-server', settingsOf(server))
      assert.match((await browser.open(pageOf('reminder'))).text, /once voting has begun/)
      const later = await open(1)
      assert.match((await later.open(`election?election=${election}`)).text, /Send e-mails to the voters/)
      await sendAll(later, 'reminder')
      assert.equal(server.mails.length, 5)
      const again = await later.open(pageOf('reminder'))
      const round = /name="round" value="(\d)"/.exec(again.text)?.[1] ?? ''
      await later.send('mailing', { election, mailing: 'reminder', does: 'anew', round })
      await later.send('mailing', { election, mailing: 'reminder', does: 'anew', round })
      const seen = seenIn(await later.open(pageOf('reminder')))
      await later.send('mailing', { election, mailing: 'reminder', does: 'send', seen })
      assert.equal(server.mails.length, 9)
      await later.send('mailing', { election, mailing: 'absent', does: 'agree' })
      await sendAll(later, 'absent')
      const absent = ['ada@athens.example', 'BEN@athens.example', 'fay@athens.example']
      assert.deepEqual(
        receivers(server).slice(9),
        absent,
        'Ben has voted, and Cy with the same address has not',
      )
    }))
})
