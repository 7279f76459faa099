/** Changed plans, ballot papers and a meeting on the observers' page. Peers answer from the test's chain. */
import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { assertLanguages } from '../../support/browser/screen.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aClosedMayor, countMayor, declareAll, declareMayor } from '../../support/client/declared.ts'
import { aCountedTown, declareTown } from '../../support/client/town-night.ts'
import { aLateList } from '../../support/client/uncertain-scenes.ts'
import {
  ADA,
  aMeetingWithCodes,
  aVoterOn,
  aVotingDay,
  BEN,
  CY,
  change,
  correct,
  openWithCodes,
  replaceCode,
} from '../../support/client/voters-with-codes.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { atSecond, RANGE } from '../../support/ledger/changes.ts'
import { aDraftWith, draftBy } from '../../support/ledger/companions.ts'
import { agreeOn, CANCEL } from '../../support/ledger/endings.ts'
import {
  aChain,
  aChainOfVersion,
  extend,
  recordOf,
  type TestChain,
} from '../../support/ledger/ledger-builders.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { aBrowser } from '../vote/stage.ts'
import { servePages } from './chain-site.ts'
import { unfoldAll } from './unfold.ts'

const follow = (page: Page, name: string): Promise<void> => page.getByRole('link', { name }).click()

/** Waits for these texts, and returns all that the page says with its folds open. */
async function sees(page: Page, ...texts: readonly string[]): Promise<string> {
  for (const text of texts) await page.locator('main').getByText(text).first().waitFor({ state: 'attached' })
  await unfoldAll(page)
  return page.locator('main').innerText()
}

describe("the observers' page when plans change", () => {
  let browser: Browser
  before(async function () {
    requireChromium(this)
    requireBuild()
    browser = await startChromium()
  })
  after(() => browser?.close())

  async function visiting(chain: TestChain, visit: (page: Page) => Promise<void>): Promise<void> {
    const peers = await Promise.all([1, 2].map(() => aWebPeer(chain.networkId, () => viewOf(chain))))
    const site = await servePages(chain, peers)
    const { page, complaints } = await aBrowser({ browser })
    try {
      await page.goto(`${site.origin}/results.html`)
      await visit(page)
      assert.deepEqual(complaints, [])
    } finally {
      await page.context().close()
      await Promise.all([site.close(), ...peers.map((peer) => peer.stop())])
    }
  }

  for (const [version, heading] of [
    [4, 'Count on hold'],
    [5, 'Closed, not counted yet'],
  ] as const)
    it(`shows a wait of version ${version}, its standstill, the reopening, and who signed each change`, async () => {
      const chain = aChainOfVersion(version)
      const uuid = openWithCodes(chain, { provisions: { spares: 1, closing: RANGE } }, { name: 'Pool' })
      replaceCode(chain, uuid, ADA)
      extend(chain, [], atSecond(100))
      await visiting(chain, async (page) => {
        await sees(page, heading)
        await follow(page, 'Pool')
        const held = await sees(page, 'The count waits', 'stood still from', 'one spare code')
        assert.match(held, /Voters on the list\s+3.*Replacement.*decided so”\s+Signed by [^\n]+ and /s)
        assert.doesNotMatch(held, /Voting now/i)
        assert.equal(await page.locator('main .button').count(), 0)
        await assertLanguages(page, 'held')
        change(chain, uuid, { kind: 'move', from: atSecond(20), to: atSecond(200) })
        await follow(page, 'All elections')
        await follow(page, 'Pool')
        assert.match(
          await sees(page, 'moved the closing', 'Voting now'),
          /moved the closing from [^\n]+ to ([^\n]+)\. Stated reason.*Voting ends\s+\1/s,
        )
      })
    })

  it('shows the figures of a voided result, and no verdict', async () => {
    const chain = aChain()
    const uuid = aLateList(chain)
    agreeOn(chain, uuid, CANCEL)
    await visiting(chain, async (page) => {
      await page.goto(`${page.url()}#${uuid}`)
      const text = await sees(page, 'have voided this result', 'without a struck-off voter: 2')
      assert.match(text, /Yes\D+2\D+2\D+4/)
      assert.doesNotMatch(text, /motion is carried\./)
    })
  })

  it('shows the wait for the release, a provisional tie, and the declared result with its lot', async () => {
    const { chain, uuid } = aClosedMayor()
    await visiting(chain, async (page) => {
      const again = async (listed: string): Promise<void> => {
        await follow(page, 'All elections')
        await sees(page, listed)
        await follow(page, 'Mayor')
      }
      await follow(page, 'Mayor')
      await sees(page, 'waits until the registrars release it', 'The wait ends by itself')
      countMayor(chain, uuid)
      await again('Provisional result')
      assert.doesNotMatch(
        await sees(page, 'This result is provisional', 'are tied'),
        /is elected|can still add/,
      )
      declareMayor(chain, uuid)
      await again('Result declared')
      const declared = await sees(page, 'The lot decides for', 'It is final', 'One <b>voter</b> was missed')
      assert.match(declared, /Decisions of the registrars.*Release of the count.*Declaration of the result/s)
      await assertLanguages(page, 'declared')
    })
  })

  it("has the outcome of four papers on a telephone's first screen, at the bare address and at a paper's", () => {
    const chain = aChain()
    const town = aCountedTown(chain)
    return visiting(chain, async (page) => {
      await page.setViewportSize({ width: 375, height: 667 })
      const firstScreen = async (): Promise<string> => {
        const { y, height } = (await page.locator('.call').nth(3).boundingBox())!
        assert.ok(y + height <= 667, `the last outcome ends at ${y + height}`)
        return (await page.locator('.call').allInnerTexts()).join().replace(/[\u2068\u2069]/g, '')
      }
      assert.match(await firstScreen(), /Haddad Tie.*Cole Tie.*Frost\s*,.*carried\.\s*$/)
      await assertLanguages(page, 'latest')
      declareTown(chain, town)
      await page.goto(new URL(`#${town.uuids[1]}`, page.url()).href)
      await page.getByRole('heading', { level: 1, name: 'Eastmere' }).waitFor()
      assert.match(await firstScreen(), /Voss Elected,Ada Birch Elected,Eva Frost Elected/)
      assert.equal(await page.locator('.decision:visible').count(), 0)
      await assertLanguages(page, 'night')
      await page.getByText('Recount here').click()
      await follow(page, 'Recount: Referendum')
      await page.getByRole('button', { name: 'Recount here' }).waitFor()
    })
  })

  it('lists ballot papers as one entry, and links a cancelled paper and its copy', async () => {
    const chain = aChain()
    const north = memberUuid(aVotingDay(chain), 1)
    change(chain, north, { kind: 'cancel' })
    correct(chain, north, [ADA, CY])
    await visiting(chain, async (page) => {
      await sees(page, 'Ballot papers: Mayor')
      assert.deepEqual(await page.locator('.rows a').allInnerTexts(), ['Voting day'])
      await follow(page, 'Voting day')
      await sees(page, 'Questions and rules')
      const titles = await page.locator('.turnouts a').allInnerTexts()
      assert.deepEqual(titles.join().match(/\w+/g), ['Mayor', 'Corrected', 'South', 'Referendum'])
      await assertLanguages(page, 'papers')
      await follow(page, 'This vote was corrected')
      assert.doesNotMatch(
        await sees(page, 'The registrars cancelled', 'paper 2 of 4'),
        /abandoned|Voting ends/,
      )
      await follow(page, 'Go to the corrected copy')
      await page.getByRole('heading', { level: 1, name: 'Voting day' }).waitFor()
    })
  })

  it('shows the verdicts of a meeting that is over, and does not call its roster abandoned', async () => {
    const chain = aChain()
    const meeting = aMeetingWithCodes(chain, { appearance: { organiser: { name: 'Rowers' } } })
    const election = meeting.word(1)
    change(chain, election, { kind: 'open' })
    const voter = await aVoterOn(chain)
    for (const credential of [ADA, BEN, CY]) await voter.cast({ election, credential, answers: [[1, 0]] })
    await voter.close()
    meeting.count(election)
    // No registrar signs the next motion, whose translation would reword the first one.
    const first = recordOf(chain, election)
    const translations = { en: { 'Shall it be built?': 'Shall it be sold?' } }
    const next = { uuid: memberUuid(meeting.id, 2), opensAt: first.draft.opensAt, closesAt: RANGE.latest }
    const unsigned = aDraftWith({ ...companionOf(first), translations }, next)
    extend(chain, [draftBy(chain, unsigned)])
    extend(chain, [], RANGE.latest)
    await visiting(chain, async (page) => {
      assert.doesNotMatch(await sees(page, 'Meetings'), /Abandoned|Motion 1/)
      await follow(page, 'General meeting')
      await page.locator('.overview').waitFor()
      assert.doesNotMatch(await sees(page, 'The meeting is over', 'Motion 1'), /sold/)
      await follow(page, 'The list of voters')
      assert.doesNotMatch(
        await sees(page, 'Who holds the key'),
        /abandoned|The reason|Questions|Voting begins\n/,
      )
      await follow(page, 'General meeting')
      await follow(page, 'Screen for the hall')
      await page.locator('.hall .decision').waitFor()
      assert.match(await page.locator('header').innerText(), /Rowers/)
      assert.equal(await page.locator('h1').innerText(), 'Shall it be built?')
      await sees(page, 'This result is provisional')
      declareAll(chain, [election])
      await sees(page, 'It is final')
    })
  })
})
