/** Requests as forms, and the way back to bare requests for nodes that know no forms. */
import assert from 'node:assert/strict'
import { utf8 } from '../../../core/base/bytes.ts'
import { decodeForm, encodeForm, FORM_TYPE, maxFormBytes } from '../../../network/http/form.ts'
import { WEB_PROTOCOLS } from '../../../network/http/responses.ts'
import { createHttpTransport } from '../../../network/http/transport.ts'
import { decodeLightRequest } from '../../../network/messages/blocks.ts'
import {
  decodeBallotRequest,
  decodeEnvelopesRequest,
  decodeVotersRequest,
} from '../../../network/messages/queries.ts'
import { decodeIds, decodeTransactionBatch } from '../../../network/messages/transactions.ts'
import {
  decodeCastRequest,
  decodeVoterRequest,
  decodeWatchRequest,
} from '../../../network/messages/voting.ts'
import { PROTOCOL_LIMITS } from '../../../network/protocol-limits.ts'
import type { Protocol } from '../../../network/types.ts'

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
    const decoders: Partial<Record<Protocol, (bytes: Uint8Array) => { readonly ok: boolean }>> = {
      submit: decodeTransactionBatch,
      transactions: decodeIds,
      ballot: decodeBallotRequest,
      envelopes: decodeEnvelopesRequest,
      light: decodeLightRequest,
      voter: decodeVoterRequest,
      voters: decodeVotersRequest,
      cast: decodeCastRequest,
      watch: decodeWatchRequest,
    }
    for (const form of REQUESTS.map(encodeForm))
      for (const protocol of WEB_PROTOCOLS)
        if (form.length <= PROTOCOL_LIMITS[protocol].requestBytes)
          assert.equal(decoders[protocol]?.(form).ok, false, protocol)
  })
})

describe('a client over HTTP', () => {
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
})
