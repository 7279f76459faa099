/** A ballot with a ranking, grades and a list, from the voters' page to the result of a real node. */

import assert from 'node:assert/strict'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { verifyChallenge } from '../../../client/voting/challenge.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { unwrap } from '../../../core/base/result.ts'
import { resultOf } from '../../../core/ledger/record/result.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { skippingPages } from '../../support/browser/clock.ts'
import { anHourAgo, openAtPresent } from '../../support/browser/past.ts'
import { atHeading } from '../../support/browser/screen.ts'
import { aTownWithPages } from '../../support/browser/town.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { DRAFT, skipToResult } from '../../support/processes/town.ts'
import { checkReceipts } from '../../tools/rehearse/voters.ts'
import { aBrowser, savedWith } from './stage.ts'

const CLUB_VOTE = {
  ...DRAFT,
  questions: [
    { question: 'Which colour?', answers: ['Green', 'Blue', 'Red'], method: 'instant-runoff' },
    { question: 'How good?', answers: ['May', 'June'], method: 'majority-judgment', grades: ['Good', 'Bad'] },
    {
      question: 'Who leads?',
      lists: [
        { name: 'Rowers', candidates: ['Ada', 'Mary'] },
        { name: 'Sailors', candidates: ['Grace', 'Lin'] },
      ],
    },
  ],
}

describe('a ballot with a ranking, grades and a list', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('is encrypted as the voter made it, and counts', () =>
    anHourAgo(async (directory, skipTo) => {
      const town = await aTownWithPages(join(directory, 'town'), 1)
      const browser = await startChromium()
      try {
        const { uuid, credentials } = await openAtPresent(town, skipTo, 1, CLUB_VOTE)
        const { page, complaints } = await aBrowser({ browser })
        await page.goto(letterLink(town.pages[0]!, uuid, credentials[0]!))
        await page.getByRole('button', { name: 'Start' }).click()
        await answer(page)

        await page.getByText('Test this device').click()
        const commitment = await page.locator('details .exact').innerText()
        await page.getByRole('button', { name: 'Open this ballot as a test' }).click()
        const file = await savedWith(page, 'Save the test file')
        const { choices } = unwrap(verifyChallenge(file, { trust: town.trust, commitment }))
        assert.deepEqual(
          choices.map(({ chosen }) => chosen),
          [
            ['1. Red', '2. Green'],
            ['May: Bad', 'June: Good'],
            ['Sailors', 'Lin'],
          ],
        )

        await page.getByRole('button', { name: 'Back to my choices' }).click()
        await page.getByRole('button', { name: 'Cast my ballot' }).click()
        await atHeading(page, 'You have voted')
        assert.deepEqual(complaints, [])
        const receipt = await savedWith(page, 'Save the receipt')
        const record = await skipToResult(town, uuid, skippingPages(browser, skipTo))
        assert.deepEqual(resultOf(record), [[[2, 0, 1]], [[2, 1]], [0n, 0n, 0n, 1n, 0n, 1n]])
        const answers = await checkReceipts(browser, `${town.pages[0]}#${uuid}`, [receipt])
        assert.deepEqual(answers, { 'Your ballot counts': 1 })
      } finally {
        await browser.close()
        await town.close()
      }
    }))
})

/** Answers all questions, up to the check screen. */
async function answer(page: Page): Promise<void> {
  const next = page.getByRole('button', { name: 'Continue' })
  await next.click()
  for (const colour of ['Red', 'Green']) await page.getByRole('checkbox', { name: colour }).check()
  await next.click()
  await page.getByRole('group', { name: 'May' }).getByRole('radio', { name: 'Bad' }).check()
  await page.getByRole('group', { name: 'June' }).getByRole('radio', { name: 'Good' }).check()
  await next.click()
  await page.getByRole('radio', { name: 'Sailors' }).check()
  await page.getByRole('checkbox', { name: 'Lin' }).check()
  await next.click()
  await atHeading(page, 'Check your choices')
}
