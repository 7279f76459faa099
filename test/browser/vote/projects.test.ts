/** A ballot with 100 projects on a phone. No node is needed. */
import assert from 'node:assert/strict'
import type { Browser, Locator, Page } from 'playwright-core'
import { loadTexts as loadVote } from '../../../apps/locales/compiled/vote.ts'
import { loadTexts } from '../../../apps/locales/compiled/vote-budget.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { assertVotersScreen, atHeading, axeViolations, markupErrors } from '../../support/browser/screen.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import type { LoopbackSite } from '../site.ts'
import { PROJECTS, QUESTION, serveCity } from './city.ts'
import { LETTER } from './club.ts'
import { press, tabTo } from './keyboard.ts'
import { aBrowser } from './stage.ts'

/** What a voter types, and the project that this finds. They cost 40,000, 110,000 and 90,000 EUR. */
const WANTED = [
  ['FIFTY river', 'Fifty new trees by the river'],
  ['cycle lakowa', 'A safe cycle lane on Łąkowa Street'],
  ['gym zurich', 'An outdoor gym near Café Zürich'],
] as const

/** Returns the text that people see, without marks of direction and with plain spaces. */
const textOf = async (part: Locator): Promise<string> =>
  (await part.innerText()).replace(/[\u2068\u2069]/g, '').replace(/\s+/g, ' ')
const cardOf = (page: Page, project: number): Locator => page.locator(`.project:has(#answer-${project + 1})`)
const next = (page: Page): Promise<void> => page.getByRole('button', { name: 'Continue' }).click()

async function start(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Start' }).click()
  await next(page)
  await atHeading(page, QUESTION)
}

describe('a ballot with 100 projects', () => {
  let browser: Browser

  before(async function () {
    requireChromium(this)
    requireBuild()
    browser = await startChromium()
  })
  after(() => browser?.close())

  async function visiting(
    serving: Promise<LoopbackSite>,
    visit: (page: Page) => Promise<void>,
    locale = 'en',
  ): Promise<void> {
    const site = await serving
    const { page, complaints } = await aBrowser({ browser }, { locale, hasTouch: true })
    try {
      await page.goto(site.origin + LETTER)
      await visit(page)
      assert.deepEqual(complaints, [])
    } finally {
      await page.context().close()
      await site.close()
    }
  }

  it('says at a project which others exclude it', () =>
    visiting(serveCity({ exclusive: [[0, 1]] }), async (page) => {
      await start(page)
      const other = await textOf(cardOf(page, 1).locator('b'))
      assert.ok((await textOf(cardOf(page, 0))).includes(`Cannot be funded together with: ${other}`))
      assert.equal(await page.locator('.rivals').count(), 2)
    }))

  it('is cast with three named projects within 15 touches, and without scrolling', () =>
    visiting(serveCity({ spending: { max: 250_000 } }), async (page) => {
      let touches = 0
      const touch = async (target: Locator): Promise<void> => {
        const { x, y, width, height } = (await target.boundingBox())!
        await page.touchscreen.tap(x + width / 2, y + height / 2)
        touches++
      }
      for (const name of ['Start', 'Continue']) await touch(page.getByRole('button', { name }))
      await page.locator('.is-painted').first().waitFor()
      assert.ok((await page.locator('.is-painted').count()) < 10, 'only pictures near the window are decoded')

      for (const [typed, name] of WANTED) {
        await touch(page.getByRole('searchbox'))
        await page.keyboard.type(typed)
        await touch(page.getByRole('checkbox', { name }))
      }
      assert.equal(await textOf(page.locator('#basket')), '10,000 EUR left 3 chosen')
      await touch(page.getByRole('button', { name: 'Continue' }))
      await atHeading(page, 'Check your choices')
      assert.match(
        await textOf(page.locator('.answers')),
        /river 40,000 EUR.*Łąkowa.*Zürich.*cost 240,000 EUR/,
      )
      assert.doesNotMatch(await textOf(page.locator('main')), /published/)
      await touch(page.getByRole('button', { name: 'Cast my ballot' }))
      await atHeading(page, 'You have voted')
      assert.ok(touches <= 15, `${touches} touches`)
    }))

  it('is ranked with the keyboard alone in Arabic, and says twice that it becomes public', () =>
    visiting(
      serveCity({}, { kind: 'ranks', min: 1, max: 3, values: [3, 2, 1] }),
      async (page) => {
        const [texts, vote] = await Promise.all([loadTexts('ar'), loadVote('ar')])
        const use = async (name: string): Promise<void> => {
          await tabTo(page, name)
          await page.keyboard.press('Enter')
        }
        await atHeading(page, 'Millbrook’s budget')
        await use(vote.start)
        await use(vote.next)
        await atHeading(page, QUESTION)
        await page.getByText(texts.published).waitFor()

        await tabTo(page, texts.search)
        for (let stop = 0; stop < 12; stop++) {
          await press(page, 'Tab')
          assert.ok(await page.evaluate(isFocusOnTop), `the basket covers stop ${stop}`)
        }
        for (const [typed] of WANTED) {
          while ((await press(page, 'Shift+Tab')) !== texts.search);
          await page.keyboard.type(typed)
          await press(page, 'Enter')
          await press(page, 'Space')
        }
        await tabTo(
          page,
          `${texts.placesLeft({ count: 0 })} ${texts.chosen({ count: 3, max: 3, hasMax: false })}`,
        )
        await press(page, 'Enter')
        await use(`${texts.up}: ${WANTED[2][1]}`)
        assert.equal(await press(page, 'Enter'), `${texts.up}: ${WANTED[2][1]}`)
        await assertVotersScreen(page, 'projects')
        await use(vote.next)

        await atHeading(page, vote.checkChoices)
        assert.deepEqual(
          await page.locator('.answers .title').allInnerTexts(),
          [2, 0, 1].map((i) => WANTED[i]![1]),
        )
        await page.getByText(texts.published).waitFor()
        assert.deepEqual(await axeViolations(page), [])
        await use(vote.cast)
        await atHeading(page, vote.done)
      },
      'ar',
    ))

  it('stops at each limit, says why at the project, and explains a minimum at Continue', () => {
    const categories = [{ name: 'Trees', projects: [0, 10, 20], choices: { max: 1 } }]
    const changes = { provisions: {}, withdrawn: [{ question: 0, answer: 2, reason: 'No land' }] }
    return visiting(
      serveCity({ spending: { min: 100_000, max: 149_999.99 }, categories }, undefined, changes),
      async (page) => {
        await start(page)
        await cardOf(page, 0).getByRole('checkbox').check()
        assert.match(
          await textOf(cardOf(page, 2)),
          /withdrawn 110,000 EUR Costs 0.01 EUR more than you have left/,
        )
        assert.match(await textOf(cardOf(page, 10)), /Trees: You cannot add more/)
        for (const project of [2, 10])
          await cardOf(page, project).getByRole('checkbox').click({ force: true })
        assert.equal(await page.locator('input:checked').count(), 1)

        await next(page)
        assert.equal(
          await textOf(page.locator(':focus')),
          'Your projects must cost at least 100,000 EUR. You are 60,000 EUR short.',
        )
        await page.getByLabel('Category').selectOption('Trees')
        await page.getByLabel('Order').selectOption('Costliest first')
        assert.deepEqual(
          await page.locator('.project:visible b').allInnerTexts(),
          [20, 10, 0].map((i) => PROJECTS[i]),
        )
        assert.deepEqual([...(await axeViolations(page)), ...(await markupErrors(page))], [])

        await page.getByRole('checkbox', { name: 'Blank' }).check()
        await next(page)
        await page.getByRole('button', { name: 'Change' }).click()
        await page.getByRole('searchbox').fill('neighbour20.')
        await cardOf(page, 0).waitFor({ state: 'hidden' })
        await cardOf(page, 20).getByRole('checkbox').check()
        // The browser's Back button leads to the review, which must not take a choice below the minimum.
        await page.goBack()
        await atHeading(page, QUESTION)
      },
    )
  })

  it('gives no more points than are left, or than one project may get', () =>
    visiting(serveCity({}, { kind: 'points', min: 7, max: 7, most: 5 }), async (page) => {
      await start(page)
      await cardOf(page, 0).getByRole('spinbutton').fill('9')
      assert.match(await textOf(cardOf(page, 0)), /at most 5 points/)
      const add = cardOf(page, 1).getByRole('button', { name: 'One point more' })
      await add.click()
      await next(page)
      assert.equal(await textOf(page.locator('#lack')), 'Give one more point before you continue.')
      await add.click({ clickCount: 2 })
      assert.match(await textOf(cardOf(page, 1)), /no points left/)

      await page.getByRole('searchbox').fill('gym park')
      assert.deepEqual(await axeViolations(page), [])
      await next(page)
      assert.match(
        await textOf(page.locator('.answers')),
        /river 40,000 EUR 5 points.*Park 75,000 EUR 2 points 0 points left/,
      )
    }))
})

/** Runs in the page. Whether nothing covers the middle of the focused element. */
function isFocusOnTop(): boolean {
  const { x, y, width, height } = document.activeElement!.getBoundingClientRect()
  return document.elementFromPoint(x + width / 2, y + height / 2)?.closest('.basket, .search') === null
}
