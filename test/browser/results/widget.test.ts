/** What `<psephos-result>` says about each kind of vote. `election.test.ts` follows one on real nodes. */
import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import { NO_CHANGES } from '../../../client/light/checkpoint.ts'
import { encodeCheckpointFile } from '../../../client/light/checkpoint-file.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { shiftNow } from '../../support/browser/clock.ts'
import { axeViolations } from '../../support/browser/screen.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aCountedTown, declareTown } from '../../support/client/town-night.ts'
import { aLateList } from '../../support/client/uncertain-scenes.ts'
import {
  ADA,
  aMeetingWithCodes,
  CY,
  change,
  correct,
  openWithCodes,
} from '../../support/client/voters-with-codes.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aBudget } from '../../support/election/budgets.ts'
import { aCountedBudget } from '../../support/ledger/counted-budgets.ts'
import { aChain, keyOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { aTalliedPoll } from '../../support/ledger/polls.ts'
import { aClosedCount, workInTurn } from '../../support/ledger/review-builders.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { aBrowser } from '../vote/stage.ts'
import { OWN_SCRIPT, serveNewspaper, untilShown } from '../widget.ts'

const NOT_FOUND = /^This page names a vote or a network that cannot be found\.[^\n]*$/

describe('<psephos-result>', () => {
  let browser: Browser
  before(async function () {
    requireChromium(this)
    requireBuild()
    browser = await startChromium()
  })
  after(() => browser?.close())

  /** Opens a page with an element for each id. The genesis file comes from the page's own site. */
  async function showing(
    chain: TestChain,
    ids: readonly string[],
    visit: (page: Page, stopPeers: () => Promise<unknown>) => Promise<unknown>,
  ): Promise<void> {
    const peers = await Promise.all([1, 2].map(() => aWebPeer(chain.networkId, () => viewOf(chain))))
    let stopping: Promise<unknown> | undefined
    const stopPeers = () => (stopping ??= Promise.all(peers.map((peer) => peer.stop())))
    const nodes = peers.map(({ address }) => address)
    const site = await serveNewspaper(nodes)
    site.files['/genesis.json'] = { type: 'application/json', content: genesisFile(chain.genesis) }
    site.files['/checkpoint.json'] = {
      type: 'application/json',
      content: encodeCheckpointFile(chain.networkId, NO_CHANGES),
    }
    const network = [toHex(chain.networkId), ...nodes, site.origin].join(' ')
    const tags = ids.map((id) => `<psephos-result network="${network}" election="${id}"></psephos-result>`)
    const { page } = await aBrowser({ browser }, { viewport: { width: 320, height: 700 } })
    try {
      await page.addInitScript(shiftNow, chain.state.head.time - Date.now())
      await page.goto(site.publish(OWN_SCRIPT + tags.join('')))
      await visit(page, stopPeers)
    } finally {
      await page.context().close()
      await Promise.all([site.close(), stopPeers()])
    }
  }

  const setAttribute = (page: Page, name: string, value: string): Promise<void> =>
    page
      .locator('psephos-result')
      .first()
      .evaluate((one, pair) => one.setAttribute(...pair), [name, value] as const)

  async function assertFits(page: Page): Promise<void> {
    assert.deepEqual(await axeViolations(page), [])
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth))
  }

  it('shows a cancellation, follows the corrected copy, and marks its figures during an outage', () => {
    const chain = aChain()
    const uuid = openWithCodes(chain, {}, { name: 'Pool' })
    change(chain, uuid, { kind: 'cancel' })
    return showing(chain, [uuid], async (page, stopPeers) => {
      assert.doesNotMatch(await untilShown(page, /Pool\s+Cancelled.*The registrars cancelled/s), /have voted/)
      const more = page.getByRole('link').last()
      await more.focus()

      // A proxy answers for the nodes while they restart.
      await page.route('**/*', (route) => route.fulfill({ status: 502 }))
      correct(chain, uuid, [ADA, CY])
      await untilShown(page, /may be out of date/)
      await page.unrouteAll()
      await untilShown(page, /^Corrected\s+Voting now.*0 of 2 have voted/s)
      assert.ok(await more.evaluate((link) => link.matches(':focus')))
      // The site that sent the genesis file answers no query.
      assert.notEqual(new URL((await more.getAttribute('href'))!).origin, new URL(page.url()).origin)
      await assertFits(page)
      await stopPeers()
      await untilShown(page, /may be out of date.*0 of 2 have voted/s)
    })
  })

  it('says why each project of a budget lost, and keeps a fold open when it draws again', () => {
    const chain = aChain()
    const budget = aBudget({ equalShares: { completion: 'none' } }, { kind: 'approvals', min: 1, max: 5 })
    const ballots = [
      [1, 1, 0, 0, 0],
      [1, 1, 0, 0, 0],
      [1, 0, 0, 0, 0],
      [0, 0, 0, 1, 0],
    ]
    return showing(
      chain,
      [
        aCountedBudget(
          chain,
          [budget],
          ballots.map((marks) => [marks]),
        ),
      ],
      async (page) => {
        await untilShown(page, /2 of 5 projects are funded.*Project 2.*It lacked 300\.01 EUR.*Project 5/s)
        await page.getByText('Where its supporters’ money went').click()
        await assertFits(page)
        await setAttribute(page, 'organiser', toHex(keyOf('administrator 1')))
        await untilShown(page, /money went\s+.?Project 1.?\s+400\.00 EUR/)
      },
    )
  })

  it('marks a vote that can still change, if the newest block that the nodes show is old', () => {
    const chain = aChain()
    return showing(chain, [openWithCodes(chain, {}, { name: 'Pool' })], async (page) => {
      await untilShown(page, /^Pool/)
      await page.evaluate(shiftNow, 3_600_000)
      await setAttribute(page, 'lang', 'en')
      await untilShown(page, /may be out of date.*Pool/s)
    })
  })

  it('withholds a verdict that a late list of paper voters could change', () => {
    const chain = aChain()
    return showing(chain, [aLateList(chain)], async (page) => {
      await untilShown(page, /paper ballots/)
      const kept = await page.locator('psephos-result').evaluate((one) => {
        const content = one.shadowRoot!.firstChild
        one.setAttribute('election', one.getAttribute('election')!)
        const isKept = one.shadowRoot!.firstChild === content
        const frame = document.body.appendChild(document.createElement('iframe')).contentDocument!
        frame.body.append(one)
        const { display } = frame.defaultView!.getComputedStyle(one)
        document.querySelector('main')!.append(one)
        return [isKept, display]
      })
      assert.deepEqual(kept, [true, 'block'], 'after an unchanged attribute, and inside a frame')
      const text = await untilShown(page, /without a struck-off voter: 2.*People counted the paper ballots/s)
      assert.match(text, /Yes\s+4.*No\s+3/s)
      assert.doesNotMatch(text, /motion is carried\./)
    })
  })

  it('shows ballot papers, and one of them, with one client and in the language of each element', () => {
    const chain = aChain()
    const town = aCountedTown(chain)
    declareTown(chain, town)
    return showing(chain, [town.id, town.uuids[0]!], async (page) => {
      await untilShown(page, /Eastmere.*Result declared.*Voss Elected.*Eva Frost Elected.*Voss Elected/s)
      await setAttribute(page, 'lang', 'ar')
      await untilShown(page, /تحقق متصفحك.*Your browser has verified/s)
      await assertFits(page)
      const box = await page.evaluate(`{
        const one = document.querySelector('psephos-result')
        one.style.cssText = 'padding: 16px; --psephos-background: rgb(1, 2, 3)'
        Array.of(one.parentElement.offsetWidth - one.offsetWidth, getComputedStyle(one).backgroundColor)
      }`)
      assert.deepEqual(box, [0, 'rgb(1, 2, 3)'])
      const loaded = await page.evaluate(() => performance.getEntries().map(({ name }) => name))
      assert.equal(loaded.filter((name) => name === new URL('/genesis.json', page.url()).href).length, 1)
    })
  })

  it('adds up a poll, and shows nothing of it for a wrong attribute, which it names in the console', () => {
    const chain = aChain()
    return showing(chain, [aTalliedPoll(chain).id], async (page) => {
      const assertRefused = async (name: string, value: string, cause: RegExp): Promise<void> => {
        const logged = page.waitForEvent('console', (message) => message.type() === 'warning')
        await setAttribute(page, name, value)
        assert.match((await logged).text(), cause)
        await untilShown(page, NOT_FOUND)
      }
      await untilShown(page, /Yes\s+6\s.*No\s+3\s/s)
      await assertRefused('organiser', toHex(keyOf('administrator 2')), /organiser="\w+" has not drafted/)
      await setAttribute(page, 'organiser', ` ${toHex(keyOf('administrator 1'))}\n`)
      await untilShown(page, /Published by administrator 1/)
      const network = await page.locator('psephos-result').getAttribute('network')
      await assertRefused('network', network!.replace(/^\w+/, '0'.repeat(64)), /no network with the id 0{64}/)
      await assertRefused('network', network!.replace(/^\w+/, ''), /network=".*" needs an id/)
      await assertRefused('election', 'Pool', /election="Pool" is not the id/)
    })
  })

  it('fetches the rankings of a count that validators have reviewed', async () => {
    const { chain, uuid } = await workInTurn(aClosedCount(), [1, 2, 3, 1])
    await showing(chain, [uuid], (page) => untilShown(page, /Provisional result.*The vote at a glance/s))
  })

  it('shows each new motion of a meeting, and its end', () => {
    const chain = aChain()
    const meeting = aMeetingWithCodes(chain)
    return showing(chain, [meeting.id], async (page) => {
      await untilShown(page, /General meeting.*The first motion will appear here/s)
      change(chain, meeting.word(1), { kind: 'open' })
      await untilShown(page, /Voting now.*Motion 1\s+0 of 3 have voted/s)
      change(chain, memberUuid(meeting.id, 0), { kind: 'cancel' })
      await untilShown(page, /The meeting is over/)
    })
  })
})
