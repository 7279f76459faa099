/** Rules, a budget and a long description on the voters' page, on a telephone. No node is needed. */
import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import { trialElection } from '../../../apps/desk/pages/trial/draft.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { assertVotersScreen, atHeading } from '../../support/browser/screen.ts'
import { DRAFT, dayIn } from '../../support/desk/desk-drafts.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { CLUB, LETTER } from './club.ts'
import { aBrowser } from './stage.ts'
import { serveTrial } from './trial-site.ts'

const ADDRESS = 'https://town.example/budget/2027/all-projects-with-their-plans-and-reasons.pdf'
const TOWN = {
  ...DRAFT,
  uuid: CLUB.elections[0]!.uuid,
  description: `Please read this first.\n\n1. <b>Parks</b>\n2. Pools\n\nAll plans: ${ADDRESS}.`,
  closesAt: `${dayIn(9)} 18:00`,
  quorum: 'at least 30 voters',
  questions: [
    {
      question: 'Which projects?',
      answers: ['Park', 'Pool', 'Benches', 'Library'],
      blank: true,
      min: 1,
      max: 3,
      budget: 100_000,
      currency: 'EUR',
      costs: [40_000, 75_000, 2500, 30_000],
      tooCostly: 'skip',
    },
    {
      question: 'Who shall oversee them?',
      answers: ['Ada', 'Bo', 'Cy'],
      blank: true,
      min: 1,
      max: 2,
      seats: 2,
    },
    { question: 'Who shall audit them?', answers: ['Di', 'Ed', 'Flo', 'Gus'], method: 'stv', seats: 3 },
  ],
}

/** Returns the text that people see, without marks of direction and with plain spaces. */
const textOf = async (page: Page, selector: string): Promise<string> =>
  (await page.locator(selector).innerText()).replace(/[\u2068\u2069]/g, '').replaceAll('\u00a0', ' ')

describe("the voters' page of an election with rules", () => {
  let browser: Browser

  before(async function () {
    requireChromium(this)
    requireBuild()
    browser = await startChromium()
  })
  after(() => browser?.close())

  const visiting = async (visit: (page: Page) => Promise<void>): Promise<void> => {
    const site = await serveTrial({ ...CLUB, elections: [trialElection(TOWN, Date.now(), TEXTS)] })
    const { page, complaints } = await aBrowser({ browser }, { viewport: { width: 390, height: 700 } })
    try {
      await page.goto(site.origin + LETTER)
      await atHeading(page, TOWN.name)
      await visit(page)
      assert.deepEqual(complaints, [])
    } finally {
      await page.context().close()
      await site.close()
    }
  }

  it('begins with the quorum, and with the lines and links of the description', () =>
    visiting(async (page) => {
      assert.equal(await textOf(page, '.prose p:first-child'), 'Please read this first.')
      assert.deepEqual(await page.locator('.prose ol li').allInnerTexts(), ['<b>Parks</b>', 'Pools'])
      const link = page.getByRole('link', { name: ADDRESS })
      assert.equal(await link.getAttribute('href'), ADDRESS)
      assert.equal(await link.getAttribute('rel'), 'noopener noreferrer')
      await assertVotersScreen(page, 'quorum')
      await page.getByText('Rules and security').click()
      assert.match(await textOf(page, '.rules'), /at least 30 voters/)
    }))

  it('adds up the chosen projects, and takes a ballot that costs more than the budget', () =>
    visiting(async (page) => {
      const next = page.getByRole('button', { name: 'Continue' })
      await page.getByRole('button', { name: 'Start' }).click()
      await next.click()
      await page.getByRole('checkbox', { name: /^Park .*40,000\sEUR/ }).check()
      assert.match(await textOf(page, '#basket'), /^2 choices left/)
      await page.getByRole('checkbox', { name: 'blank' }).check()
      assert.match(await textOf(page, '#basket'), /^Blank vote/)
      for (const name of ['Park', 'Pool']) await page.getByRole('checkbox', { name }).check()
      await page.locator('#basket').click()
      assert.match(await textOf(page, '#chosen'), /cost 115,000 EUR.*You may go over it/)
      await assertVotersScreen(page, 'budget')
      await next.click()
      await page.getByRole('checkbox', { name: 'Ada' }).check()
      assert.equal(await textOf(page, 'legend + * strong'), 'Choose up to 2 candidates.')
      await assertVotersScreen(page, 'candidates')
      await page.getByText('How votes are counted').click()
      assert.match(await textOf(page, '.rules'), /^2 seats\./)
      await next.click()
      await atHeading(page, 'Who shall audit them?')
      assert.match(await textOf(page, 'legend + * strong'), /^3 seats\. Choose answers in order/)
      await page.getByRole('checkbox', { name: 'Gus' }).check()
      await next.click()
      await atHeading(page, 'Check your choices, then cast your ballot')
      assert.match(
        await textOf(page, '.answers'),
        /Park\s+40,000 EUR\s+Pool\s+75,000 EUR\s+Your projects cost 115,000/,
      )
    }))
})
