/**
 * Asks an authority when a certificate should be renewed (ARI, RFC 9773). This is how a node learns of a
 * revocation. It asks at a fixed interval instead of following Retry-After, and orders without `replaces`.
 */
import { createHash, X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { get } from 'node:https'
import * as z from 'zod'
import { fromJson } from '../../../core/base/bytes.ts'
import type { AuthorityConnection } from './connection.ts'
import { AUTHORITY_SILENCE_MS, MAX_RESPONSE_BYTES } from './limits.ts'

const DIRECTORY = z.object({ renewalInfo: z.string() })
const TIME = z.string().transform(Date.parse)
const INFO = z.object({ suggestedWindow: z.object({ start: TIME, end: TIME }) })

/**
 * The DER of the extension "authority key identifier" (RFC 5280, 4.2.1.1) in hexadecimal, up to the length of
 * its first field. Node.js does not offer this extension. A wrong match only names an unknown certificate.
 */
const AUTHORITY_KEY = /0603551d2304(?:81)?..30(?:81)?..80(..)(.*)/

/**
 * Returns the name of a certificate in requests (section 4.1), or undefined if it does not name its issuer.
 */
export function computeAcmeRenewalId(pem: Buffer): string | undefined {
  const { raw, serialNumber } = new X509Certificate(pem)
  const [, length, rest] = AUTHORITY_KEY.exec(raw.toString('hex')) ?? []
  if (length === undefined || rest === undefined) return undefined

  const key = rest.slice(0, 2 * Number.parseInt(length, 16))
  // DER puts a zero before a positive number whose first bit is set.
  const serial = /^[0-7]/.test(serialNumber) ? serialNumber : `00${serialNumber}`
  return [key, serial].map((hex) => Buffer.from(hex, 'hex').toString('base64url')).join('.')
}

/**
 * Returns a time within the window that the authority suggests, in milliseconds since 1970. Returns undefined
 * if the authority gives no valid window, for any reason.
 */
export async function fetchSuggestedRenewalTime(
  directory: string,
  pem: Buffer,
  connection: AuthorityConnection,
): Promise<number | undefined> {
  try {
    const id = computeAcmeRenewalId(pem)
    if (id === undefined) return undefined

    const { renewalInfo } = DIRECTORY.parse(await fetchJson(directory, connection))
    const info = await fetchJson(`${renewalInfo.replace(/\/$/, '')}/${id}`, connection)
    const { start, end } = INFO.parse(info).suggestedWindow

    // The hash spreads certificates over the window, and gives the same time after a restart.
    const share = createHash('sha256').update(id).digest().readUInt16BE() / 2 ** 16
    return start < end ? Math.round(start + share * (end - start)) : undefined
  } catch {
    return undefined
  }
}

/** Returns undefined for a refusal or a response that is too long. */
async function fetchJson(url: string, connection: AuthorityConnection): Promise<unknown> {
  const options = {
    ...connection,
    agent: false,
    headers: { 'user-agent': 'psephos' },
    signal: AbortSignal.timeout(AUTHORITY_SILENCE_MS),
  }
  // A later error also ends the response's stream. Without a listener, it would end the server.
  const request = get(url, options).on('error', () => undefined)
  const [response] = (await once(request, 'response')) as [IncomingMessage]

  let body = Buffer.alloc(0)
  for await (const chunk of response) {
    body = Buffer.concat([body, chunk])
    if (body.length > MAX_RESPONSE_BYTES) return undefined
  }
  return response.statusCode === 200 ? fromJson(body) : undefined
}
