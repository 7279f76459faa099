/** The page "Who keeps this record". Peers answer from the test's chain, and the page has the chain's time. */
import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { readKeepers } from '../../support/browser/keepers-page.ts'
import { assertLanguages, atHeading } from '../../support/browser/screen.ts'
import { flipped, type PeerLies } from '../../support/client/certified-peers.ts'
import {
  aChainWithNewcomer,
  addBallots,
  addEmptyBlocks,
  viewWithTurns,
} from '../../support/client/keepers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aChain, aGenesis, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { aBrowser } from '../vote/stage.ts'
import { servePages } from './chain-site.ts'

const HTML = '<img src=x onerror=alert(1)>'

interface Scene {
  readonly chain: TestChain
  readonly place?: string
  /** The age of the newest block on the page's clock, which stands still. */
  readonly ageMs?: number
  readonly lies?: PeerLies
}

describe('the page "Who keeps this record"', () => {
  let browser: Browser
  before(async function () {
    requireChromium(this)
    requireBuild()
    browser = await startChromium()
  })
  after(() => browser?.close())

  /** Opens the page, and returns the protocols that it has used. */
  async function visiting(scene: Scene, visit: (page: Page) => Promise<void>): Promise<readonly string[]> {
    const { chain, place = 'keepers', ageMs = 0, lies } = scene
    const view = viewWithTurns(chain)
    const peers = await Promise.all([1, 2].map(() => aWebPeer(chain.networkId, () => view, lies)))
    const site = await servePages(chain, peers)
    const { page, complaints } = await aBrowser({ browser }, { viewport: { width: 375, height: 667 } })
    const protocols = new Set<string>()
    page.on('request', (request) => {
      if (request.method() === 'POST') protocols.add(request.url().split('/').at(-2) ?? '')
    })
    try {
      await page.addInitScript(`Date.now = () => ${chain.state.head.time + ageMs}`)
      await page.goto(`${site.origin}/results.html#${place}`)
      await visit(page)
      assert.deepEqual(complaints, [])
      return [...protocols].sort()
    } finally {
      await page.context().close()
      await Promise.all([site.close(), ...peers.map((peer) => peer.stop())])
    }
  }

  it('is linked from the first page, and shows signers, ballots, changes and an old block, with names as text', async () => {
    const chain = aChainWithNewcomer(HTML)
    addEmptyBlocks(chain, 20, 10)
    addBallots(chain)
    await visiting({ chain, place: '' }, async (page) => {
      await page.getByRole('link', { name: 'Who keeps this record' }).click()
      const { state, blocks } = await readKeepers(page)
      assert.equal(state, 'working')
      assert.deepEqual(blocks[0], { height: 29, signers: ['validator 2', 'validator 3', HTML] })
      assert.equal(await page.locator('.marks .proposed').count(), blocks.length)
      const text = (await page.locator('main').innerText()).replace(/\p{Bidi_Control}/gu, '')
      for (const part of [
        '3 of them must sign',
        'So 1 may fail',
        'Ballots: 2',
        `${HTML} replaces validator 4.`,
      ])
        assert.ok(text.includes(part), part)

      await page.getByRole('link', { name: 'From block 5' }).click()
      await page.getByRole('heading', { name: 'Block 5' }).waitFor()
      assert.ok((await page.locator('.linked').innerText()).includes(HTML))
      assert.equal(await page.locator('main img').count(), 0)
      await assertLanguages(page, 'keepers')
    })
  })

  it('fits 31 validators on a telephone, and neither claims their rest nor wakes them', async () => {
    const chain = aChain(aGenesis({ validators: 31 }))
    addEmptyBlocks(chain, 3)
    const protocols = await visiting({ chain, ageMs: 120_000 }, async (page) => {
      assert.equal((await readKeepers(page)).state, 'quiet')
      // The same answers come from a network whose validators have failed.
      assert.match(await page.locator('.condition b').innerText(), /^No new entry since .*\d:\d\d/)
      await page.getByText('So 10 may fail').waitFor()
      await assertLanguages(page, 'resting keepers')
    })
    assert.deepEqual(protocols, ['elections', 'governance', 'light'])
  })

  it('shows a refusal and no block if the servers forge one', async () => {
    const chain = aChain()
    addBallots(chain)
    const lies: PeerLies = {
      blocks: (blocks) => blocks.map((one) => ({ ...one, block: flipped(one.block) })),
    }
    await visiting({ chain, lies }, async (page) => {
      await page.getByText('cannot be verified').waitFor()
      await atHeading(page, 'Elections')
      assert.equal(await page.locator('.keepers').count(), 0)
    })
  })
})
