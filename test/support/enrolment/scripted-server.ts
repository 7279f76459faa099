/** An enrolment server for tests of devices: an HTTP server on this machine that answers as the test says. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import type { DeskNotice, Entry, EntryReceipt } from '../../../client/api/enrolment-messages.ts'
import { receiptBytes, serverKeyBytes, ticketsHash } from '../../../client/enrolment/receipts.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { decodeForm } from '../../../network/http/form.ts'
import { keyOf, signAs } from '../basics/parties.ts'

/** The election that voters enrol for, and its network. */
export interface ServerIdentity {
  readonly network: string
  readonly election: string
}

/**
 * An HTTP status and a body, which is JSON or plain text. With status 303, the body is the redirect address.
 */
export type ScriptedResponse = readonly [status: number, body: unknown]

export type ScriptedResponses = (path: string, entry: Entry | undefined) => ScriptedResponse

export interface ScriptedServer {
  /** Without a slash at its end. */
  readonly address: string
  close(): void
}

export async function startScriptedServer(answers: ScriptedResponses): Promise<ScriptedServer> {
  const server = createServer(async (request, response) => {
    const sent = await buffer(request)
    const inForm = decodeForm(sent)
    const body = Buffer.from(inForm ?? sent).toString()
    const [status, json] = answers(request.url ?? '', body === '' ? undefined : (JSON.parse(body) as Entry))
    if (status === 303) response.setHeader('location', String(json))
    response.writeHead(status, { 'content-type': 'application/json' })
    response.end(typeof json === 'string' ? json : JSON.stringify(json))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/desk`,
    close: () => {
      server.closeAllConnections()
      server.close()
    },
  }
}

/** Returns a server's key, signed by a registrar of the test networks. */
export function aServerKey(
  { network, election }: ServerIdentity,
  registrar = 'registrar 1',
  until: number = Date.now() + 3_600_000,
): DeskNotice['key'] {
  const key = { publicKey: toHex(keyOf('desk')), registrar: toHex(keyOf(registrar)), until }
  return { ...key, signature: toHex(signAs(registrar, serverKeyBytes(network, election, key))) }
}

/** Returns a receipt, which is valid unless `changes` breaks it. */
export function aReceipt(
  { network, election }: ServerIdentity,
  { tickets }: Pick<Entry, 'tickets'>,
  changes: Partial<EntryReceipt> = {},
): EntryReceipt {
  const signed = { tickets: ticketsHash(tickets), time: 1000, ...changes }
  const signature = toHex(signAs('desk', receiptBytes(network, election, signed)))
  return { ...signed, key: aServerKey({ network, election }), signature, ...changes }
}

/** Returns the notice of a server that accepts entries for an hour. */
export function aNotice(
  { network, election }: ServerIdentity,
  changes: Partial<DeskNotice> = {},
): DeskNotice {
  const now = Date.now()
  return {
    version: 1,
    network,
    election,
    opensAt: now - 1000,
    closesAt: now + 3_600_000,
    desks: [],
    registrar: 'The court',
    provider: 'The university',
    key: aServerKey({ network, election }),
    ...changes,
  }
}
