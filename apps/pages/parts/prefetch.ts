/**
 * Sends the page's first requests while the client library is still loading. On a phone, loading the library
 * takes longer than these requests do. Once the client has loaded, it is given the responses and verifies
 * them as usual.
 *
 * These questions are public, so at the page's own node they use the connection of its files, with the same
 * cookies. That saves the first screen a handshake, and the node a connection while the voter reads it.
 */

import { OWN_HOST, type SiteSettings } from '../../../client/site.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { buildPostOptions, type Fetch, normaliseWebAddress } from '../../../network/http/requests.ts'
import { buildProtocolPathFromTag } from '../../../network/protocol-path.ts'

/** The number of hosts that get the early request. An election is first read from the own node alone. */
const HOSTS = 2
/** The request body that asks for the current elections: `encodeListingFilter(0)` in SSZ. */
const CURRENT_ELECTIONS = Uint8Array.of(0, 0, 0, 0, 2, 0, 0, 0)

/** A request that was sent early, with its answer and the controller that aborts it. */
interface EarlyRequest {
  readonly answer: Promise<Response>
  readonly asking: AbortController
}

/**
 * Requests an election, or the list of elections if no id is given. Returns a `fetch` function for the client
 * to use. When the client makes one of the same requests, that function returns the early response.
 */
export function prefetchElection(
  { network, hosts }: SiteSettings,
  election?: string,
  send: Fetch = fetch,
  base: string = document.baseURI,
): Fetch {
  const earlyRequests = new Map<string, EarlyRequest>()
  const question = election === undefined ? CURRENT_ELECTIONS : new TextEncoder().encode(election)
  const path = buildProtocolPathFromTag(
    network.slice(0, 16),
    election === undefined ? 'elections' : 'election',
  )

  for (const host of hosts.slice(0, election !== undefined && hosts[0] === OWN_HOST ? 1 : HOSTS)) {
    const url = `${normaliseWebAddress(new URL(host, base).href)}${path}`
    const asking = new AbortController()
    const answer = send(url, {
      ...buildPostOptions(question),
      credentials: 'same-origin',
      signal: asking.signal,
    })
    answer.catch(ignoreError)
    earlyRequests.set(url, { answer, asking })
  }

  return async (url, request) => {
    const early = earlyRequests.get(url)
    // `String` turns bytes into comma-separated numbers, which is enough to compare them.
    if (early === undefined || String(request.body) !== String(buildPostOptions(question).body))
      return send(url, request)

    // Use each early response only once, because its body cannot be read twice.
    earlyRequests.delete(url)
    request.signal?.addEventListener('abort', () => early.asking.abort(), { once: true })
    return early.answer.catch(() => send(url, request))
  }
}
