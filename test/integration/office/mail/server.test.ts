/** One connection to a mail server: what arrives there, and what is said when it refuses. */

import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import dns from 'node:dns'
import { readFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { mock } from 'node:test'
import { promisify } from 'node:util'
import {
  addressKey,
  extractAddresses,
} from '../../../../apps/office/importing/voters/addresses/mail-addresses.ts'
import {
  connectionOptions,
  greetingName,
  MailConnection,
  type MailServer,
} from '../../../../apps/office/mail/server.ts'
import { assertLacks, assertShows, withCode } from '../../../support/doors/outcomes.ts'
import { aMailServer, smtpRejection, type TestMailServer } from '../../../support/office/mail-server.ts'
import { ROOT } from '../../../support/source/source-files.ts'

const CERTIFICATE = join(ROOT, 'test/fixtures/certificates/local.pem')
const KEY = join(ROOT, 'test/fixtures/certificates/local.key')
const MAIL = { subject: 'Vote', text: 'Good day' }

async function withServer(
  options: Parameters<typeof aMailServer>[0],
  use: (server: TestMailServer) => Promise<void>,
): Promise<void> {
  const server = await aMailServer(options)
  try {
    await use(server)
  } finally {
    await server.stop()
  }
}

/** Sends an e-mail to Ada. */
async function send(settings: MailServer, password = '', mail: typeof MAIL = MAIL): Promise<string> {
  const connection = await MailConnection.open(settings, password)
  try {
    return (await connection.send('ada@athens.example', mail)).what
  } finally {
    connection.close()
  }
}

describe('the mail server of an office', () => {
  it('gets a plain text from the sender, with answers to the clerk', () =>
    withServer({}, async ({ settings, mails }) => {
      const text = 'Καλημέρα Ada <b>,\n.\nwww\n'
      assert.equal(await send(settings, '', { subject: 'Abstimmung für Ådå', text }), 'handed')
      const [mail] = mails
      assert.equal(mail?.to, 'ada@athens.example')
      assert.equal(mail.from, 'vote@athens.example')
      const [head = '', body = ''] = mail.source.split('\r\n\r\n')
      assertShows(head, 'From: Town hall <vote@athens.example>')
      assertShows(head, 'Reply-To: clerk@athens.example')
      assertShows(head, 'Auto-Submitted: auto-generated')
      assertShows(head, 'Content-Type: text/plain; charset=utf-8')
      assertLacks(head, 'multipart', 'html')
      const decoded = /base64/.test(head)
        ? Buffer.from(body, 'base64').toString()
        : Buffer.from(
            body
              .replace(/=\r\n/g, '')
              .replace(/=([0-9A-F]{2})/g, (_, hex) => String.fromCharCode(parseInt(hex, 16))),
            'latin1',
          ).toString()
      assert.equal(decoded.replace(/\r\n/g, '\n').trim(), text.trim())
    }))

  it('must encrypt unless it is on this machine, or the clerk says otherwise', () => {
    const settings = { host: 'mail.athens.example', port: 587, encryption: 'starttls' } as MailServer
    const optionsOf = (more: Partial<MailServer>): readonly unknown[] => {
      const { secure, requireTLS, ignoreTLS } = connectionOptions({ ...settings, ...more })
      return [secure, requireTLS, ignoreTLS]
    }
    assert.deepEqual(optionsOf({}), [false, true, false])
    assert.deepEqual(optionsOf({ host: '127.0.0.1' }), [false, false, true])
    assert.deepEqual(optionsOf({ host: '127.0.0.1.athens.example' }), [false, true, false])
    assert.deepEqual(optionsOf({ encryption: 'tls' }), [true, false, false])
    assert.deepEqual(optionsOf({ encryption: 'none' }), [false, false, true])
  })

  it('is asked for user and password only if the clerk has a user', () => {
    const onAuth = (
      { username, password }: { username?: string | undefined; password?: string | null | undefined },
      _session: unknown,
      done: (error: Error | null, response?: { user: string }) => void,
    ): void =>
      username === 'ada' && password === 'secret'
        ? done(null, { user: 'ada' })
        : done(smtpRejection(535, 'wrong'))
    return withServer({ authOptional: false, allowInsecureAuth: true, onAuth }, async ({ settings }) => {
      assert.equal(await send({ ...settings, user: 'ada' }, 'secret'), 'handed')
      await assert.rejects(send({ ...settings, user: 'ada' }, 'Secret'), { code: 'mail-login-refused' })
      await assert.rejects(send({ ...settings, user: 'ada' }, ''), { code: 'mail-login-refused' })
      await assert.rejects(send(settings), { code: 'mail-login-missing' })
    })
  })

  it('is greeted with a full name', () => {
    for (const machine of ['DESKTOP-7', 'Adas-Mac.local', '127.0.0.1'])
      assert.equal(greetingName(machine, 'vote@müller.example'), 'xn--mller-kva.example')
    assert.equal(greetingName('desk.athens.example', 'vote@athens.example'), 'desk.athens.example')
    let heard = ''
    return withServer(
      {
        onMailFrom: (_address, session, done) => {
          heard = session.hostNameAppearsAs
          done()
        },
      },
      async ({ settings }) => {
        await send(settings)
        assert.equal(heard, greetingName(hostname(), settings.from))
      },
    )
  })

  it('gets international domains in ASCII, which still name the voter when they come back', () =>
    withServer({ hideSMTPUTF8: true }, async ({ settings, heard }) => {
      const connection = await MailConnection.open({ ...settings, from: 'vote@köln.example' }, '')
      await connection.send("pia.o'neil@Müller.example", MAIL).finally(() => connection.close())
      assertShows(heard(), 'MAIL FROM:<vote@xn--kln-sna.example>')
      assertShows(heard(), "RCPT TO:<pia.o'neil@xn--mller-kva.example>")
      assert.ok(extractAddresses(heard()).has(addressKey("pia.o'neil@Müller.example")))
    }))

  for (const [number, words, expected] of [
    [550, '5.4.5 Daily user sending limit exceeded', 'mail-busy'],
    [554, '5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException', 'mail-busy'],
    [554, '5.2.0 the limit of this sender for today is reached', 'mail-busy'],
    [454, 'Throttling failure: Daily message quota exceeded', 'mail-busy'],
    [554, '5.2.0 STOREDRV.Submission.Exception:SendAsDeniedException', 'mail-sender-refused'],
    [550, '5.7.233 the tenant is over its daily limit for external mail', 'mail-busy'],
    [421, '4.4.2 too many in this minute', 'mail-busy'],
    [550, '5.1.8 Access denied, bad outbound sender', 'mail-sender-refused'],
    [554, '5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException', 'mail-sender-refused'],
    [550, '5.2.251 Sender throttled', 'mail-sender-refused'],
    [550, '5.2.255 Sender throttled', 'mail-sender-refused'],
    [550, '5.7.26 the sender is unauthenticated', 'later'],
    [554, '5.7.1 Relay access denied', 'later'],
    [450, '5.1.1 unknown for now', 'later'],
    [550, '5.7.1 No such user!', 'refused'],
    [554, '5.2.0 mailbox is over its limit', 'refused'],
    [552, '5.2.2 quota exceeded', 'refused'],
    [550, '5.1.2 <SendAsDenied@athens.example>: Domain not found', 'refused'],
    [550, '5.1.1 <SubmissionQuotaExceeded@athens.example>: User unknown', 'refused'],
  ] as const)
    it(`means ${expected} by "${words}"`, () =>
      withServer({ reacts: () => Promise.reject(smtpRejection(number, words)) }, async ({ settings }) =>
        assert.equal(await send(settings).catch(({ code }) => code), expected),
      ))

  for (const [number, words, code] of [
    [550, '5.7.30 Basic authentication is not supported', 'mail-password-off'],
    [535, '5.7.139 basic authentication is disabled', 'mail-password-off'],
    [535, '5.7.139 SmtpClientAuthentication is disabled for the Tenant', 'mail-sign-in-off'],
    [535, "5.7.139 user is locked by your organization's security defaults policy", 'mail-sign-in-off'],
    [534, '5.7.9 Application-specific password required', 'mail-password-off'],
    [504, '5.7.4 Unrecognized authentication type', 'mail-password-off'],
    [535, '5.7.139 the user credentials were incorrect', 'mail-login-refused'],
    [454, '4.7.0 Too many login attempts', 'mail-busy'],
  ] as const)
    it(`means ${code} by "${words}" at the log-in`, () =>
      withServer(
        { allowInsecureAuth: true, onAuth: (_auth, _session, done) => done(smtpRejection(number, words)) },
        ({ settings }) => assert.rejects(send({ ...settings, user: 'ada' }, 'secret'), { code }),
      ))

  it("is trusted if one of the machine's authorities has signed its certificate", () =>
    withServer(
      { secure: true, cert: readFileSync(CERTIFICATE), key: readFileSync(KEY) },
      async ({ settings }) => {
        const program = `
        const { MailConnection } = await import('./apps/office/mail/server.ts')
        ;(await MailConnection.open(${JSON.stringify({ ...settings, encryption: 'tls' })}, '')).close()`
        const options = { cwd: ROOT, env: { SSL_CERT_FILE: CERTIFICATE } }
        await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program], options)
      },
    ))

  it('is called too old if it has only TLS 1.0', () =>
    withServer(
      { secure: true, minVersion: 'TLSv1', maxVersion: 'TLSv1', ciphers: 'DEFAULT@SECLEVEL=0' },
      ({ settings }) => assert.rejects(send({ ...settings, encryption: 'tls' }), { code: 'mail-tls-old' }),
    ))

  it('is looked up in the hosts file before the DNS', () =>
    withServer({}, async ({ settings }) => {
      const answer = (_: string, done: (error: null, addresses: string[]) => void) =>
        done(null, ['127.0.0.2'])
      for (const name of ['resolve4', 'resolve6'] as const) mock.method(dns.Resolver.prototype, name, answer)
      assert.equal(await send({ ...settings, host: 'localhost' }).finally(() => mock.restoreAll()), 'handed')
    }))

  it('says in words why nothing can be sent', async () => {
    let port = 0
    await withServer(
      { onMailFrom: (_address, _session, done) => done(smtpRejection(553, 'not yours')) },
      async ({ settings }) => {
        port = settings.port
        await assert.rejects(send(settings), withCode('mail-sender-refused', 'vote@athens', 'not yours'))
        await assert.rejects(send({ ...settings, encryption: 'tls' }), { code: 'mail-encryption' })
      },
    )
    await withServer({ disabledCommands: ['AUTH', 'STARTTLS'] }, ({ settings }) =>
      assert.rejects(send({ ...settings, user: 'ada' }, 'x'), { code: 'mail-login-unavailable' }),
    )
    await withServer({ secure: true }, async ({ settings }) => {
      await assert.rejects(send({ ...settings, encryption: 'tls' }), { code: 'mail-certificate' })
      // The server has stopped, so nobody listens on its port.
      await assert.rejects(send({ ...settings, port }), { code: 'mail-unreachable' })
    })
    await withServer(
      { onMailFrom: (_address, _session, done) => done(smtpRejection(452, 'too many')) },
      ({ settings }) => assert.rejects(send(settings), { code: 'mail-busy' }),
    )
  })
})
