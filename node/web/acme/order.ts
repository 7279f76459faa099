/**
 * Orders one certificate from a certificate authority (RFC 8555), with the challenge http-01. An authority
 * issues only a few certificates a week for a name, so an attempt first asks for that of the last order.
 */
import { Agent } from 'node:https'
import { axios, Client, crypto, type Order } from 'acme-client'
import { reasonOf } from '../../../core/base/text.ts'
import type { AcmeSettings } from '../../home/pages-settings.ts'
import { ACME_ADVICE } from '../../web-link/messages.ts'
import type { AuthorityConnection } from './connection.ts'
import { AcmeError } from './error.ts'
import { ATTEMPT_MS, AUTHORITY_SILENCE_MS, HOUR_MS, MAX_DEMANDED_MS, MAX_RESPONSE_BYTES } from './limits.ts'
import { type AcmeStore, generatePrivateKey, type OpenOrder } from './store.ts'

export interface AcmeOrder {
  readonly acme: AcmeSettings
  readonly name: string
  readonly store: AcmeStore
  readonly now: number
  readonly connection: AuthorityConnection
  /** The responses to open challenges by token, which the caller serves on port 80. */
  readonly answers: Map<string, string>
}

/** What the authority's responses have shown during an attempt. */
interface Observations {
  /** Set if the authority demands a pause. No further request is sent. */
  pause?: AcmeError
  isChallengeInvalid?: boolean
}

/** A response of the authority with an HTTP status of 400 or more. */
class AuthorityRefusal extends Error {
  /** Whether the fault is the authority's own, so that the same request may succeed later. */
  readonly isTemporary: boolean

  constructor(status: number, detail: unknown) {
    super(`the authority answered with HTTP status ${status}${detail ? `: ${detail}` : ''}`)
    this.isTemporary = status >= 500 || status === TOO_MANY_REQUESTS
  }
}

const TOO_MANY_REQUESTS = 429
const BAD_NONCE = 'urn:ietf:params:acme:error:badNonce'

/** Returns a chain of certificates and its private key, in PEM. A process runs one order at a time. */
export async function orderTlsCertificate(order: AcmeOrder): Promise<Buffer> {
  const { acme, name, store, now, connection } = order
  const observations = configureAcmeHttpClient(connection)
  const accountKey = await store.ensureAccountKey()
  const client = new Client({ directoryUrl: acme.directory, accountKey, backoffMin: 1000 })

  try {
    await ensureAccount(client, acme)
    const openOrder = await store.loadOrder(now)
    const earlierCertificate = openOrder && (await fetchEarlierOrderCertificate(client, openOrder))
    return earlierCertificate ?? (await completeOrder(client, order))
  } catch (error) {
    throw (
      observations.pause ?? new AcmeError(reasonOf(error), chooseAcmeFailureAdvice(error, observations, name))
    )
  }
}

function chooseAcmeFailureAdvice(error: unknown, { isChallengeInvalid }: Observations, name: string): string {
  if (isChallengeInvalid) return ACME_ADVICE.challenge.replace('NAME', name)
  return error instanceof AuthorityRefusal && error.isTemporary ? ACME_ADVICE.temporary : ACME_ADVICE.settings
}

async function ensureAccount(client: Client, { email, agreeToTerms }: AcmeSettings): Promise<void> {
  if (email === undefined) {
    // Look the account up first, because the library would send an existing one an empty update, which an
    // authority may refuse.
    const existing = await client
      .createAccount({ onlyReturnExisting: true })
      .catch(ignorePermanentAcmeRefusal)
    if (existing) return
  }

  const contact = email === undefined ? {} : { contact: [`mailto:${email}`] }
  await client.createAccount({ termsOfServiceAgreed: agreeToTerms, ...contact })
}

/** Returns undefined if the authority has no certificate for an earlier order, and will issue none. */
async function fetchEarlierOrderCertificate(
  client: Client,
  { url, key }: OpenOrder,
): Promise<Buffer | undefined> {
  const order = await client.getOrder({ url } as Order).catch(ignorePermanentAcmeRefusal)
  if (order?.status !== 'valid' && order?.status !== 'processing') return undefined

  const chain = await client.getCertificate(order).catch(ignorePermanentAcmeRefusal)
  return chain === undefined ? undefined : Buffer.from(`${chain}\n${key}`)
}

function ignorePermanentAcmeRefusal(error: unknown): undefined {
  if (error instanceof AuthorityRefusal && !error.isTemporary) return undefined
  throw error
}

async function completeOrder(client: Client, { name, store, now, answers }: AcmeOrder): Promise<Buffer> {
  const [key, csr] = await crypto.createCsr({ altNames: [name] }, generatePrivateKey())

  // `auto` has no callback for the new order, which must be on disk before a certificate is issued.
  const createOrder = client.createOrder.bind(client)
  client.createOrder = async (request) => {
    const order = await createOrder(request)
    await store.saveOrder({ at: now, url: order.url, key: key.toString() })
    return order
  }

  const chain = await client.auto({
    csr,
    challengePriority: ['http-01'],
    // Behind a router, a machine often cannot reach its own public address.
    skipChallengeVerification: true,
    challengeCreateFn: async (_, { token }, answer) => answers.set(token, answer),
    challengeRemoveFn: async (_, { token }) => answers.delete(token),
  })
  return Buffer.from(`${chain}\n${key}`)
}

/** Limits the requests of the library. The result changes as responses arrive. */
function configureAcmeHttpClient(connection: AuthorityConnection): Readonly<Observations> {
  Object.assign(axios.defaults, {
    httpsAgent: new Agent(connection),
    proxy: false,
    maxRedirects: 0,
    maxContentLength: MAX_RESPONSE_BYTES,
    timeout: AUTHORITY_SILENCE_MS,
  })

  // The library's interceptors repeat requests without telling anybody, and lose a network error's cause.
  const { interceptors } = axios
  interceptors.request.clear()
  interceptors.response.clear()

  const observations: Observations = {}
  const deadline = AbortSignal.timeout(ATTEMPT_MS)
  interceptors.request.use((config) => {
    if (observations.pause !== undefined) throw observations.pause
    if (!/^https:/i.test(config.url ?? '')) throw new Error('the authority names an address without TLS')
    return { ...config, signal: deadline }
  })

  interceptors.response.use((response) => {
    const { status, headers, data } = response
    const retryAfter: unknown = headers['retry-after']
    if (status === TOO_MANY_REQUESTS || (status >= 500 && retryAfter !== undefined)) {
      const reason = `the authority demands a pause: ${data?.detail ?? `HTTP status ${status}`}`
      const pauseMs = parseRetryAfterMs(String(retryAfter))
      observations.pause ??= new AcmeError(reason, ACME_ADVICE.pause, pauseMs)
    }

    // After a bad nonce, the library repeats the request.
    if (status >= 400 && data?.type !== BAD_NONCE) throw new AuthorityRefusal(status, data?.detail)
    if (data?.type === 'http-01' && data.status === 'invalid') observations.isChallengeInvalid = true
    return response
  })
  return observations
}

/** The header has seconds or a date. Anything else means an hour. */
function parseRetryAfterMs(header: string): number {
  const ms = /^\d+$/.test(header) ? 1000 * Number(header) : Date.parse(header) - Date.now()
  return Number.isNaN(ms) ? HOUR_MS : Math.min(Math.max(ms, 0), MAX_DEMANDED_MS)
}
