/** A ballot with each kind of budget, from the voters' page through the test of the device to a real node. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { verifyChallenge } from '../../../client/voting/challenge.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { unwrap } from '../../../core/base/result.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { anHourAgo, openAtPresent } from '../../support/browser/past.ts'
import { atHeading } from '../../support/browser/screen.ts'
import { aTownWithPages } from '../../support/browser/town.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { DRAFT } from '../../support/processes/town.ts'
import { aBrowser, savedWith } from './stage.ts'

const BUDGET = {
  answers: ['Park', 'Pool', { name: 'Trees', statement: 'Oaks and limes' }],
  costs: [400, 700, 100],
  budget: 1000,
  currency: 'EUR',
  tooCostly: 'skip',
  blank: false,
  min: 1,
  max: 3,
}
const CITY_VOTE = {
  ...DRAFT,
  translations: { de: { Trees: 'Bäume' } },
  questions: [
    { ...BUDGET, question: 'Ticks?', spending: 800, blank: true },
    { ...BUDGET, question: 'Points?', ballot: 'points', max: 5, maxPerProject: 3 },
    { ...BUDGET, question: 'Ranks?', ballot: 'ranks', max: 2, placeValues: [2, 1], publicBallots: true },
    { ...BUDGET, question: 'Approvals?', ballot: 'approvals', publicBallots: true, randomOrder: true },
  ],
}

describe('a ballot with each kind of budget', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('is encrypted as the voter made it, shows only projects on both devices, and becomes final', () =>
    anHourAgo(async (directory, skipTo) => {
      const [town, browser] = await Promise.all([aTownWithPages(join(directory, 'town'), 1), startChromium()])
      try {
        const { uuid, credentials } = await openAtPresent(town, skipTo, 1, CITY_VOTE)
        const { page, complaints } = await aBrowser({ browser })
        const press = (name: string): Promise<void> => page.getByRole('button', { name }).click()
        const tick = async (...names: readonly string[]): Promise<void> => {
          for (const name of names) await page.getByRole('checkbox', { name }).check()
          await press('Continue')
        }
        await page.goto(letterLink(town.pages[0]!, uuid, credentials[0]!))
        await press('Start')
        await press('Continue')
        await tick('Pool', 'Trees')
        await page.getByRole('spinbutton', { name: 'Trees' }).fill('3')
        await press('One point more: Park')
        await press('Continue')
        await tick('Trees', 'Park')
        await page.getByText('About this project').click()
        await page.getByText('Oaks and limes').waitFor()
        await tick('Pool')

        await page.getByText('Test this device').click()
        await page.locator('details button:enabled').waitFor()
        const commitment = await page.locator('details .exact').innerText()
        await press('Open this ballot as a test')
        const { choices } = unwrap(
          verifyChallenge(await savedWith(page, 'Save the test file'), { trust: town.trust, commitment }),
        )
        assert.deepEqual(
          choices.map(({ chosen }) => chosen),
          [['Pool', 'Trees'], ['Park: 1', 'Trees: 3'], ['1. Trees', '2. Park'], ['Pool']],
        )
        assert.deepEqual(await page.locator('.title').allInnerTexts(), [
          'Pool',
          'Trees',
          'Park',
          'Trees',
          'Trees',
          'Park',
          'Pool',
        ])

        await press('Back to my choices')
        await page.locator('#language').selectOption('de')
        await page.getByText('Bäume').nth(2).waitFor()
        await page.locator('#cast').click()
        await page.locator('#language').selectOption('en')
        await atHeading(page, 'You have voted')
        assert.deepEqual(complaints, [])
      } finally {
        await browser.close()
        await town.close()
      }
    }))
})
