/**
 * Runs a small local web server that receives the result of a log-in for the command. The browser is
 * redirected to this server's page, with a reference to the token in the URL fragment. The page passes the
 * reference to the command. Browsers never send fragments to servers, so the reference appears in no log.
 */

import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { LogInResult } from '../../../client/enrolment/log-in.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { limitHttpSocketsAndRequests } from '../../../network/http/server-limits.ts'
import { ServerCloser } from '../../../node/system/http/server-closer.ts'
import { OfficeError } from '../../office/base/error.ts'
import { readAtMost } from '../../office/base/files/read-write.ts'

export interface RedirectServer {
  /** Where the enrolment server sends the voter's browser after the log-in. */
  readonly address: string
  /** The nonce that this device's log-in must have. Log-ins with another nonce are refused. */
  readonly nonce: string
  /** Resolves to the result of the next log-in. */
  next(): Promise<LogInResult>
  close(): Promise<void>
}

/** Maximum size of a request's body, which has a reference or the code of a refusal. */
const BODY_BYTES_MAX = 32_768

/** The refusal code for a log-in whose nonce differs from this device's nonce. */
export const OTHER_NONCE = 'other-nonce'

/** Reads the result of a log-in from a URL fragment, or from a whole URL that the user pasted. */
export function findLogInResult(text: string, nonce: string): LogInResult | undefined {
  const [, name, value] = /#(log-in-reference|log-in-refused)=([\w.~+/=-]+)\s*$/.exec(text) ?? []
  if (value === undefined) return undefined

  if (name === 'log-in-refused') return { refused: value }
  // Check the nonce. A cheating enrolment server could redirect the voter to an honest server with a nonce
  // that the cheating server chose. The token of that log-in must not be sent to the cheating server.
  return value.startsWith(`${nonce}.`)
    ? { reference: value.slice(nonce.length + 1) }
    : { refused: OTHER_NONCE }
}

/** Starts the local web server for log-ins with this nonce. `port` 0 means any free port. */
export async function openRedirectServer(nonce: string, port = 0): Promise<RedirectServer> {
  // Use a random path, so that other websites in the browser cannot post another person's log-in to this
  // server.
  const path = `/${randomBytes(16).toString('hex')}`
  const results: LogInResult[] = []
  // Wakes only the newest call of `next`. The caller has given up the earlier ones, after a pasted address.
  let wake = (): void => {}

  const server = createServer(async (request, response) => {
    if (request.url !== path) return answer(response, 404, 'text/plain', 'Nothing is here.')
    if (request.method !== 'POST') {
      const pageNonce = randomBytes(16).toString('base64')
      const policy = `script-src 'nonce-${pageNonce}'; style-src 'nonce-${pageNonce}'; connect-src 'self'`
      return answer(response, 200, 'text/html', pageText(pageNonce), policy)
    }

    // The browser may close the connection at any time.
    const body = await readAtMost(request, BODY_BYTES_MAX).catch(ignoreError)
    const result = body && findLogInResult(new TextDecoder().decode(body), nonce)
    if (result === undefined) return answer(response, 400, 'text/plain', 'This is no log-in.')
    results.push(result)
    answer(response, 200, 'text/plain', '')
    wake()
  })

  limitHttpSocketsAndRequests(server)
  const closer = new ServerCloser(server)
  await once(server.listen(port, '127.0.0.1'), 'listening').catch((error: Error) => {
    throw new OfficeError('port-taken', `port ${port} cannot be used: ${error.message}`, error)
  })

  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`,
    nonce,
    next: async () => {
      while (results.length === 0)
        await new Promise<void>((resolve) => {
          wake = resolve
        })
      return results.shift()!
    },
    close: () => closer.close(),
  }
}

function answer(response: ServerResponse, status: number, type: string, text: string, policy = ''): void {
  response.writeHead(status, {
    'content-type': `${type}; charset=utf-8`,
    'content-security-policy': `default-src 'none'; frame-ancestors 'none'; ${policy}`,
    'cache-control': 'no-store',
    'referrer-policy': 'no-referrer',
  })
  response.end(text)
}

const pageText = (nonce: string): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Your log-in</title>
<style nonce="${nonce}">body { font: 1.125rem/1.5 system-ui, sans-serif; max-width: 32rem; margin: 4rem \
auto; padding: 0 1rem; color-scheme: light dark }</style>
<h1>Your log-in</h1>
<p id="state" role="status">One moment…</p>
<noscript><p>This page needs JavaScript. Or copy its whole address, and paste it where you started the \
command.</p></noscript>
<script nonce="${nonce}">
  const state = document.getElementById('state')
  const { hash } = location
  history.replaceState(null, '', location.pathname)
  fetch(location.pathname, { method: 'POST', body: hash }).then(
    ({ ok }) => {
      state.textContent = ok
        ? 'You can close this page. Go back to the command, which goes on by itself.'
        : 'No log-in has arrived here. Begin again at the address that the command printed.'
    },
    () => {
      state.textContent = 'The command has ended. Start it again: it goes on where it stopped.'
    },
  )
</script>
</html>
`
