/**
 * Rankings, grades, points and lists on the voters' page, by hand and without a mouse. The page is that for
 * drafts, so nothing is encrypted and no node is needed.
 */
import assert from 'node:assert/strict'
import type { Browser, Locator, Page } from 'playwright-core'
import type { TrialFile } from '../../../apps/pages/trial/file.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { assertScreen, assertVotersScreen, atHeading, markupErrors } from '../../support/browser/screen.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { CLUB, LETTER, LONG } from './club.ts'
import { press, tabTo } from './keyboard.ts'
import { aBrowser } from './stage.ts'
import { serveTrial } from './trial-site.ts'

const COLOUR = 'Which colour shall the boathouse have?'
const DAYS = 'How good are these days for the regatta?'
const CHECK = 'Check your choices, then cast your ballot'

describe("the voters' page of an election with rankings, grades and lists", () => {
  let browser: Browser

  before(async function () {
    requireChromium(this)
    requireBuild()
    browser = await startChromium()
  })
  after(() => browser?.close())

  /** Opens the first question of an election. The browser must not complain. */
  const voting = async (file: TrialFile, vote: (page: Page) => Promise<void>, width = 390): Promise<void> => {
    const site = await serveTrial(file)
    const { page, complaints } = await aBrowser(
      { browser },
      { viewport: { width, height: 700 }, hasTouch: true },
    )
    try {
      await page.goto(site.origin + LETTER)
      await page.getByRole('button', { name: 'Start' }).click()
      await page.getByRole('button', { name: 'Continue' }).click()
      await atHeading(page, COLOUR)
      await vote(page)
      assert.deepEqual(complaints, [])
    } finally {
      await page.context().close()
      await site.close()
    }
  }

  it('lets people tap the answers in their order, and change it', () =>
    voting(CLUB, async (page) => {
      await assertScreen(page, COLOUR, 'ranking')
      for (const answer of ['Red', 'Green', 'Blue']) await page.getByRole('checkbox', { name: answer }).tap()
      assert.deepEqual(await orderOf(page), ['Red', 'Green', 'Blue with <b>white</b> windows'])
      assert.equal(await heard(page), 'Blue with <b>white</b> windows: now number 3 of 3')
      await assertScreen(page, COLOUR, 'ranked')
      assert.deepEqual(await markupErrors(page), [])
      await page.getByRole('checkbox', { name: 'Red' }).tap()
      assert.equal(await heard(page), 'Red: no longer in your order')
      assert.deepEqual(await orderOf(page), ['Green', 'Blue with <b>white</b> windows'])
      await page.getByRole('button', { name: 'Up: Blue' }).tap()
      assert.deepEqual(await orderOf(page), ['Blue with <b>white</b> windows', 'Green'])
      await page.getByRole('checkbox', { name: 'Blank vote' }).tap()
      assert.deepEqual(await orderOf(page), [])
      await page.getByRole('checkbox', { name: 'Yellow' }).tap()
      assert.equal(await heard(page), 'You chose an answer, so your blank vote was cleared.')
      assert.deepEqual(await orderOf(page), ['Yellow'])
      await page.getByRole('button', { name: 'Clear my choice' }).tap()
      await page.getByRole('button', { name: 'Continue' }).tap()
      await page.getByRole('link', { name: 'Choose an answer before you continue.' }).waitFor()
    }))

  it('keeps an answer under the finger while it moves, and lets people drag it by its number', () =>
    voting(CLUB, async (page) => {
      for (const answer of ['Red', 'Green', 'Blue', 'Yellow'])
        await page.getByRole('checkbox', { name: answer }).tap()
      const up = page.getByRole('button', { name: 'Up: Yellow' })
      await up.scrollIntoViewIfNeeded()
      const { x, y, width, height } = (await up.boundingBox())!
      for (let times = 0; times < 3; times++) await page.touchscreen.tap(x + width / 2, y + height / 2)
      assert.deepEqual(await orderOf(page), ['Yellow', 'Red', 'Green', 'Blue with <b>white</b> windows'])

      await page.getByRole('checkbox', { name: 'Blue' }).tap()
      const numbers = page.locator('.order .rank')
      await numbers.last().scrollIntoViewIfNeeded()
      const [from, to] = [await middleOf(numbers.last()), await middleOf(numbers.first())]
      await page.mouse.move(...from)
      await page.mouse.down()
      await page.mouse.move(to[0], to[1] - 5, { steps: 8 })
      await page.mouse.up()
      assert.deepEqual(await orderOf(page), ['Green', 'Yellow', 'Red'])
      assert.equal(await heard(page), 'Green: now number 1 of 3')
      await page.mouse.move(...from)
      assert.deepEqual(await orderOf(page), ['Green', 'Yellow', 'Red'])
    }))

  it('leads a voter without a mouse through all of them in a narrow window, and shows the choices in words', () =>
    voting(
      CLUB,
      async (page) => {
        for (const answer of ['Red', 'Yellow']) {
          await tabTo(page, answer)
          await press(page, 'Space')
        }
        await tabTo(page, 'Down: Red')
        assert.equal(await press(page, 'Enter'), 'Down: Red')
        assert.equal(await heard(page), 'Red: now number 2 of 2')
        await tabTo(page, 'Continue')
        await page.keyboard.press('Enter')
        await atHeading(page, DAYS)
        await tabTo(page, 'Good')
        assert.equal(await press(page, 'ArrowDown'), 'Fair')
        await page.keyboard.press('Enter')
        await page.getByText('This answer has no grade yet.').waitFor()
        await assertScreen(page, DAYS, 'grade-missing')
        await page.getByRole('link', { name: 'Choose a grade for every answer before you continue.' }).focus()
        await page.keyboard.press('Enter')
        await press(page, 'Space')
        await page.keyboard.press('Enter')
        await atHeading(page, 'Who shall lead the club?')
        await tabTo(page, 'Rowers')
        await press(page, 'Space')
        await tabTo(page, 'Choose all candidates')
        await press(page, 'Enter')
        await assertScreen(page, 'Who shall lead the club?', 'list-chosen')
        await page.getByRole('radio', { name: 'Rowers' }).focus()
        assert.equal(await press(page, 'ArrowDown'), 'Sailors')
        await assertTold(page, 'You chose another list, so your choices from the first list were cleared.')
        await page.keyboard.press('Enter')
        await page.getByRole('link', { name: 'Choose at least one candidate from your list' }).waitFor()
        await page.getByRole('checkbox', { name: 'Lin Wei' }).focus()
        await press(page, 'Space')
        await page.keyboard.press('Enter')
        await assertScreen(page, CHECK, 'check-of-ranking')
        assert.deepEqual(await markupErrors(page), [])
        await page.getByText('Test this device').click()
        await page.getByRole('button', { name: 'Open this ballot as a test' }).click()
        await assertScreen(page, 'That was a test. You have not voted yet.', 'tested-ranking')
        await page.getByRole('button', { name: 'Back to my choices' }).click()
        await page.getByRole('button', { name: `Change ${COLOUR}` }).click()
        assert.deepEqual(await orderOf(page), ['Yellow', 'Red'])
        await page.getByLabel('Language').selectOption('العربية')
        await page.locator('html[dir=rtl]').waitFor()
        assert.deepEqual(await orderOf(page), ['Yellow', 'Red'])
        await assertScreen(page, COLOUR, 'ranked-in-arabic')
      },
      320,
    ))

  it('has room for thirty answers, and asks for points and approval', () =>
    voting(LONG, async (page) => {
      const next = page.getByRole('button', { name: 'Continue' })
      for (let colour = 30; colour > 0; colour--)
        await page.getByRole('checkbox', { name: `Colour ${colour}`, exact: true }).check()
      assert.equal((await orderOf(page)).length, 30)
      await assertVotersScreen(page, 'thirty ranked answers')
      await next.click()
      await page.getByRole('group', { name: 'Green' }).getByRole('radio', { name: '5' }).check()
      await assertVotersScreen(page, 'points')
      await next.click()
      await page.getByRole('combobox', { name: 'Red' }).selectOption('70')
      await assertVotersScreen(page, 'many points')
      await next.click()
      await page.getByRole('checkbox', { name: 'Yellow' }).check()
      await assertVotersScreen(page, 'approval')
      await next.click()
      await atHeading(page, CHECK)
      assert.match(await page.locator('dl').innerText(), /Green: 5\s.*Red: 70\s.*Yellow\s/s)
    }))
})

/** The ranked answers, as the page lists them. */
const orderOf = (page: Page): Promise<readonly string[]> =>
  page.locator('.order li > :nth-child(2)').allInnerTexts()

/** What people who listen to the page have heard last. */
const heard = (page: Page): Promise<string | null> => page.locator('#status').textContent()

/** Checks that a text is both heard and seen. */
async function assertTold(page: Page, text: string): Promise<void> {
  assert.equal(await heard(page), text)
  await page.locator('main').getByText(text).filter({ visible: true }).waitFor()
}

async function middleOf(element: Locator): Promise<[x: number, y: number]> {
  const { x, y, width, height } = (await element.boundingBox())!
  return [x + width / 2, y + height / 2]
}
