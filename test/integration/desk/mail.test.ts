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
import { assertLacks, assertShows, fieldNamed, shows } from '../../support/desk/shows.ts'
import { officeTexts, texts } from '../../support/desk/texts.ts'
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
  while (!shows(await requestPage(url, { cookie }), texts.mail.busy)) await wait(50)
}

describe('e-mails at the desk', () => {
  it("go to a list of only addresses, and say that every ballot is counted, also in a clerk's text", () =>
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
      assert.deepEqual(receivers(server).slice(1).sort(), ['pia@club.example', 'quin@club.example'])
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
        assertLacks(text, [texts.mail.states.refused, '</dt>'])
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
          const missing = oauth.kind === 'google' ? texts.noFile : texts.mailServer.faults.microsoft
          const save = async (more: object): Promise<string> =>
            (
              await browser.send('mail-server', {
                ...settingsOf(server),
                ...oauth,
                signIn: oauth.kind,
                ...more,
              })
            ).text
          assert.match(await save(given('x')), /mail-(token-denied|key-invalid)/)
          assertShows(await save({}), missing)
          assertShows(await save(given(secret)), texts.mailServer.tested())
          assertShows(await browser.open(`mail-server?election=${election}`), texts.mail.secretKnown)
          assertShows(await save({ host: 'localhost' }), missing)
          assertShows(await save({ signIn: 'password', user: 'desk' }), texts.mailServer.faults.password)
          const later = await restart()
          const example = await takeText(later, 'notice')
          assert.ok(example.text.includes(`name="${oauth.kind}"`))
          const send = { election, mailing: 'notice', does: 'send', seen: seenIn(example) }
          assertShows((await later.send('mailing', send)).text, missing)
          await later.send('mailing', { ...send, ...given(secret) })
          assert.equal(server.mails.length, 5)
          for (const name of await readdir(folder, { recursive: true }))
            if (/\.jsonl?$/.test(name))
              assertLacks(await readFile(join(folder, name), 'utf8'), 'green~pears', 'PRIVATE KEY')
          const back = await later.send('mail-server', { ...settingsOf(server), user: 'desk', password: 'x' })
          assertShows(back, officeTexts.mail.errors.passwordOff())
          assertLacks(await readFile(join(folder, 'mail-server.json'), 'utf8'), 'oauth')
        }),
      ))

  it('go out after a test and an example, and the desk knows what became of them', () =>
    withList(
      {
        refuses: (address) => (address.startsWith('fay') ? smtpRejection(550, 'no <such> user') : undefined),
      },
      async ({ browser, server }) => {
        const overview = await browser.open(`mail?election=${election}`)
        assertShows(overview, [texts.mail.withAddress, 4], [texts.mail.without, 2])
        assertShows(overview, 'Dora', 'Eve', 'eve@athens')
        const first = await browser.open(pageOf('notice'))
        assertShows(first, texts.mail.setServer)

        const fields = settingsOf(server)
        const wrong = await browser.send('mail-server', { ...fields, host: 'a b', from: 'x' })
        assertShows(wrong, texts.mailServer.faults.host, texts.badAddress)
        assertShows(await browser.send('mail-server', fields), texts.mailServer.tested())

        const { text: sent } = await sendAll(browser, 'notice')
        assertShows(sent, [texts.mail.states.handed, 3], [texts.mail.states.refused, 1])
        assertShows(sent, '550 no &lt;such&gt; user')
        const people = ['ada@athens.example', 'ben@athens.example', 'BEN@athens.example']
        assert.deepEqual(receivers(server).slice(1), people)
        assertShows(server.mails[1]!.source, 'Ada <b>,')
        const tasks = await browser.open(`election?election=${election}`)
        assertShows(tasks, [texts.elections.tasks.unreached, texts.elections.states.todo])
        assertLacks(tasks, texts.elections.tasks.mail)
      },
    ))

  it('that come back become a task, until the voter is reached or has another address', () =>
    withList({}, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      await sendAll(browser, 'notice')
      const returned = (text: string): Promise<DeskReply> =>
        browser.send('mailing', { election, mailing: 'notice', does: 'returned', returned: text })
      const none = await returned('From: vote@athens.example\nTo: nobody@athens.example')
      assertShows(none, texts.mail.noneFound)
      const delayed = await returned('Final-Recipient: rfc822;ada@athens.example\nAction: delayed')
      assertShows(delayed, texts.mail.noneFailed)
      assert.ok(none.text.includes('To: nobody@'), 'what was pasted is still there')
      assertShows(await returned('Final-Recipient: rfc822;Ben@Athens.example'), [
        texts.mail.states.returned,
        2,
      ])

      const list = await browser.open(`mail?election=${election}`)
      const voterOf = (name: string): string =>
        new RegExp(`<bdi>${name}</bdi>.*?name="voter" value="(\\w+)"`, 's').exec(list.text)?.[1] ?? ''
      const ben = await browser.send('mail', { election, voter: voterOf('Ben') })
      assertShows(ben, '<bdi>Cy</bdi>')
      assertLacks(ben, '<bdi>Ben</bdi>')
      const cy = { election, mailing: 'notice', voter: voterOf('Cy') }
      assertShows(await browser.send('mail-voter', { ...cy, address: 'cy' }), texts.badAddress)
      await browser.send('mail-voter', { ...cy, address: 'cy@athens.example' })
      assert.equal(receivers(server).at(-1), 'cy@athens.example')
      assertLacks(
        await browser.open(`mail?election=${election}`),
        texts.elections.tasks.unreached,
        texts.mail.unreached,
      )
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
      assertShows(text, texts.mail.blocked({ count: 3 }), '5.7.26', 'Ada', '5.7.233', 'Fay')
      assertLacks(
        await browser.open(`mail?election=${election}`),
        texts.elections.tasks.unreached,
        texts.mail.unreached,
      )
      const givenUp = await post({ does: 'returned', returned: 'fay@athens.example' })
      assertShows(givenUp, [texts.mail.states.returned, 1])
      await post({ does: 'send', seen: seenIn(givenUp) })
      assert.deepEqual(receivers(server).slice(5), receivers(server).slice(1, 4))
    }))

  it('go to one voter again, and never to all because a name is unknown', () =>
    withList({}, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      await sendAll(browser, 'notice')
      const { length } = server.mails
      const { text, voter } = await findVoter(browser, election, 'ADA')
      assertShows(text, [texts.mail.one, texts.mail.mailings.notice])
      assertLacks(text, 'mail-voter?')
      assertShows(
        await browser.send('mail-voter', { election, mailing: 'notice', voter }),
        fieldNamed('address'),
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
      assertShows(await browser.open(pageOf(mailing)), officeTexts.mail.warnings.codes)
      await browser.send('mailing', { election, mailing, does: 'agree' })
      const without = { election, mailing, does: 'text', subject: 'Vote', text: 'Good day' }
      assertShows(await browser.send('mailing', without), officeTexts.mail.faults['code-missing'])
      const example = await browser.send('mailing', { ...without, text: '{code}, {link}.' })
      assertShows(example, texts.letters.falseCode)
      await browser.send('mailing', { election, mailing, does: 'reset' })
      assertShows(await sendAll(browser, mailing), texts.mail.needLetters({ count: 2 }), 'Dora', 'Eve')
      const place = join(folder, 'elections', election)
      const codes = await readFile(plainCodes(folder, election, 'credentials.csv'), 'utf8')
      for (const { to, source } of server.mails.slice(1)) {
        const code = new RegExp(`^[^,]*,([\\w-]+),.*${to}`, 'm').exec(codes)?.[1]
        assert.ok(code !== undefined && source.includes(code) && !example.text.includes(code), to)
      }
      const tasks = (): Promise<DeskReply> => browser.open(`election?election=${election}`)
      assertShows(await tasks(), [texts.elections.next, texts.elections.tasks.letters])
      for (const name of ['dora', 'eve']) {
        const { voter } = await findVoter(browser, election, name)
        await browser.send('mail-voter', { election, mailing, voter, address: `${name}@athens.example` })
      }
      assertShows(await tasks(), [texts.elections.tasks.letters, texts.elections.states.done])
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
        assertShows(await browser.send('mail-server', fields), texts.mailServer.faults.password)
        const refused = await browser.send('mail-server', { ...fields, password: 'x' })
        assertShows(refused, officeTexts.mail.errors.loginRefused())
        await browser.send('mail-server', { ...fields, password: 'green pears' })
        const later = await restart()
        const seen = seenIn(await takeText(later, 'notice'))
        const send = { election, mailing: 'notice', does: 'send', seen }
        assertShows(await later.send('mailing', send), texts.mailServer.faults.password)
        assert.equal(server.mails.length, 1)
        await later.send('mailing', { ...send, password: 'green pears' })
        assert.equal(server.mails.length, 5)
        for (const name of await readdir(folder, { recursive: true }))
          if (name.includes('mail')) assertLacks(await readFile(join(folder, name), 'utf8'), 'green pears')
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
        assertShows(await save(change), texts.mailServer.faults.password)
      assert.equal(signIns, 1)
      assertShows(await save({ name: 'Clerk' }), texts.mailServer.tested())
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
        assertShows(await tasks(), [texts.elections.tasks.mail, texts.elections.states.done])
        assert.equal(server.mails.length, 5)
      },
    ))

  it('are no task of reminding if the list has no addresses', () =>
    withMail('name\nAda\nBen\nCy\n', {}, async ({ open }) => {
      const { text } = await (await open()).open(`election?election=${election}`)
      assertShows(text, texts.elections.groups.open)
      assertLacks(text, texts.elections.tasks.remind)
    }))

  it('remind everybody, or only those who have not voted, while people vote', () =>
    withList({}, async ({ browser, server, open }) => {
      await browser.send('mail-server', settingsOf(server))
      assertShows(await browser.open(pageOf('reminder')), texts.mail.notYet)
      const later = await open(1)
      assertShows(await later.open(`election?election=${election}`), texts.elections.tasks.mail)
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
