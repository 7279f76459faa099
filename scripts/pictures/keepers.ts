/** The page "Who keeps this record", top and bottom, for four institutions whose chain is built in memory. */
import { servePages } from '../../test/browser/results/chain-site.ts'
import { readKeepers } from '../../test/support/browser/keepers-page.ts'
import { aChainKeptBy, addBallots, addEmptyBlocks, viewWithTurns } from '../../test/support/client/keepers.ts'
import { aWebPeer } from '../../test/support/client/web-peers.ts'
import { runScene, takeScreenshot, WINDOW } from './studio.ts'

await runScene(async (studio) => {
  const chain = aChainKeptBy(['Town of Marathon', 'District Court', 'University', 'Bar Association'])
  addEmptyBlocks(chain, 20, 10)
  addBallots(chain)
  const view = viewWithTurns(chain)
  const peer = await aWebPeer(chain.networkId, () => view)
  studio.defer(() => peer.stop())
  const site = await servePages(chain, [peer])
  studio.defer(() => site.close())

  const page = await studio.openPage('about:blank', WINDOW)
  // The chain begins at midnight UTC, and "00:00" would look like a missing time.
  const session = await page.context().newCDPSession(page)
  await session.send('Emulation.setTimezoneOverride', { timezoneId: 'Australia/Adelaide' })
  await page.addInitScript(`Date.now = () => ${chain.state.head.time}`)
  await page.goto(`${site.origin}/results.html#keepers`)
  await readKeepers(page)
  const top = await takeScreenshot(page)
  await page.locator('#pause').evaluate((button) => button.scrollIntoView())
  await studio.save('keepers', [top, await takeScreenshot(page)], WINDOW)
})
