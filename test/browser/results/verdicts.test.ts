/** Verdicts on the observers' page: a motion, lists and a ranking, with a quorum and paper ballots. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import type { Browser, Page } from 'playwright-core'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { assertLanguages } from '../../support/browser/screen.ts'
import { archiveOf, type PeerView, viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer, type WebPeer } from '../../support/client/web-peers.ts'
import {
  aDraftWith,
  aRuledElection,
  COMPANION,
  draftBy,
  RULED_QUESTIONS,
} from '../../support/ledger/companions.ts'
import { extend } from '../../support/ledger/ledger-builders.ts'
import type { LoopbackSite } from '../site.ts'
import { servePages } from './chain-site.ts'
import { serveOffline } from './offline-site.ts'
import { unfoldAll } from './unfold.ts'

const LATER = 'GnV4KBVfcnFcae'

describe('verdicts on the observers’ page', () => {
  const { companion } = aDraftWith(COMPANION, { questions: RULED_QUESTIONS })
  const complaints: string[] = []
  let browser: Browser
  let peers: readonly WebPeer[] = []
  let site: LoopbackSite
  let offline: LoopbackSite
  let page: Page
  let uuid: string
  let view: PeerView

  before(async function () {
    requireChromium(this)
    const { chain, ...election } = aRuledElection(true)
    uuid = election.uuid
    const opensAt = chain.blocks.at(-1)!.header.time + 3_600_000
    const later = { uuid: LATER, questions: RULED_QUESTIONS, opensAt, closesAt: opensAt + 3_600_000 }
    extend(chain, [draftBy(chain, aDraftWith(COMPANION, later))])
    view = viewOf(chain)
    peers = await Promise.all([0, 1].map(() => aWebPeer(chain.networkId, () => view)))
    ;[browser, site, offline] = await Promise.all([startChromium(), servePages(chain, peers), serveOffline()])
    page = await browser.newPage({
      viewport: { width: 320, height: 640 },
      locale: 'en-GB',
      reducedMotion: 'reduce',
    })
    page.on('pageerror', (error) => complaints.push(String(error)))
    page.on('console', (message) => {
      if (message.text().includes('Content Security Policy')) complaints.push(message.text())
    })
  })
  after(async () => {
    await browser?.close()
    await Promise.all([site?.close(), offline?.close(), ...peers.map((peer) => peer.stop())])
  })

  async function open({ origin }: LoopbackSite, address: string): Promise<void> {
    await page.goto('about:blank')
    await page.goto(`${origin}/results.html#${address}`)
  }

  /** Waits until the questions are drawn, and returns the page's text. */
  async function drawnText(): Promise<string> {
    await page.locator('h3').first().waitFor({ state: 'attached' })
    await page.locator('.waiting').first().waitFor({ state: 'detached' })
    await unfoldAll(page)
    assert.deepEqual(complaints, [])
    return (await page.locator('main').innerText()).replace(/[\u2068\u2069]/g, '')
  }

  it('are preceded by the rules and the quorum', async () => {
    await open(site, LATER)
    assert.match(await drawnText(), /at least 2\/3.*D.Hondt.*repeated place is invalid.*at least 3 /is)
  })

  it('include paper, come with bars and rounds, and fit a telephone in every language', async () => {
    await open(site, uuid)
    assert.match(
      await drawnText(),
      /The motion has failed.*Votes needed: 4.*wins 1 seat.*Winner: Green.*Turnout: 7 of 7/s,
    )
    for (const picture of ['.votes', '.rounds'])
      assert.ok((await page.locator(`${picture} .filled`).first().boundingBox())!.width > 100, picture)
    await assertLanguages(page, 'verdicts')
  })

  it('follow from a recount, which also saves the companion', async () => {
    await open(site, `${uuid}/recount`)
    await page.getByRole('button', { name: 'Recount here' }).click()
    assert.match(await drawnText(), /gives the certified result.*Winner: Green.*People counted the paper/s)
    const saving = page.waitForEvent('download')
    await page.getByRole('link', { name: 'Save the rules' }).click()
    assert.equal(readFileSync(await (await saving).path(), 'utf8'), companion)
  })

  it('follow from a file only with its companion, and with a warning about paper', async () => {
    const files = { 'a.bel': Buffer.from(await archiveOf(view, uuid)) }
    const recounted = async (chosen: Readonly<Record<string, Buffer>>): Promise<string> => {
      await open(offline, 'recount')
      await page
        .locator('#file')
        .setInputFiles(
          Object.entries(chosen).map(([name, buffer]) => ({ name, buffer, mimeType: 'text/plain' })),
        )
      return drawnText()
    }
    for (const other of [{}, { 'a.companion': Buffer.from(companion.replace('"needs":3', '"needs":2')) }]) {
      const text = await recounted({ ...other, ...files })
      assert.match(text, /Choose it together with the archive.*rules are missing/s)
      assert.doesNotMatch(text, /Winner/)
    }
    assert.match(
      await recounted({ 'a.companion': Buffer.from(companion), ...files }),
      /By the electronic ballots alone: Winner: Blue\.?\s+.*paper/,
    )
  })
})
