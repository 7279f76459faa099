/**
 * Writes the requests for OAuth access tokens. Microsoft 365 takes an application's secret (RFC 6749, 4.4).
 * Google takes a JSON file with a service account's key (RFC 7523) or a refresh token (RFC 6749, 6).
 *
 * Microsoft's client certificates and national clouds are not supported. To create a service account's key,
 * a Google organisation set up since May 2024 must lift the policy `iam.disableServiceAccountKeyCreation`.
 */
import { isIP } from 'node:net'
import { importPKCS8, SignJWT } from 'jose'
import * as z from 'zod'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'

/** A request for a token. */
export interface OAuthGrant {
  readonly url: string
  readonly fields: Readonly<Record<string, string>>
}

const TENANT_NAME = /^[a-z\d][a-z\d.-]*$/i

/** Whether a text is the id or domain of a Microsoft tenant, or the address of its token endpoint. */
export function isTenant(text: string): boolean {
  return TENANT_NAME.test(text) || isSafeEndpoint(text)
}

function isSafeEndpoint(text: string): boolean {
  const { protocol, hostname = '' } = URL.parse(text) ?? {}
  return protocol === 'https:' || (protocol === 'http:' && isThisMachine(hostname))
}

/** The schema of {@link OAuth} in settings files. */
export const OAUTH = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('microsoft').describe('Microsoft 365. The secret is that of an application.'),
    tenant: z
      .string()
      .refine(isTenant, "expected the tenant's id, or its token endpoint with https")
      .describe('For Microsoft: the id or domain of the tenant, or its token endpoint.'),
    clientId: z.string().min(1).describe('For Microsoft: the id of the application.'),
  }),
  z.strictObject({
    kind: z
      .literal('google')
      .describe("Google. The secret is JSON with a service account's key or a refresh token."),
  }),
])

/** The service that issues a mail server's tokens. Its secret takes the place of the password. */
export type OAuth = Readonly<z.infer<typeof OAUTH>>

const TOKEN_URI = z.string().refine(isSafeEndpoint).default('https://oauth2.googleapis.com/token')
const GOOGLE_FILE = z.union([
  z.object({ token_uri: TOKEN_URI, client_email: z.string(), private_key: z.string() }),
  z.object({
    token_uri: TOKEN_URI,
    client_id: z.string(),
    client_secret: z.string(),
    refresh_token: z.string(),
  }),
])

/** Returns the request for a token for the mailbox `user`. Fails with `mail-key-invalid` on a wrong file. */
export async function buildGrant(oauth: OAuth, user: string, secret: string): Promise<OAuthGrant> {
  if (oauth.kind === 'google')
    return buildGoogleGrant(user, secret).catch(() => {
      // The cause is dropped, because a parser's message can quote the secret.
      throw new Refusal('mail-key-invalid', say.mail.errors.googleFile)
    })

  const { tenant, clientId } = oauth
  return {
    url: TENANT_NAME.test(tenant) ? `https://login.microsoftonline.com/${tenant}/oauth2/v2.0/token` : tenant,
    fields: {
      grant_type: 'client_credentials',
      client_id: clientId,
      client_secret: secret,
      scope: 'https://outlook.office365.com/.default',
    },
  }
}

async function buildGoogleGrant(user: string, json: string): Promise<OAuthGrant> {
  const { token_uri: url, ...file } = GOOGLE_FILE.parse(JSON.parse(json))
  if ('refresh_token' in file) return { url, fields: { grant_type: 'refresh_token', ...file } }

  const assertion = await new SignJWT({ scope: 'https://mail.google.com/' })
    .setProtectedHeader({ alg: 'RS256', typ: 'JWT' })
    .setIssuer(file.client_email)
    .setSubject(user)
    .setAudience(url)
    .setIssuedAt()
    .setExpirationTime('30m')
    .sign(await importPKCS8(file.private_key, 'RS256'))
  return { url, fields: { grant_type: 'urn:ietf:params:oauth:grant-type:jwt-bearer', assertion } }
}

/** Whether a server runs on this machine, so that the connection cannot be tapped. */
export function isThisMachine(host: string): boolean {
  return host.toLowerCase() === 'localhost' || (isIP(host) === 4 && host.startsWith('127.')) || host === '::1'
}
