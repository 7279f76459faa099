/**
 * A stand-in for the token endpoints and mail servers of Microsoft 365 and Google Workspace. It follows
 * Microsoft's "Authenticate an IMAP, POP or SMTP connection using OAuth", RFC 7523, and the refusals that users
 * of both services report.
 */
import { generateKeyPairSync, type KeyObject, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { jwtVerify } from 'jose'
import type { SMTPServerOptions } from 'smtp-server'
import type { OAuth } from '../../../apps/office/mail/grants.ts'
import { smtpRejection } from './mail-server.ts'

export const MAILBOX = 'vote@athens.example'
const SECRET = 'green~pears+&.'
const ROBOT = 'desk@robots.example'
export const WAYS = ['client secret', 'service account', 'refresh token'] as const

type Answer = readonly [status: number, body: unknown]

export interface TokenIssuer {
  readonly accounts: Readonly<
    Record<(typeof WAYS)[number], { readonly oauth: OAuth; readonly secret: string }>
  >
  /** The options of a mail server that takes only this service's tokens. */
  readonly smtp: SMTPServerOptions
  /** The valid tokens. */
  readonly tokens: Set<string>
  /** How many seconds a new token is said to last. */
  lifetime: number
  /** If set, the answer to every request. */
  answer?: Answer | undefined
}

let keys: Record<'publicKey' | 'privateKey', KeyObject> | undefined

/** Returns the refusal of a request, if it is wrong. */
async function faultOf(url: string, fields: Record<string, string>): Promise<Answer | undefined> {
  const { grant_type: grant, assertion = '' } = fields
  const no = (error: string, words = ''): Answer => [400, { error, error_description: words }]
  if (url.endsWith('/oauth2/v2.0/token')) {
    if (grant !== 'client_credentials') return no('unsupported_grant_type')
    if (fields.client_id !== 'desk') return no('unauthorized_client', 'AADSTS700016: Application not found')
    if (fields.client_secret !== SECRET) return no('invalid_client', 'AADSTS7000215: Invalid client secret')
    return fields.scope === 'https://outlook.office365.com/.default' ? undefined : no('invalid_scope')
  }
  if (grant === 'refresh_token') {
    if (fields.client_id !== 'desk' || fields.client_secret !== SECRET) return no('invalid_client')
    return fields.refresh_token === '1//fresh'
      ? undefined
      : no('invalid_grant', 'Token has been expired or revoked.')
  }
  if (grant !== 'urn:ietf:params:oauth:grant-type:jwt-bearer') return no('unsupported_grant_type')
  const signed = await jwtVerify(assertion, keys!.publicKey, {
    algorithms: ['RS256'],
    issuer: ROBOT,
    audience: url,
    requiredClaims: ['iat', 'exp'],
  }).catch(() => undefined)
  if (signed === undefined || signed.payload.exp! - signed.payload.iat! > 3600)
    return no('invalid_grant', 'Invalid JWT')
  if (signed.payload.sub !== MAILBOX) return no('invalid_grant', 'Invalid email or User ID')
  return signed.payload.scope === 'https://mail.google.com/' ? undefined : no('invalid_scope')
}

export async function withTokenIssuer(use: (service: TokenIssuer) => Promise<void>): Promise<void> {
  keys ??= generateKeyPairSync('rsa', { modulusLength: 2048 })
  const tokens = new Set<string>()
  const issue = (): Answer => {
    const token = randomBytes(1200).toString('base64url')
    tokens.add(token)
    return [200, { token_type: 'Bearer', access_token: token, expires_in: service.lifetime }]
  }
  const http = createServer(async (request, response) => {
    const isForm = request.headers['content-type']?.startsWith('application/x-www-form-urlencoded')
    const fields = Object.fromEntries(new URLSearchParams(isForm ? await text(request) : ''))
    const [status, body] = service.answer ?? (await faultOf(origin + request.url, fields)) ?? issue()
    if (status === 0) response.destroy()
    else response.writeHead(status, { connection: 'close', location: '/moved' }).end(JSON.stringify(body))
  }).listen(0, '127.0.0.1')
  await once(http, 'listening')
  const origin = `http://127.0.0.1:${(http.address() as AddressInfo).port}`
  const google = (file: object) => ({
    oauth: { kind: 'google' } as const,
    secret: JSON.stringify({ ...file, token_uri: `${origin}/token` }, undefined, 2),
  })
  const service: TokenIssuer = {
    tokens,
    lifetime: 3599,
    accounts: {
      'client secret': {
        oauth: { kind: 'microsoft', tenant: `${origin}/athens/oauth2/v2.0/token`, clientId: 'desk' },
        secret: SECRET,
      },
      'service account': google({
        type: 'service_account',
        client_id: '1',
        client_email: ROBOT,
        private_key: keys.privateKey.export({ type: 'pkcs8', format: 'pem' }),
      }),
      'refresh token': google({ client_id: 'desk', client_secret: SECRET, refresh_token: '1//fresh' }),
    },
    smtp: {
      authOptional: false,
      allowInsecureAuth: true,
      authMethods: ['LOGIN', 'XOAUTH2'],
      onAuth: ({ method, username, accessToken }, _session, done) => {
        if (method !== 'XOAUTH2') done(smtpRejection(550, '5.7.30 Basic authentication is not supported'))
        // Microsoft refuses at once, and Google after a challenge.
        else if (username !== MAILBOX) done(smtpRejection(535, '5.7.3 Authentication unsuccessful'))
        else
          done(
            null,
            tokens.has(accessToken ?? '')
              ? { user: username }
              : { data: { status: '401', schemes: 'bearer', scope: 'https://mail.google.com/' } },
          )
      },
    },
  }
  try {
    await use(service)
  } finally {
    http.close()
  }
}
