/** Several ballot papers: one review, one button and one receipt. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { IDLE_MS } from '../../../apps/pages/vote/forgetting.ts'
import { OUTAGE_PAUSE_MS } from '../../../apps/pages/vote/outage.ts'
import { CAST_TIMEOUT_MS } from '../../../client/limits.ts'
import { verifyChallenge } from '../../../client/voting/challenge.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { splitReceipts } from '../../../client/voting/receipt-file.ts'
import { unwrap } from '../../../core/base/result.ts'
import { memberUuid } from '../../../core/ledger/record/series.ts'
import { assertVotersScreen, atHeading } from '../../support/browser/screen.ts'
import {
  ADA,
  aVoterOn,
  aVotingDay,
  BEN,
  COPY,
  change,
  correct,
} from '../../support/client/voters-with-codes.ts'
import { closeElection, recordOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { chooseYes, onTestChains, press, sees, start, textOf, warnsOfLeaving } from './on-chain.ts'
import { savedWith } from './stage.ts'

const PARTLY = 'Only some of your ballots have arrived'

/** Returns the uuids of Ada's papers: Mayor, North and Referendum. */
const papersOf = (id: string): readonly string[] => [0, 1, 3].map((number) => memberUuid(id, number))
const ballotsIn = (chain: TestChain, id: string): readonly number[] =>
  papersOf(id).map((uuid) => recordOf(chain, uuid).ballots)

function says(page: Page, uuid: string, text: string): Promise<void> {
  return page.locator(`#paper-${uuid}`).getByText(text).first().waitFor()
}

async function toReview(page: Page): Promise<void> {
  await start(page)
  for (const number of [1, 2, 3]) {
    await sees(page, `Ballot paper ${number} of 3`)
    await chooseYes(page)
  }
}

/** Leaves all requests that send a ballot for one paper unanswered. */
async function swallow(page: Page, uuid: string): Promise<void> {
  await page.route(/\/(?:cast|submit)\//, (route) =>
    route.request().postDataBuffer()?.includes(uuid) ? undefined : route.continue(),
  )
}

async function savedElections(page: Page, chain: TestChain): Promise<readonly string[]> {
  const receipts = splitReceipts(await savedWith(page, 'Save the receipt'))
  return receipts.map((receipt) => unwrap(verifyReceipt(receipt, chain)).election)
}

describe('a voter with three ballot papers', () => {
  const visiting = onTestChains()

  it('passes seven screens, and saves one receipt that the page checks paper by paper', () =>
    visiting(async (chain, page, open) => {
      const id = aVotingDay(chain)
      await open(`${id}/${ADA}`)
      const before = await page.evaluate(() => history.length)
      await sees(page, 'You can vote until', 'Mayor · On the list of voters: 2')
      await toReview(page)
      await assertVotersScreen(page, 'review-of-papers')
      assert.ok(await warnsOfLeaving(page))
      assert.equal(await page.getByText('You have not voted yet').count(), 1)
      await press(page, 'Cast my ballots')
      await atHeading(page, 'You have voted')
      assert.equal(1 + (await page.evaluate(() => history.length)) - before, 7)
      assert.deepEqual(ballotsIn(chain, id), [1, 1, 1])
      await assertVotersScreen(page, 'all-papers')
      assert.ok(!(await warnsOfLeaving(page)))
      const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]))
      assert.ok(!stored.includes(ADA))
      const file = await savedWith(page, 'Save the receipt')
      change(chain, memberUuid(id, 1), { kind: 'cancel' })
      await page.reload()
      await says(page, memberUuid(id, 1), 'was cancelled')
      assert.equal(await page.locator('.done').count(), 0)
      await open()
      await press(page, 'Check my ballot')
      await page.locator('#receipt-text').fill(file)
      await page.locator('main form .actions button').first().click()
      await atHeading(page, 'Your receipt')
      assert.match(
        await textOf(page),
        /ballot counts\s+Vote\s+Voting day · Mayor.*was cancelled\s+Vote\s+Voting day · North.*Referendum/s,
      )

      closeElection(chain, memberUuid(id, 0))
      await open(id)
      await sees(page, 'Voting ended on', 'Mayor · Voted online: 1 of 2')
      assert.equal(await page.locator('#start').count(), 0)
      await page.locator('#language').selectOption('ar')
      await atHeading(page, 'يوم التصويت Voting day')
    }))

  it('changes and tests one paper, skips one for later, and votes again', () =>
    visiting(async (chain, page, open) => {
      const id = aVotingDay(chain)
      await open(`${id}/${ADA}`)
      await start(page)
      await chooseYes(page)
      await assertVotersScreen(page, 'paper')
      await press(page, 'Continue')
      await sees(page, 'Choose an answer before')
      await press(page, 'Skip')
      await chooseYes(page)
      await says(page, memberUuid(id, 1), 'No ballot is cast')
      await press(page, 'Fill in this ballot paper')
      await press(page, 'Skip')
      await page.getByRole('button', { name: 'Change' }).first().click()
      await page.getByLabel('No').check()
      await press(page, 'Continue')
      for (const [name, answer] of [
        ['Mayor', 'No'],
        ['Referendum', 'Yes'],
      ] as const) {
        await page.getByText('Test this device').click()
        await page.getByRole('group', { name }).getByRole('button').click()
        const file = await savedWith(page, 'Save the test file')
        const commitment = await page.locator('.exact').innerText()
        assert.deepEqual(unwrap(verifyChallenge(file, { trust: chain, commitment })).choices[0]?.chosen, [
          answer,
        ])
        await press(page, 'Back to my choices')
      }
      await press(page, 'Cast my ballots')
      await sees(page, 'one ballot paper left', 'has forgotten your voting code')
      assert.deepEqual([ballotsIn(chain, id), await page.locator('.done').count()], [[1, 0, 1], 0])
      await assertVotersScreen(page, 'papers')
      for (const [wish, skips] of [
        ['Vote now', 0],
        ['Change my vote', 2],
      ] as const) {
        await press(page, wish)
        assert.equal(await page.getByLabel('Your voting code').inputValue(), '')
        await page.getByLabel('Your voting code').fill(ADA)
        await press(page, 'Continue')
        await chooseYes(page)
        for (let i = 0; i < skips; i++) await press(page, 'Skip')
        assert.equal(await page.getByText('The earlier ballot still counts').count(), skips)
        await press(page, 'Cast my ballot')
        await atHeading(page, 'You have voted')
      }
      assert.deepEqual(ballotsIn(chain, id), [2, 1, 1])
      assert.deepEqual(await savedElections(page, chain), papersOf(id))
      await page.clock.install()
      await press(page, 'Go to the first page')
      await start(page, BEN)
      for (const name of ['Skip', 'Skip', 'Go to the overview']) await press(page, name)
      await sees(page, 'South', '2 ballot papers left')
      assert.doesNotMatch(await textOf(page), /North|Tracking number|forgotten/)
      await page.clock.fastForward(IDLE_MS)
      await sees(page, 'has forgotten your voting code')
    }))

  for (const way of ['no help', 'a reload'])
    it(`learns which ballot is missing, and finishes it with ${way}`, () =>
      visiting(async (chain, page, open) => {
        const id = aVotingDay(chain)
        await page.clock.install()
        await open(`${id}/${ADA}`)
        await toReview(page)
        await swallow(page, memberUuid(id, 0))
        await press(page, 'Cast my ballots')
        for (const uuid of papersOf(id).slice(1)) await says(page, uuid, 'has arrived')
        if (way === 'no help') {
          await page.clock.fastForward(2 * CAST_TIMEOUT_MS)
          await atHeading(page, PARTLY)
          await says(page, memberUuid(id, 0), 'not confirmed')
          await assertVotersScreen(page, 'partly')
          assert.ok(await warnsOfLeaving(page))
        }
        assert.deepEqual(ballotsIn(chain, id), [0, 1, 1])
        await page.route(/\/(?:cast|submit)\//, (route) => route.continue())
        await (way === 'no help' ? page.clock.fastForward(2 * OUTAGE_PAUSE_MS) : page.reload())
        await atHeading(page, 'You have voted')
        assert.deepEqual(ballotsIn(chain, id), [1, 1, 1])
        assert.deepEqual(await savedElections(page, chain), papersOf(id))
      }))

  it('is asked again for a paper that was corrected, or cast elsewhere, during the review', () =>
    visiting(async (chain, page, open) => {
      const id = aVotingDay(chain)
      const [mayor, north] = [memberUuid(id, 0), memberUuid(id, 1)]
      await open(`${id}/${ADA}`)
      await toReview(page)
      change(chain, mayor, { kind: 'cancel' })
      correct(chain, mayor, [ADA])
      const other = await aVoterOn(chain)
      await other.cast({ election: north, credential: ADA, answers: [[0, 1]] }).finally(other.close)
      await press(page, 'Cast my ballots')
      await atHeading(page, PARTLY)
      await says(page, mayor, 'was cancelled')
      assert.deepEqual([ballotsIn(chain, id), await page.locator('#send-rest').count()], [[0, 1, 1], 0])
      await press(page, 'Replace it with this ballot')
      await says(page, north, 'has arrived, and it counts')
      for (const name of ['Go to the overview', 'Vote now']) await press(page, name)
      assert.equal(await page.getByLabel('Yes').isChecked(), false)
      await chooseYes(page)
      await press(page, 'Cast my ballot')
      await atHeading(page, 'You have voted')
      assert.deepEqual(await savedElections(page, chain), [COPY, ...papersOf(id).slice(1)])
      await open()
      await atHeading(page, 'Voting day')
    }))
})
