/**
 * Asks the network while the client is still on its way, which takes a telephone longer than the answer. The
 * client then gets the answers that are there, verifies them like all others, and asks everything else by
 * itself.
 */

import type { Site } from '../../../client/site.ts'
import { type Fetch, post, questionPath, webAddress } from '../../../network/questions.ts'

/** As many as the client asks. */
const HOSTS = 2
/** The request for the beginning of the list of elections. */
const FIRST_ELECTIONS = new Uint8Array(8)

/** A question that was asked, and what ends it. */
interface Asked {
  readonly question: Uint8Array
  readonly answer: Promise<Response>
  readonly asking: AbortController
}

/**
 * Asks about an election, or without an id for the list of them. Returns the `fetch` with which the client
 * gets the answers.
 */
export function askEarly(
  { network, hosts }: Site,
  election?: string,
  send: Fetch = fetch,
  base: string = document.baseURI,
): Fetch {
  const asked = new Map<string, Asked>()
  const question = election === undefined ? FIRST_ELECTIONS : new TextEncoder().encode(election)
  const path = questionPath(network.slice(0, 16), election === undefined ? 'elections' : 'election')
  for (const host of hosts.slice(0, HOSTS)) {
    const url = `${webAddress(new URL(host, base).href)}${path}`
    const asking = new AbortController()
    const answer = send(url, { ...post(question), signal: asking.signal })
    answer.catch(() => undefined)
    asked.set(url, { question, answer, asking })
  }
  return async (url, request) => {
    const found = asked.get(url)
    // Bytes as text are their numbers with commas.
    if (found === undefined || String(request.body) !== String(found.question)) return send(url, request)
    // An answer is read only once, and a later question wants a newer one.
    asked.delete(url)
    request.signal?.addEventListener('abort', () => found.asking.abort(), { once: true })
    return found.answer.catch(() => send(url, request))
  }
}
