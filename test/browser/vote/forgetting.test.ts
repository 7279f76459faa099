/** The next person at the screen must not get the voting code. Peers answer from the test's chain. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { IDLE_MS } from '../../../apps/pages/vote/forgetting.ts'
import { atHeading } from '../../support/browser/screen.ts'
import { ADA, aVoterOn, BEN, COPY, openWithCodes } from '../../support/client/voters-with-codes.ts'
import { atSecond } from '../../support/ledger/changes.ts'
import { chooseYes, onTestChains, press, sees, start } from './on-chain.ts'

const field = (page: Page) => page.getByLabel('Your voting code')

/** Presses "Start", as the next person would. */
async function assertForgotten(page: Page): Promise<void> {
  await page.locator('#start').click()
  assert.equal(await field(page).inputValue(), '')
}

/** Returns what the tab and the device have stored, with the entries of the history up to `back` steps ago. */
async function readStored(page: Page, back: number): Promise<string> {
  let stored = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]))
  for (let i = 0; i <= back; i++) {
    if (i > 0) await page.goBack()
    stored += await page.evaluate(() => JSON.stringify(history.state))
  }
  return stored
}

describe("the voters' page forgets a voting code", () => {
  const visiting = onTestChains()

  it('after a check, an abandoned attempt and "You have already voted"', () =>
    visiting(async (chain, page, open) => {
      const election = openWithCodes(chain, {})
      const voter = await aVoterOn(chain)
      await voter.cast({ election, credential: ADA, answers: [[1, 0]] })
      await voter.close()

      await open(election)
      await press(page, 'Check my ballot')
      await field(page).fill(ADA)
      await field(page).press('Enter')
      await press(page, 'Check another')
      assert.equal(await field(page).inputValue(), '')
      await field(page).fill(ADA)
      await field(page).press('Enter')
      await press(page, 'Go to the first page')
      await assertForgotten(page)

      await open(`${election}/${BEN}`)
      await start(page)
      await page.getByLabel('Yes').check()
      await page.goBack()
      assert.equal(await field(page).inputValue(), BEN)
      await page.goBack()
      await page.locator('#start').waitFor()
      await page.goForward()
      assert.equal(await field(page).inputValue(), '')
      await page.goForward()
      await assertForgotten(page)

      await page.clock.install()
      await open(election)
      await start(page, ADA)
      await atHeading(page, 'You have already voted')
      await page.clock.fastForward(IDLE_MS)
      await assertForgotten(page)
    }))

  it('on the way to the list of elections', () =>
    visiting(async (chain, page, open) => {
      openWithCodes(chain, {})
      openWithCodes(chain, {}, { uuid: COPY, name: 'The other vote', opensAt: atSecond(14) })
      await open(`broken/${ADA}`)
      await press(page, 'Go to the first page')
      await press(page, 'The other vote')
      await assertForgotten(page)
    }))

  it('and its hash, once the receipt is removed', () =>
    visiting(async (chain, page, open) => {
      await open(`${openWithCodes(chain, {})}/${ADA}`)
      await start(page)
      await chooseYes(page)
      await press(page, 'Cast my ballot')
      await atHeading(page, 'You have voted')
      const [, owner = ''] = /"owner":"([^"]+)"/.exec(
        await page.evaluate(() => localStorage['psephos-receipts']),
      )!
      await page.reload()
      await sees(page, 'You have voted')

      await page.getByText('Do others use this device?').click()
      await press(page, 'Remove the receipt')
      await page.locator('#start').waitFor()
      assert.ok(!(await readStored(page, 4)).includes(owner))
    }))
})
