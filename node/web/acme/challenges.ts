/** Answers the challenges http-01 (RFC 8555, section 8.3), and sends all other visitors to the pages. */
import type { CallHandler } from '../connections/call.ts'

const PREFIX = '/.well-known/acme-challenge/'

/** Returns the handler for port 80. `answers` has the responses to the open challenges by token. */
export function createAcmeChallengeHandler(
  address: string,
  answers: ReadonlyMap<string, string>,
): CallHandler {
  const { href, origin } = new URL(address)
  return (call) => {
    const { url } = call
    if (url.startsWith(PREFIX)) {
      const answer = answers.get(url.slice(PREFIX.length))
      call.send(answer === undefined ? 404 : 200, { 'content-type': 'text/plain' }, answer)
    } else {
      const isPath = /^\/[!-~]+$/.test(url)
      call.send(308, { location: isPath ? `${origin}${url}` : href })
    }
  }
}
