/** Gets and renews the OAuth access token with which a desk signs in to the mail server (RFC 6749, 5). */

import * as z from 'zod'
import { jsonOf } from '../../../core/base/bytes.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { readAtMost } from '../base/files/read-write.ts'
import { fetchThroughProxy } from '../network/proxy-fetch.ts'
import { buildGrant, type OAuth, type OAuthGrant } from './grants.ts'
import { CONNECT_TIMEOUT_MS, TOKEN_MARGIN_MS, TOKEN_RESPONSE_BYTES_MAX } from './limits.ts'
import { redact } from './smtp-errors.ts'

const ISSUED = z.object({ access_token: z.string().min(1), expires_in: z.number().catch(0) })
const DENIED = z.object({ error: z.string(), error_description: z.string().catch('') })

/** The token of one mailbox. */
export class AccessToken {
  #value: string | undefined
  #renewAt = 0

  /** The token. Undefined if there is none, or if it expires soon. */
  get current(): string | undefined {
    return Date.now() < this.#renewAt ? this.#value : undefined
  }

  /** Gets a new token. Fails with `mail-busy` if the service has a temporary fault. */
  async renew(oauth: OAuth, user: string, secret: string): Promise<string> {
    this.#value = undefined
    const grant = await buildGrant(oauth, user, secret)
    const { host } = new URL(grant.url)
    const { status, body } = await post(grant).catch((error: Error) => {
      throw unreachableError(host, describeCauses(error)).causedBy(error)
    })

    const issued = ISSUED.safeParse(body).data
    if (status !== 200 || issued === undefined) throw explainDenial(host, status, body, secretsOf(grant))
    this.#value = issued.access_token
    this.#renewAt = Date.now() + issued.expires_in * 1000 - TOKEN_MARGIN_MS
    return this.#value
  }
}

async function post({
  url,
  fields,
}: OAuthGrant): Promise<{ readonly status: number; readonly body: unknown }> {
  const response = await fetchThroughProxy(url, {
    method: 'POST',
    body: new URLSearchParams(fields),
    // A redirect would carry the secret to another server.
    redirect: 'manual',
    signal: AbortSignal.timeout(CONNECT_TIMEOUT_MS),
  })

  const bytes = await readAtMost(response.body ?? [], TOKEN_RESPONSE_BYTES_MAX)
  return { status: response.status, body: bytes && jsonOf(new TextDecoder().decode(bytes)) }
}

function unreachableError(host: string, reason: string): Refusal {
  return new Refusal('mail-token-unreachable', say.mail.errors.tokenUnreachable({ host, reason }))
}

function describeCauses({ message, cause, code }: NodeJS.ErrnoException): string {
  return `${message || code}${cause instanceof Error ? `: ${describeCauses(cause)}` : ''}`
}

/** What to do about the services' usual refusals. The first match counts. */
const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/AADSTS7000222\b/, 'make a new client secret'],
  [/AADSTS7000215\b/, "use the client secret's value, not its id"],
  [/AADSTS/, "check the tenant and the application's id"],
  [
    /^unauthorized_client.*scope/,
    "allow https://mail.google.com/ in the service account's domain-wide delegation",
  ],
  [/\biat\b/, "check this machine's clock"],
  [/email/i, 'the user must be a mailbox of your domain'],
]

/** Returns the secrets of a request, both plain and as the form encodes them. */
function secretsOf({ fields }: OAuthGrant): readonly string[] {
  const secrets = [fields.client_secret, fields.refresh_token, fields.assertion]
  return secrets.flatMap((secret = '') => [secret, String(new URLSearchParams({ '': secret }))])
}

function explainDenial(host: string, status: number, body: unknown, secrets: readonly string[]): Refusal {
  if (status === 429 || status >= 500)
    return new Refusal('mail-busy', say.mail.errors.tokenBusy({ host, reason: `HTTP ${status}` }))

  const denied = DENIED.safeParse(body).data
  if (denied === undefined) return unreachableError(host, `HTTP ${status} without an OAuth answer`)
  const reason = redact(`${denied.error} ${denied.error_description}`, secrets)
  const advice = ADVICE.find(([words]) => words.test(reason))?.[1] ?? 'check or renew the secret'
  return new Refusal(
    'mail-token-denied',
    say.mail.errors.tokenDenied({ host, reason: `${reason}; ${advice}` }),
  )
}
