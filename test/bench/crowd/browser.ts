/** Votes once in Chromium, and notes what the page asks for. */
import type { Browser } from 'playwright-core'
import { letterLink } from '../../../client/index.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'

/** A request of the page. `node` is the origin, and `path` has no slash at its beginning. */
export interface PageRequest {
  readonly node: string
  readonly path: string
  /** Undefined for a file. */
  readonly body: Uint8Array | undefined
}

/** Follows a letter's link with an empty cache, and votes yes. Returns the requests in their order. */
export async function requestsOfVote(
  browser: Browser,
  node: URL,
  uuid: string,
  code: string,
): Promise<readonly PageRequest[]> {
  const context = await browser.newContext({ ignoreHTTPSErrors: true, locale: 'en' })
  try {
    const page = await context.newPage()
    page.setDefaultTimeout(MAX_WAIT_MS)
    const requests: PageRequest[] = []
    page.on('request', (request) => {
      const { origin, pathname, protocol } = new URL(request.url())
      const body = request.method() === 'POST' ? (request.postDataBuffer() ?? new Uint8Array()) : undefined
      if (protocol.startsWith('http')) requests.push({ node: origin, path: pathname.slice(1), body })
    })
    await page.goto(letterLink(node.href, uuid, code))
    const press = (name: string): Promise<void> => page.getByRole('button', { name }).click()
    await press('Start')
    await press('Continue')
    await page.locator('main input[name=answer]').first().check()
    await press('Continue')
    await press('Cast my ballot')
    await page.getByRole('heading', { name: 'You have voted' }).waitFor()
    return requests
  } finally {
    await context.close()
  }
}
