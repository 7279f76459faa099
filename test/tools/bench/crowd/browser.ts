/** Votes once in Chromium, and notes what the page asks for. */
import { createHash, X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { Browser } from 'playwright-core'
import type { ReadyBallot } from '../../../../apps/cli/load/page-session.ts'
import { loadTexts } from '../../../../apps/locales/compiled/vote.ts'
import type { Language } from '../../../../apps/locales/languages.ts'
import { letterLink } from '../../../../client/voting/letter-link.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { decodeForm } from '../../../../network/http/form.ts'
import { decodeCastRequest } from '../../../../network/messages/voting.ts'
import { MAX_WAIT_MS } from '../../../support/basics/max-wait.ts'
import { startChromium } from '../../../support/browser/chromium.ts'
import { TLS_FILES } from './devices.ts'

/** A request of the page. `node` is the origin, and `path` has no slash at its beginning. */
export interface CrowdRequest {
  readonly node: string
  readonly path: string
  /** Undefined for a file. */
  readonly body: Uint8Array | undefined
  /** Chromium's number for the connection. */
  readonly connection?: number | undefined
}

/** Starts a Chromium that trusts the servers' key. If it only ignored errors, it would open more connections. */
export function startTrustingChromium(): Promise<Browser> {
  const { publicKey } = new X509Certificate(readFileSync(TLS_FILES.certificate))
  const pin = createHash('sha256').update(publicKey.export({ type: 'spki', format: 'der' }))
  return startChromium([`--ignore-certificate-errors-spki-list=${pin.digest('base64')}`])
}

/** Returns the ballot that a page has cast. */
export function ballotIn(requests: readonly CrowdRequest[]): ReadyBallot {
  return unwrap(decodeCastRequest(decodeForm(requests.find(({ path }) => path.includes('/cast/'))!.body!)!))
}

/** Follows a letter's link with an empty cache, and votes yes. Returns the requests in their order. */
export async function requestsOfVote(
  browser: Browser,
  node: URL,
  uuid: string,
  code: string,
  language: Language = 'en',
): Promise<readonly CrowdRequest[]> {
  const context = await browser.newContext({ locale: language })
  const texts = await loadTexts(language)
  try {
    const page = await context.newPage()
    page.setDefaultTimeout(MAX_WAIT_MS)
    const requests: CrowdRequest[] = []
    page.on('request', (request) => {
      const { origin, pathname, protocol } = new URL(request.url())
      const body = request.method() === 'POST' ? (request.postDataBuffer() ?? new Uint8Array()) : undefined
      if (protocol.startsWith('http')) requests.push({ node: origin, path: pathname.slice(1), body })
    })
    const connections = new Map<string, number>()
    const devTools = await context.newCDPSession(page)
    devTools.on('Network.responseReceived', ({ response }) =>
      connections.set(response.url, response.connectionId),
    )
    await devTools.send('Network.enable')

    await page.goto(letterLink(node.href, uuid, code))
    const press = (name: string): Promise<void> => page.getByRole('button', { name }).click()
    await press(texts.start)
    await press(texts.next)
    await page.locator('main input[name=answer]').first().check()
    await press(texts.next)
    await press(texts.cast)
    await page.getByRole('heading', { name: texts.done }).waitFor()
    return requests.map((request) => ({
      ...request,
      connection: connections.get(`${request.node}/${request.path}`),
    }))
  } finally {
    await context.close()
  }
}
