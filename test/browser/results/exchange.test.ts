/**
 * The pages of a network in which voters exchange tickets for credentials. Two peers in this process answer
 * from a test's chain.
 */
import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer, type WebPeer } from '../../support/client/web-peers.ts'
import {
  draftExchanges,
  exchangingVoters,
  holdExchange,
  openExchange,
  type TestExchanges,
} from '../../support/ledger/exchanges.ts'
import { aChain, aGenesis } from '../../support/ledger/ledger-builders.ts'
import type { LoopbackSite } from '../site.ts'
import { servePages } from './chain-site.ts'

describe('the pages of a network with an exchange', () => {
  const chain = aChain(aGenesis({ protocolVersion: 2 }))
  let browser: Browser
  let peers: readonly WebPeer[]
  let site: LoopbackSite
  let page: Page
  let town: TestExchanges

  before(async function () {
    requireChromium(this)
    town = draftExchanges(chain)
    const [exchange] = town.exchanges
    assert.ok(exchange)
    const voters = exchangingVoters(exchange, 5)
    openExchange(chain, exchange, voters)
    holdExchange(chain, exchange, voters.slice(1))
    const view = () => viewOf(chain)
    peers = await Promise.all([aWebPeer(chain.networkId, view), aWebPeer(chain.networkId, view)])
    ;[browser, site] = await Promise.all([startChromium(), servePages(chain, peers)])
    page = await browser.newPage({
      viewport: { width: 400, height: 800 },
      locale: 'en-GB',
      reducedMotion: 'reduce',
    })
  })
  after(async () => {
    await browser?.close()
    await site?.close()
    for (const peer of peers ?? []) await peer.stop()
  })

  const textOf = async (address: string, heading: string): Promise<string> => {
    await page.goto('about:blank')
    await page.goto(`${site.origin}/${address}`)
    await page.getByRole('heading', { name: heading }).first().waitFor()
    await page.locator('.waiting').waitFor({ state: 'detached' })
    return page.locator('main').innerText()
  }

  it('list exchanges beside their election, and count no random numbers', async () => {
    const list = await textOf('results.html', 'Elections')
    assert.match(list, /The bridge\s+Voting begins on .*\s+Exchange of voting codes: 1, 2/)
    assert.doesNotMatch(list, /in reserve/)
    const shown = await textOf(`results.html#${town.exchanges[0]?.uuid}`, 'Exchange of credentials')
    assert.match(shown, /Credentials exchanged: 4/)
    assert.doesNotMatch(shown, /Voting|voted|rankings|How many ballots/)
    await page.getByRole('link', { name: 'Go to the election' }).click()
    await page.getByText('The list of voters must be published').waitFor()
  })

  it('lead from the address of an exchange to the election itself, and promise no reserve that is not needed', async () => {
    const [, reserve] = town.exchanges
    const start = await textOf(`index.html#${reserve?.uuid}/`, 'The bridge')
    assert.match(start, /About the bridge over the river/)
    assert.match(start, /Letters can no longer be exchanged/)
    assert.equal(await page.getByRole('button', { name: 'Start' }).count(), 0)
  })
})
