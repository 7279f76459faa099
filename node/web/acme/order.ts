/**
 * Orders one certificate from a certificate authority (RFC 8555), with the challenge http-01. An authority
 * issues only a few certificates a week for a name, so an attempt first asks for that of the last order.
 */
import { Agent } from 'node:https'
import { axios, Client, crypto, type Order as Placed } from 'acme-client'
import { reasonOf } from '../../../core/base/index.ts'
import { FAMILY_ATTEMPT_MS } from '../../../network/index.ts'
import type { AcmeSettings } from '../settings.ts'
import { AcmeError } from './error.ts'
import { ATTEMPT_MS, AUTHORITY_SILENCE_MS, HOUR_MS, MAX_DEMANDED_MS, MAX_RESPONSE_BYTES } from './limits.ts'
import { type AcmeStore, newKey, type OpenOrder } from './store.ts'

export interface AcmeOrder {
  readonly acme: AcmeSettings
  readonly name: string
  readonly store: AcmeStore
  readonly now: number
  /** The root certificates for the connection to the authority. Default: those of Node.js. */
  readonly roots: Buffer | undefined
  /** The responses to open challenges by token, which the caller serves on port 80. */
  readonly answers: Map<string, string>
}

/** What the authority's responses have shown during an attempt. */
interface Heard {
  /** Set if the authority demands a pause. No further request is sent. */
  pause?: AcmeError
  isChallengeInvalid?: boolean
}

/** A response of the authority with an HTTP status of 400 or more. */
class Refused extends Error {
  /** Whether the fault is the authority's own, so that the same request may succeed later. */
  readonly isTemporary: boolean
  constructor(status: number, detail: unknown) {
    super(`the authority answered with HTTP status ${status}${detail ? `: ${detail}` : ''}`)
    this.isTemporary = status >= 500 || status === TOO_MANY_REQUESTS
  }
}

const TOO_MANY_REQUESTS = 429
const BAD_NONCE = 'urn:ietf:params:acme:error:badNonce'

/** Returns a chain of certificates and its private key, in PEM. A thread runs one order at a time. */
export async function orderCertificate(order: AcmeOrder): Promise<Buffer> {
  const { acme, name, store, now, roots } = order
  const heard = limitRequests(roots)
  const accountKey = await store.accountKey()
  const client = new Client({ directoryUrl: acme.directory, accountKey, backoffMin: 1000 })
  try {
    await openAccount(client, acme)
    const open = await store.loadOrder(now)
    return (open && (await finishOrder(client, open))) ?? (await placeOrder(client, order))
  } catch (error) {
    if (heard.pause !== undefined) throw heard.pause
    const advice = heard.isChallengeInvalid
      ? `check that every address of ${name} leads to this machine, and that port 80 is open to everybody`
      : error instanceof Refused && error.isTemporary
        ? 'wait: the authority has a fault, and the node tries again'
        : 'check pages.acme, and that this machine can reach the authority; an own one needs pages.acme.trust'
    throw new AcmeError(reasonOf(error), advice)
  }
}

async function openAccount(client: Client, { email, agreeToTerms }: AcmeSettings): Promise<void> {
  // Look the account up first, because the library would send an existing one an empty update, which an
  // authority may refuse.
  if (
    email === undefined &&
    (await client.createAccount({ onlyReturnExisting: true }).catch(unlessTemporary))
  )
    return
  const contact = email === undefined ? {} : { contact: [`mailto:${email}`] }
  await client.createAccount({ termsOfServiceAgreed: agreeToTerms, ...contact })
}

/**
 * Returns the certificate of an earlier order, or undefined if the authority has none and will issue none.
 */
async function finishOrder(client: Client, { url, key }: OpenOrder): Promise<Buffer | undefined> {
  const placed = await client.getOrder({ url } as Placed).catch(unlessTemporary)
  if (placed?.status !== 'valid' && placed?.status !== 'processing') return undefined
  const chain = await client.getCertificate(placed).catch(unlessTemporary)
  return chain === undefined ? undefined : Buffer.from(`${chain}\n${key}`)
}

/** Turns a lasting refusal into undefined, and throws any other error again. */
function unlessTemporary(error: unknown): undefined {
  if (error instanceof Refused && !error.isTemporary) return undefined
  throw error
}

async function placeOrder(client: Client, { name, store, now, answers }: AcmeOrder): Promise<Buffer> {
  const [key, csr] = await crypto.createCsr({ altNames: [name] }, newKey())
  // `auto` has no callback for the new order, which must be on disk before a certificate is issued.
  const create = client.createOrder.bind(client)
  client.createOrder = async (request) => {
    const placed = await create(request)
    await store.saveOrder({ at: now, url: placed.url, key: key.toString() })
    return placed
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

/** Configures the library's HTTP client. The result changes as answers arrive. */
function limitRequests(roots: Buffer | undefined): Readonly<Heard> {
  const heard: Heard = {}
  Object.assign(axios.defaults, {
    httpsAgent: new Agent({ ca: roots, autoSelectFamilyAttemptTimeout: FAMILY_ATTEMPT_MS }),
    proxy: false,
    maxRedirects: 0,
    maxContentLength: MAX_RESPONSE_BYTES,
    timeout: AUTHORITY_SILENCE_MS,
  })
  // The library's interceptors repeat requests without telling anybody, and lose a network error's cause.
  const { request, response } = axios.interceptors
  request.clear()
  response.clear()
  const deadline = AbortSignal.timeout(ATTEMPT_MS)
  request.use((config) => {
    if (heard.pause !== undefined) throw heard.pause
    if (!/^https:/i.test(config.url ?? '')) throw new Error('the authority names an address without TLS')
    return { ...config, signal: deadline }
  })
  response.use((answer) => {
    const { status, headers, data } = answer
    const retryAfter: unknown = headers['retry-after']
    if (status === TOO_MANY_REQUESTS || (status >= 500 && retryAfter !== undefined)) {
      const reason = `the authority demands a pause: ${data?.detail ?? `HTTP status ${status}`}`
      heard.pause ??= new AcmeError(reason, 'wait; a restart does not help', demandedMs(String(retryAfter)))
    }
    // After a bad nonce, the library repeats the request.
    if (status >= 400 && data?.type !== BAD_NONCE) throw new Refused(status, data?.detail)
    if (data?.type === 'http-01' && data.status === 'invalid') heard.isChallengeInvalid = true
    return answer
  })
  return heard
}

/** Converts the header Retry-After, which has seconds or a date. Anything else means an hour. */
function demandedMs(header: string): number {
  const ms = /^\d+$/.test(header) ? 1000 * Number(header) : Date.parse(header) - Date.now()
  return Number.isNaN(ms) ? HOUR_MS : Math.min(Math.max(ms, 0), MAX_DEMANDED_MS)
}
