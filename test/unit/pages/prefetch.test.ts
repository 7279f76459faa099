/**
 * What the voters' page asks before its client is there. The client's own transport asks afterwards, as in
 * the page.
 */
import assert from 'node:assert/strict'
import { prefetchElection } from '../../../apps/pages/parts/prefetch.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { encodeListingFilter } from '../../../core/ledger/proofs/listing.ts'
import { RESPONSE_TYPE } from '../../../network/http/form.ts'
import type { Fetch } from '../../../network/http/requests.ts'
import { encodeStreamedHttpBody } from '../../../network/http/responses.ts'
import { createHttpTransport } from '../../../network/http/transport.ts'
import { encodeElectionsRequest, encodeUuid } from '../../../network/messages/queries.ts'
import type { Protocol } from '../../../network/types.ts'

const NETWORK_ID = new Uint8Array(32).fill(7)
const PAGE = 'https://vote.town.example/vote/?lang=de'
const SITE = { network: toHex(NETWORK_ID), hosts: ['./', 'https://b.example/', 'https://c.example'] }

/** A network whose servers count their questions and answer each with its number. */
function aNetwork(): { readonly send: Fetch; readonly asked: string[]; isDown: boolean } {
  const network = {
    asked: [] as string[],
    isDown: false,
    send: async (address: string, { signal }: RequestInit) => {
      const number = network.asked.push(address)
      signal?.throwIfAborted()
      if (network.isDown) throw new TypeError('Failed to fetch')
      const options = { signal: new AbortController().signal, onFailure: assert.ifError }
      const chunks = async function* (): AsyncGenerator<Uint8Array> {
        yield Uint8Array.of(number)
      }
      const frames: Uint8Array[] = []
      for await (const frame of encodeStreamedHttpBody('election', chunks, options)) frames.push(frame)
      return new Response(Buffer.concat(frames), { headers: { 'content-type': RESPONSE_TYPE } })
    },
  }
  return network
}

/** Asks as the client does, and returns the number in the answer. */
async function answerTo(send: Fetch, host: string, protocol: Protocol, request: Uint8Array): Promise<number> {
  const transport = createHttpTransport(NETWORK_ID, send)
  const numbers: number[] = []
  for await (const [number = 0] of transport.request(await transport.dial(host), protocol, request))
    numbers.push(number)
  assert.equal(numbers.length, 1)
  return numbers[0]!
}

describe('an early question', () => {
  it('about an election goes to the own node, or else to two hosts, and the client gets each answer once', async () => {
    const network = aNetwork()
    const own = aNetwork()
    prefetchElection(SITE, 'H7NL1HR2n26Waw', own.send, PAGE)
    assert.equal(own.asked.length, 1)
    const send = prefetchElection(
      { ...SITE, hosts: SITE.hosts.with(0, PAGE) },
      'H7NL1HR2n26Waw',
      network.send,
      PAGE,
    )
    assert.equal(network.asked.length, 2)
    const ask = (host: string): Promise<number> =>
      answerTo(send, host, 'election', encodeUuid('H7NL1HR2n26Waw'))
    assert.equal(await ask('https://vote.town.example/vote/'), 1)
    assert.equal(await ask('https://b.example/'), 2)
    assert.equal(network.asked.length, 2, 'the client asked nothing again')
    assert.equal(await ask('https://b.example/'), 3)
  })

  it('without an election asks for the list', async () => {
    const network = aNetwork()
    const send = prefetchElection(SITE, undefined, network.send, PAGE)
    const request = encodeElectionsRequest({ from: encodeListingFilter(0) })
    assert.equal(await answerTo(send, 'https://b.example/', 'elections', request), 2)
  })

  it('does not answer another question', async () => {
    const network = aNetwork()
    const send = prefetchElection(SITE, 'H7NL1HR2n26Waw', network.send, PAGE)
    assert.equal(await answerTo(send, PAGE, 'election', encodeUuid('THzPh')), 2)
  })

  it('is asked again if it failed', async () => {
    const network = aNetwork()
    network.isDown = true
    const send = prefetchElection(SITE, 'H7NL1HR2n26Waw', network.send, PAGE)
    await new Promise(setImmediate)
    network.isDown = false
    assert.equal(await answerTo(send, PAGE, 'election', encodeUuid('H7NL1HR2n26Waw')), 2)
  })
})
