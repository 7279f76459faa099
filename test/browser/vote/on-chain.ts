/** The voters' page on a telephone, with peers that answer from a test's chain. */
import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { erasedViewOf } from '../../support/client/certified-peers.ts'
import { including } from '../../support/client/voters-with-codes.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aChain, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { servePages } from '../results/chain-site.ts'
import { aBrowser } from './stage.ts'

export const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click()
export const textOf = (page: Page): Promise<string> => page.locator('main').innerText()

export async function sees(page: Page, ...texts: readonly string[]): Promise<void> {
  for (const text of texts) await page.locator('main').getByText(text).first().waitFor()
}

export async function start(page: Page, typed?: string): Promise<void> {
  await page.locator('#start').click()
  if (typed !== undefined) await page.getByLabel('Your voting code').fill(typed)
  await press(page, 'Continue')
}

export async function chooseYes(page: Page): Promise<void> {
  await page.getByLabel('Yes').check()
  await press(page, 'Continue')
}

/** Whether the page would make the browser ask before the tab closes. */
export function warnsOfLeaving(page: Page): Promise<boolean> {
  return page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))
}

type Use = (chain: TestChain, page: Page, open: (link?: string) => Promise<void>) => Promise<void>

/** For a `describe`: starts a browser. Returns a function that gives a test its own chain and page. */
export function onTestChains(): (visit: Use, chain?: TestChain) => Promise<void> {
  let browser: Browser
  before(async function () {
    requireChromium(this)
    requireBuild()
    browser = await startChromium()
  })
  after(() => browser?.close())

  return async (visit, chain = aChain()) => {
    const peers = await Promise.all(
      [1, 2].map(() => aWebPeer(chain.networkId, () => erasedViewOf(chain), including(chain))),
    )
    const site = await servePages(chain, peers)
    const { page, complaints } = await aBrowser({ browser })
    try {
      await visit(chain, page, async (link) => {
        await page.goto('about:blank')
        await page.goto(`${site.origin}/index.html${link === undefined ? '' : `#${link}`}`)
      })
      assert.deepEqual(complaints, [])
    } catch (cause) {
      throw new Error(
        `a step failed while the page showed:\n${await page.locator('body').innerText()}\n${complaints}`,
        { cause },
      )
    } finally {
      await page.context().close()
      await Promise.all([site.close(), ...peers.map((peer) => peer.stop())])
    }
  }
}
