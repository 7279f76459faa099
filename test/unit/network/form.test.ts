/** Requests as forms, and the way back to bare requests for nodes that know no forms. */
import assert from 'node:assert/strict'
import { fetchToken } from '../../../client/enrolment/requests.ts'
import { utf8 } from '../../../core/base/index.ts'
import * as network from '../../../network/index.ts'
import { startScriptedServer } from '../../support/enrolment/scripted-server.ts'

const { RESPONSE_TYPE, createHttpTransport, decodeForm, encodeForm, FORM_TYPE, maxFormBytes } = network
const REQUESTS = [
  ...['-', '\r\n--psephos--\r\n', '\n---\n-.', '-'.repeat(999)].map((text) => utf8(text)),
  ...Array.from({ length: 300 }, (_, length) => Uint8Array.from({ length }, (_, i) => i)),
]

describe('a form', () => {
  it('holds any request, and has two hyphens in a row only in its boundaries', () => {
    for (const request of REQUESTS) {
      const form = encodeForm(request)
      assert.deepEqual(decodeForm(form), request)
      assert.equal(Buffer.from(form).toString('latin1').match(/--/g)!.length, 3)
      assert.ok(form.length <= maxFormBytes(request.length))
    }
  })

  it('can be read and written again by other software, but not with a second field', async () => {
    const headers = { 'content-type': FORM_TYPE }
    const data = await new Response(Buffer.from(encodeForm(utf8('a-b'))), { headers }).formData()
    const again = async (): Promise<unknown> =>
      decodeForm(new Uint8Array(await new Response(data).arrayBuffer()))
    assert.deepEqual(await again(), utf8('a-b'))
    data.append('b', 'c')
    assert.equal(await again(), undefined)
  })

  it('is refused if it breaks off', () => {
    const form = encodeForm(utf8('a-b'))
    for (let end = 0; end < form.length - 2; end++) assert.equal(decodeForm(form.subarray(0, end)), undefined)
  })

  it('is no valid bare request of any protocol', () => {
    const decoders: Partial<Record<network.Protocol, (bytes: Uint8Array) => { readonly ok: boolean }>> = {
      submit: network.decodeTransactionBatch,
      transactions: network.decodeIds,
      ballot: network.decodeBallotRequest,
      envelopes: network.decodeEnvelopesRequest,
      light: network.decodeLightRequest,
      voter: network.decodeVoterRequest,
      voters: network.decodeVotersRequest,
      cast: network.decodeCastRequest,
      watch: network.decodeWatchRequest,
    }
    for (const form of REQUESTS.map(encodeForm))
      for (const protocol of network.WEB_PROTOCOLS)
        if (form.length <= network.PROTOCOL_LIMITS[protocol].requestBytes)
          assert.equal(decoders[protocol]?.(form).ok, false, protocol)
  })
})

describe('a client over HTTP', () => {
  /** Gives these answers in turn, and returns how the client has asked. `new` is a node that reads forms. */
  async function sentFor(...answers: (number | 'new' | 'cut')[]): Promise<string> {
    const sent: string[] = []
    const transport = createHttpTransport(new Uint8Array(32), async (_, { headers }) => {
      sent.push(headers === undefined ? 'bare' : 'form')
      const status = answers.shift() ?? 'cut'
      if (status === 'cut') throw new TypeError('Failed to fetch')
      const head = status === 'new' ? { headers: { 'content-type': RESPONSE_TYPE } } : { status }
      return new Response(Uint8Array.of(0, 0, 0, 1, 1), head)
    })
    while (answers.length > 0) {
      const answer = transport.request('https://vote.example/', 'summary', Uint8Array.of(1))
      sent.push(
        await answer[Symbol.asyncIterator]()
          .next()
          .then(
            () => 'ok,',
            () => 'failed,',
          ),
      )
    }
    return sent.join(' ')
  }

  it('repeats a form as a bare request for an older node, and remembers that until its upgrade', async () => {
    for (const refusal of [413, 200])
      assert.equal(await sentFor(refusal, 200, 200, 'new', 'new'), 'form bare ok, bare ok, bare ok, form ok,')
  })

  it('repeats a form as plain text for an older enrolment server', async () => {
    const { address, close } = await startScriptedServer(
      (_, sent) => [200, { token: JSON.stringify(sent) }],
      false,
    )
    assert.equal(await fetchToken({ desk: address, reference: 'a-b' }).finally(close), '{"reference":"a-b"}')
  })

  it("tells a firewall's rate limit from a proxy's lost node, and both from a refusal", async () => {
    const reasons: unknown[] = []
    for (const status of [403, 429, 500, 502, 503, 504]) {
      const transport = createHttpTransport(new Uint8Array(32), async () => new Response('', { status }))
      const answer = transport.request('https://vote.example/', 'summary', Uint8Array.of(1))
      const error = await answer[Symbol.asyncIterator]()
        .next()
        .catch((thrown) => thrown)
      reasons.push(error.why)
    }
    assert.deepEqual(reasons, [undefined, 'busy', undefined, 'away', 'busy', 'away'])
  })

  it("does not take a proxy's trouble for an older node", async () => {
    for (const trouble of [403, 502, 'cut'] as const) {
      assert.equal(await sentFor(trouble, 'new'), 'form failed, form ok,')
      assert.equal(await sentFor(413, trouble, 'new'), 'form bare failed, form ok,')
      assert.equal(await sentFor(413, 200, trouble, 'new'), 'form bare ok, bare failed, form ok,')
    }
  })
})
