/** The picture of the auditors' guide: three ballot papers during the voting, their results, and a recount. */
import { TEXTS } from '../../apps/locales/compiled/results.ts'
import { servePages } from '../../test/browser/results/chain-site.ts'
import { viewOf } from '../../test/support/client/certified-peers.ts'
import { aLibraryVote } from '../../test/support/client/library-vote.ts'
import { aWebPeer } from '../../test/support/client/web-peers.ts'
import { aChain } from '../../test/support/ledger/ledger-builders.ts'
import { press, runScene, TELEPHONE, takeScreenshot } from './studio.ts'

await runScene(async (studio) => {
  const chain = aChain()
  const vote = aLibraryVote(chain)
  vote.open()
  const peers = await Promise.all([1, 2].map(() => aWebPeer(chain.networkId, () => viewOf(chain))))
  const site = await servePages(chain, peers)
  for (const peer of peers) studio.defer(() => peer.stop())
  studio.defer(() => site.close())

  const page = await studio.openPage(`${site.origin}/results.html#${vote.id}`, TELEPHONE)
  await page.locator('.turnouts').waitFor()
  const voting = await takeScreenshot(page)

  vote.complete()
  vote.close()
  vote.count()
  await page.reload()
  await page.locator('.overview').waitFor()
  const result = await takeScreenshot(page)

  await page.getByText(TEXTS.recount.here).click()
  await press(page, TEXTS.recount.titleOf({ election: 'Mayor' }))
  await page.getByRole('button', { name: TEXTS.recount.here }).click()
  await page.getByRole('heading', { name: TEXTS.recount.agrees }).waitFor()
  await page.locator('.waiting').first().waitFor({ state: 'detached' })
  await studio.save('observers', [voting, result, await takeScreenshot(page)], TELEPHONE)
})
