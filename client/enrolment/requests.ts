/**
 * Sends requests from a voter's device to enrolment servers. The requests use HTTPS and carry no cookies or
 * referrer.
 *
 * Remaining risks (docs/security/risks.md):
 * - A server can offer a useless log-in to voters who have letters. A prepared link can make the page show a
 *   false refusal.
 */

import { jsonOf, utf8 } from '../../core/base/bytes.ts'
import { mapAsync, unique } from '../../core/base/lists.ts'
import { reasonOf } from '../../core/base/text.ts'
import { isObject } from '../../core/base/unknown.ts'
import { buildPostOptions, type Fetch, normaliseWebAddress } from '../../network/http/requests.ts'
import type { DeskFailure, EnrolmentStanding, HandedIn, LoggedIn } from '../api/enrolment.ts'
import type { DeskNotice, Entry } from '../api/enrolment-messages.ts'
import { PsephosError } from '../error.ts'
import { ENROLMENT_RESPONSE_BYTES_MAX, ENROLMENT_TIMEOUT_MS } from '../limits.ts'
import { enrolmentServerAddress } from './address.ts'
import { findAgreedPerson, type NamedReceipt, verifyPerson } from './enrolled-as.ts'
import { type ReceiptFacts, receiptError, registrarsIn } from './receipts.ts'
import { parseEnrolmentRejection, parseNotice, parseReceipt } from './responses.ts'

type Fields = Readonly<Record<string, unknown>>

/** The response of an enrolment server. `json` is undefined if the body is not JSON. */
interface Answer {
  readonly isOk: boolean
  readonly status: number
  readonly json: unknown
}

/** Reads an enrolment server's notice. `network` is the id of this network, in hexadecimal. */
export async function readDesk(address: string, network: string, via?: Fetch): Promise<DeskNotice> {
  const desk = enrolmentServerAddress(address)
  const { json, status, isOk } = await sendRequest(desk, 'enrolment.json', undefined, via)
  const notice = isOk ? parseNotice(json) : undefined

  if (notice === undefined)
    throw deskError(desk, `no enrolment server answers there, but something else (status ${status})`)
  if (notice.version !== 1)
    throw deskError(desk, `it is a server of version ${notice.version}, which this release does not know`)
  if (notice.network !== network)
    throw deskError(desk, `it is a server of network ${notice.network}, not of ${network}`)
  return notice
}

/** Asks an enrolment server whether it already has an entry for the person who has logged in. */
export async function fetchEnrolmentStatus(
  { desk: address, ...entry }: LoggedIn & { readonly desk: string },
  via?: Fetch,
): Promise<EnrolmentStanding> {
  const desk = enrolmentServerAddress(address)
  const answer = await sendRequest(desk, 'standing', entryText(entry), via)
  const { enrolled, isOwn } = (answer.json ?? {}) as Fields
  if (answer.isOk && typeof enrolled === 'boolean' && typeof isOwn === 'boolean') return { enrolled, isOwn }
  throw rejectionError(desk, answer)
}

/**
 * Fetches the log-in token from the enrolment server. Use it when the redirect after a log-in carries a
 * `reference` instead of the token itself.
 */
export async function fetchToken(
  logIn: {
    readonly desk: string
    readonly reference: string
  },
  via?: Fetch,
): Promise<string> {
  const desk = enrolmentServerAddress(logIn.desk)
  const answer = await sendRequest(desk, 'token', JSON.stringify({ reference: logIn.reference }), via)
  const { token } = (answer.json ?? {}) as Fields
  if (answer.isOk && typeof token === 'string') return token
  throw rejectionError(desk, answer)
}

function rejectionError(desk: string, { json, status }: Answer): PsephosError {
  return deskError(
    desk,
    parseEnrolmentRejection(json)?.message ?? `its answer makes no sense (status ${status})`,
  )
}

/** Sends a voter's entry to all enrolment servers at the same time. */
export async function handInAt(
  desks: readonly string[],
  entry: LoggedIn,
  facts: Omit<ReceiptFacts, 'tickets'>,
  via?: Fetch,
): Promise<HandedIn> {
  const text = entryText(entry)
  const { tickets } = JSON.parse(text) as Entry
  const addresses = unique(desks.map((desk) => normaliseWebAddress(desk) ?? desk))
  const known = { ...facts, tickets, token: entry.token }
  const outcomes = await mapAsync(addresses, (desk) => handInAtOne(desk, text, known, via))

  const named = outcomes.filter((outcome) => 'receipt' in outcome)
  const receipts = named.map(({ desk, receipt }) => ({ desk, receipt }))
  const refusals = outcomes.filter((outcome) => 'code' in outcome)

  const needed = Math.floor(Math.min(addresses.length, facts.registrars.length) / 2) + 1
  const hasMajority = registrarsIn(receipts) >= needed
  const enrolledAs = findAgreedPerson(named, needed)
  return { receipts, refusals, needed, hasMajority, ...(hasMajority && { enrolledAs }) }
}

async function handInAtOne(
  desk: string,
  text: string,
  facts: ReceiptFacts & { readonly token: string },
  via: Fetch | undefined,
): Promise<NamedReceipt | DeskFailure> {
  try {
    const { json, status, isOk } = await sendRequest(enrolmentServerAddress(desk), 'entries', text, via)
    const rejection = parseEnrolmentRejection(json)
    if (rejection !== undefined) return { desk, ...rejection }

    const receipt = isOk ? parseReceipt(json) : undefined
    if (receipt === undefined)
      return { desk, code: 'unreachable', message: `its answer makes no sense (status ${status})` }

    const error = receiptError(receipt, facts)
    return error === undefined
      ? { desk, receipt, person: verifyPerson(json, receipt.key.publicKey, facts) }
      : { desk, code: 'receipt-invalid', message: `its receipt proves nothing: ${error}` }
  } catch (error) {
    return { desk, code: 'unreachable', message: reasonOf(error) }
  }
}

/** Returns the JSON that is sent to enrolment servers: the entry with the log-in's token. */
function entryText({ entry, token }: LoggedIn): string {
  const parts = jsonOf(entry)
  if (isObject(parts) && Array.isArray((parts as Fields).tickets)) return JSON.stringify({ ...parts, token })
  throw new PsephosError('answers-invalid', 'this is not an entry that prepareLogIn has made')
}

/** Sends a GET request, or posts `body` as a form. */
async function sendRequest(desk: string, path: string, body?: string, via: Fetch = fetch): Promise<Answer> {
  try {
    const response = await via(new URL(path, desk).href, {
      ...(body !== undefined && buildPostOptions(utf8(body))),
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      cache: 'no-store',
      redirect: 'error',
      signal: AbortSignal.timeout(ENROLMENT_TIMEOUT_MS),
    })
    return { isOk: response.ok, status: response.status, json: await readJsonBody(response) }
  } catch (error) {
    throw deskError(desk, `it does not answer (${reasonOf(error)})`, error)
  }
}

async function readJsonBody(response: Response): Promise<unknown> {
  const reader = response.body?.getReader()
  const decoder = new TextDecoder()
  let text = ''
  let bytes = 0

  for (let part = await reader?.read(); part?.value !== undefined; part = await reader?.read()) {
    bytes += part.value.length
    if (bytes > ENROLMENT_RESPONSE_BYTES_MAX) {
      await reader?.cancel()
      return undefined
    }
    text += decoder.decode(part.value, { stream: true })
  }
  return jsonOf(text + decoder.decode())
}

function deskError(desk: string, reason: string, cause?: unknown): PsephosError {
  return new PsephosError('desk-failed', `enrolment server ${desk}: ${reason}`, cause)
}
