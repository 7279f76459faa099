/** The pages on a device whose clock is wrong. Peers answer from the test's chain. */
import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import { byDepth } from '../../support/basics/depth.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { shiftNow } from '../../support/browser/clock.ts'
import { atHeading } from '../../support/browser/screen.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aLongElection } from '../../support/client/long-election.ts'
import { ADA, aMeetingWithCodes, change, including } from '../../support/client/voters-with-codes.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aChain, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { servePages } from '../results/chain-site.ts'
import { aBrowser } from './stage.ts'

const MINUTE_MS = 60_000
const DAY_MS = 86_400_000
const SLOW = ['slow', -DAY_MS] as const
const FAST = ['fast', DAY_MS] as const
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click()

describe('the pages with a wrong clock', () => {
  let browser: Browser
  before(async function () {
    requireChromium(this)
    requireBuild()
    browser = await startChromium()
  })
  after(() => browser?.close())

  type Visit = (page: Page, origin: string) => Promise<void>
  async function visiting(chain: TestChain, aheadMs: number, visit: Visit): Promise<void> {
    const peers = await Promise.all(
      [1, 2].map(() => aWebPeer(chain.networkId, () => viewOf(chain), including(chain))),
    )
    const site = await servePages(chain, peers)
    const { page } = await aBrowser({ browser })
    try {
      await page.addInitScript(`Date.now = () => ${chain.state.head.time + aheadMs}`)
      await visit(page, site.origin)
    } finally {
      await page.context().close()
      await Promise.all([site.close(), ...peers.map((peer) => peer.stop())])
    }
  }

  for (const [clock, aheadMs] of byDepth([SLOW], [SLOW, FAST]))
    it(`lead to the receipt, and warn only shortly before the closing, if it is a day ${clock}`, () => {
      const { chain, vote } = aLongElection(undefined, 3600)
      return visiting(chain, aheadMs, async (page, origin) => {
        await page.goto(`${origin}/index.html#${vote.election}/${ADA}`)
        await page.locator('#start').click()
        await press(page, 'Continue')
        await page.getByLabel('Yes').check()
        assert.equal(await page.getByText('The vote ends soon').count(), 0)
        await page.evaluate(shiftNow, 31 * MINUTE_MS)
        await press(page, 'Continue')
        await page.getByText('The vote ends soon').waitFor()
        await press(page, 'Cast my ballot')
        await atHeading(page, 'You have voted')
      })
    })

  for (const [clock, aheadMs] of byDepth([FAST], [SLOW, FAST]))
    it(`wait for a motion, and warn the hall only while no block comes, if it is a day ${clock}`, () => {
      const chain = aChain()
      const meeting = aMeetingWithCodes(chain)
      return visiting(chain, aheadMs, async (page, origin) => {
        await page.goto(`${origin}/index.html#${meeting.id}/${ADA}`)
        await page.locator('#start').click()
        await press(page, 'Continue')
        await page.locator('main').getByText('Keep this page open').waitFor()
        change(chain, meeting.word(1), { kind: 'open' })
        await page.getByLabel('Yes').check()
        await press(page, 'Continue')
        await press(page, 'Cast my ballot')
        await page.locator('main').getByText('Your ballot has arrived, and it counts').waitFor()
        await page.goto(`${origin}/results.html`)
        for (const name of ['General meeting', 'Screen for the hall'])
          await page.getByRole('link', { name }).click()
        await atHeading(page, 'Shall it be built?')
        const warning = page.locator('main').getByText('This screen may be out of date')
        assert.equal(await warning.count(), 0)
        await page.evaluate(shiftNow, MINUTE_MS)
        await warning.waitFor()
        meeting.word(2)
        await warning.waitFor({ state: 'detached' })
      })
    })
})
