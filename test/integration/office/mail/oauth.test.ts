/** Signing in to a mail server by XOAUTH2, at stand-ins for Microsoft 365 and Google Workspace. */

import { strict as assert } from 'node:assert'
import { inspect } from 'node:util'
import { buildGrant, isTenant } from '../../../../apps/office/mail/grants.ts'
import { TOKEN_MARGIN_MS, TOKEN_RESPONSE_BYTES_MAX } from '../../../../apps/office/mail/limits.ts'
import { MailConnection, type MailServer } from '../../../../apps/office/mail/server.ts'
import { AccessToken } from '../../../../apps/office/mail/token.ts'
import { assertLacks, assertShows, naming, withCode } from '../../../support/doors/outcomes.ts'
import { aMailServer, smtpRejection, type TestMailServer } from '../../../support/office/mail-server.ts'
import { MAILBOX, type TokenIssuer, WAYS, withTokenIssuer } from '../../../support/office/oauth-mail.ts'

type Send = (changes?: { readonly user?: string; readonly secret?: string }) => Promise<unknown>

function withAccount(
  way: (typeof WAYS)[number],
  use: (send: Send, service: TokenIssuer, server: TestMailServer) => Promise<void>,
  options: TokenIssuer['smtp'] = {},
): Promise<void> {
  return withTokenIssuer(async (service) => {
    const server = await aMailServer({ ...service.smtp, ...options })
    const account = service.accounts[way]
    const token = new AccessToken()
    const send: Send = async ({ user = MAILBOX, secret = account.secret } = {}) => {
      const connection = await MailConnection.open(
        { ...server.settings, user, oauth: account.oauth },
        secret,
        token,
      )
      return connection
        .send('ada@athens.example', { subject: 'Vote', text: 'Good day' })
        .finally(() => connection.close())
    }
    await use(send, service, server).finally(() => server.stop())
  })
}

describe('signing in to a mail server by OAuth', () => {
  for (const way of WAYS)
    it(`works with a ${way}`, () =>
      withAccount(way, async (send) => assert.deepEqual(await send(), { what: 'handed' })))

  it('keeps a token until it is withdrawn or expires soon', () =>
    withAccount('service account', async (send, service, { mails }) => {
      await send()
      await send()
      assert.equal(service.tokens.size, 1)
      service.tokens.clear()
      service.lifetime = TOKEN_MARGIN_MS / 1000
      await send()
      await send()
      assert.deepEqual([service.tokens.size, mails.length], [2, 4])
    }))

  it('names the cause of each failure', () =>
    withAccount('client secret', async (send, service) => {
      await assert.rejects(send({ secret: 'x' }), withCode('mail-token-denied'))
      const no = (error: string, words: string): object => ({ error, error_description: words })
      for (const [status, body, code, message] of [
        [
          401,
          no('invalid_client', 'AADSTS7000222: expired.\r\nTrace'),
          'mail-token-denied',
          'AADSTS7000222: expired. Trace',
        ],
        [400, no('unauthorized_client', 'AADSTS700016'), 'mail-token-denied', 'tenant'],
        [
          401,
          no('unauthorized_client', 'not authorized for any of the scopes'),
          'mail-token-denied',
          'delegation',
        ],
        [400, no('invalid_grant', 'Check your iat and exp values'), 'mail-token-denied', 'clock'],
        [503, '', 'mail-busy', 503],
        [307, '', 'mail-token-unreachable', 307],
        [0, '', 'mail-token-unreachable', 'HTTPS_PROXY'],
        [200, { access_token: 'a'.repeat(TOKEN_RESPONSE_BYTES_MAX) }, 'mail-token-unreachable', 'OAuth'],
        [200, { access_token: 'unknown' }, 'mail-token-refused', 535],
      ] as const) {
        service.answer = [status, body]
        await assert.rejects(send(), withCode(code, message))
      }
      service.answer = undefined
      await assert.rejects(
        send({ user: 'ben@athens.example' }),
        withCode('mail-token-refused', 'ben@', '535 5.7.3'),
      )
    }))

  it('hides a secret that a refusal repeats, also in part', () =>
    withTokenIssuer(async (service) => {
      const { oauth, secret } = service.accounts['client secret']
      const failure = (server: MailServer): Promise<unknown> =>
        MailConnection.open(server, secret).catch(inspect)
      for (const method of ['XOAUTH2', 'PLAIN', 'LOGIN']) {
        const sent = (): string => server.heard().trim().split(/\s/).at(-1)!.slice(0, 100)
        const server: TestMailServer = await aMailServer({
          ...service.smtp,
          authMethods: [method],
          // `heard` gets the line only after this hook.
          onAuth: (_auth, _session, done) =>
            void setImmediate(() => done(smtpRejection(535, `5.7.8 "${sent()}" is wrong`))),
        })
        const settings = { ...server.settings, user: MAILBOX, ...(method === 'XOAUTH2' && { oauth }) }
        const error = String(await failure(settings).finally(() => server.stop()))
        assertShows(error, '535 5.7.8 [hidden] is wrong')
        assert.ok(!error.includes(sent()), method)
      }
      const repeated = `${secret} in ${new URLSearchParams({ secret })}`
      service.answer = [400, { error: 'invalid_client', error_description: repeated }]
      await assert.rejects(new AccessToken().renew(oauth, MAILBOX, secret), naming('[hidden] in [hidden]'))
    }))

  it('names security defaults if Microsoft 365 allows no log-in by SMTP', () =>
    withAccount(
      'client secret',
      (send) => assert.rejects(send(), withCode('mail-sign-in-off', 'security defaults')),
      {
        onAuth: (_auth, _session, done) =>
          done(smtpRejection(535, '5.7.139 SmtpClientAuthentication is disabled')),
      },
    ))

  it('gives no token to a server that does not offer XOAUTH2', () =>
    withAccount(
      'client secret',
      async (send, _service, { heard }) => {
        await assert.rejects(send(), withCode('mail-token-refused', 'XOAUTH2'))
        assertLacks(heard(), 'AUTH')
      },
      { authMethods: ['PLAIN'] },
    ))

  it('writes requests to the usual endpoints, and refuses a wrong file without quoting it', async () => {
    const microsoft = await buildGrant(
      { kind: 'microsoft', tenant: 'athens.example', clientId: 'a' },
      MAILBOX,
      'b',
    )
    assert.equal(microsoft.url, 'https://login.microsoftonline.com/athens.example/oauth2/v2.0/token')
    assert.deepEqual(['', '..', 'a/b', 'http://athens.example/'].filter(isTenant), [])
    const file = { client_id: 'a', client_secret: 'pears', refresh_token: 'c' }
    assert.equal(
      (await buildGrant({ kind: 'google' }, MAILBOX, JSON.stringify(file))).url,
      'https://oauth2.googleapis.com/token',
    )
    const wrong = [
      { web: file },
      { ...file, token_uri: 'http://athens.example/' },
      { client_email: 'a', private_key: 'pears' },
    ]
    for (const secret of ['pears', ...wrong.map((one) => JSON.stringify(one))]) {
      const error = await buildGrant({ kind: 'google' }, MAILBOX, secret).catch(inspect)
      assertShows(String(error), 'mail-key-invalid')
      assertLacks(String(error), 'pears')
    }
  })
})
