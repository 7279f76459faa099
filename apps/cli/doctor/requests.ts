/** Sends the requests of a voter's page with the page's own transport, to see whether they reach the node. */

import { reasonOf } from '../../../core/base/text.ts'
import { loadFailureExplainer } from '../../../network/hosts/libp2p-transport.ts'
import type { Fetch } from '../../../network/http/requests.ts'
import { createHttpTransport } from '../../../network/http/transport.ts'
import { encodeUuid } from '../../../network/messages/queries.ts'
import { encodeVoterRequest } from '../../../network/messages/voting.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { Protocol } from '../../../network/types.ts'
import { fetchThroughProxy } from '../../office/network/proxy-fetch.ts'
import { type DoctorResult, PAGES } from './check-results.ts'
import { LARGE_BALLOT_BYTES, SMALL_BALLOT_BYTES } from './limits.ts'

const NO_ELECTION = '11111111111111'

type Probe = readonly [name: string, protocol: Protocol, request: Uint8Array]

/** Returns bytes of all values that are no request, so that the node refuses them at once and keeps nothing. */
const makeFiller = (length: number): Uint8Array => Uint8Array.from({ length }, (_, i) => 255 - i)

/** Stops at the first request that gets no answer of the node. The node's own refusal is an answer. */
export async function checkRequests(
  address: string,
  networkId: Uint8Array,
  signal: AbortSignal,
): Promise<DoctorResult> {
  const voter = encodeVoterRequest({ uuid: NO_ELECTION, credential: makeFiller(32), wantsOffices: false })

  const probes: readonly Probe[] = [
    ['the request for an election', 'election', encodeUuid(NO_ELECTION)],
    ['the check of a voting code', 'voter', voter],
    ['the wait for a change', 'watch', makeFiller(32)],
    ['a ballot', 'cast', makeFiller(SMALL_BALLOT_BYTES)],
    ['a large ballot', 'cast', makeFiller(LARGE_BALLOT_BYTES)],
  ]

  let status = 0
  const send: Fetch = async (url, request) => {
    status = 0
    const response = await fetchThroughProxy(url, request)
    status = response.status
    return response
  }
  const transport = createHttpTransport(networkId, send, await loadFailureExplainer())
  const peer = await transport.dial(address)

  for (const [name, protocol, request] of probes) {
    try {
      for await (const _ of transport.request(peer, protocol, request, signal));
    } catch (error) {
      if (status === 200 && error instanceof NetworkError && error.code === 'refused') continue
      const finding = request.length === LARGE_BALLOT_BYTES || status === 503 ? PAGES.warn : PAGES.fail
      return finding(`${name} gets no answer from the node (${reasonOf(error)})`, adviceFor(status))
    }
  }
  return PAGES.ok("the requests of a voter's page reach the node")
}

function adviceFor(status: number): string {
  if (status === 413) return 'let the proxy take request bodies of 2 MB'
  if (status === 0 || status >= 500) return 'see the logs of the node and of its proxy, and try again'
  return 'let the proxy and its firewall pass POST requests with a file below psephos/; their log names the rule'
}
