/** Pictures, statements and a random order in each kind of question, on a telephone. No node is needed. */
import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import { unwrap } from '../../../core/base/result.ts'
import { encodeBooklet } from '../../../core/election/files/booklet.ts'
import { decodePicture } from '../../../core/election/files/picture.ts'
import { referenceTo } from '../../../core/election/files/pieces.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { atHeading, axeViolations, markupErrors } from '../../support/browser/screen.ts'
import { aLogo, aPortrait } from '../../support/ledger/appearance.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import type { LoopbackSite } from '../site.ts'
import { CLUB, LETTER, LONG } from './club.ts'
import { aBrowser } from './stage.ts'
import { serveTrial } from './trial-site.ts'

const MARKUP = '<img src=x onerror=alert(1)><script>a</script> [a](javascript:a)'

/** Serves a ranking, grades, lists and points, by an administrator who tries markup and white on white. */
function serveClub(): Promise<LoopbackSite> {
  const club = CLUB.elections[0]!
  const questions = [...club.questions, LONG.elections[0]!.questions[2]!].map((one) => ({
    ...one,
    question: `${one.question} ${MARKUP}`,
  }))
  const picture = unwrap(decodePicture(aPortrait(1)))
  const logo = aLogo()
  const profileOf = (answer: string) => ({
    picture,
    statement: answer === 'Red' ? answer : `For ${answer}\n\n- ${MARKUP}`,
  })
  const booklet = encodeBooklet({
    profiles: questions.map(({ answers }) => answers.map(profileOf)),
    translations: { en: { Red: 'Renamed' } },
  })
  const appearance = {
    organiser: { name: MARKUP, colour: '#ffffff', logo: referenceTo(logo) },
    booklet: referenceTo(booklet),
    questions: questions.map(({ answers }) => ({
      randomOrder: true as const,
      document: { name: MARKUP, file: referenceTo(logo) },
      statements: [...answers.keys()],
      pictures: [...answers.keys()],
    })),
  }
  const changes = { provisions: {}, withdrawn: [{ question: 0, answer: 3, reason: MARKUP }] }
  const type = 'application/octet-stream'
  return serveTrial(
    {
      ...CLUB,
      elections: [{ ...club, ...changes, name: MARKUP, description: MARKUP, questions, appearance }],
    },
    {
      [`/logo?election=${club.uuid}`]: { type, content: logo },
      [`/booklet?election=${club.uuid}`]: { type, content: booklet },
    },
  )
}

/** Runs in the page: makes each lot smaller than the one before, which reverses the draft's order. */
function drawFallingLots(): void {
  let lot = 255
  crypto.getRandomValues = (bytes) => {
    if (bytes instanceof Uint8Array) bytes.fill(lot--)
    return bytes
  }
}

const next = (page: Page): Promise<void> => page.getByRole('button', { name: 'Continue' }).click()
const placesOn = (page: Page): Promise<readonly number[]> =>
  page
    .locator('.choice, .choice > :last-child')
    .evaluateAll((all) =>
      all.map((one) => one.getBoundingClientRect()).flatMap(({ x, y }) => [x, y + scrollY]),
    )

async function assertSound(page: Page): Promise<void> {
  await page.locator('.profile summary').first().click()
  for (const part of ['header', 'h1', '#document', 'details[open] li'])
    assert.ok((await page.locator(part).innerText()).includes(MARKUP), part)
  assert.equal(await page.locator('body :is(img, script, b, [href^=javascript])').count(), 0)
  assert.deepEqual([...(await axeViolations(page)), ...(await markupErrors(page))], [])
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth))
}

describe("the voters' page with pictures and statements", () => {
  let browser: Browser
  let site: LoopbackSite
  let page: Page

  before(async function () {
    requireChromium(this)
    requireBuild()
    ;[browser, site] = await Promise.all([startChromium(), serveClub()])
  })
  beforeEach(async () => {
    page = (await aBrowser({ browser }, { viewport: { width: 320, height: 700 } })).page
    await page.addInitScript(drawFallingLots)
  })
  afterEach(() => page.context().close())
  after(() => Promise.all([browser?.close(), site?.close()]))

  const toFirstQuestion = async (): Promise<void> => {
    await page.goto(site.origin + LETTER)
    assert.equal(await page.locator('.prose').innerText(), MARKUP)
    await page.getByRole('button', { name: 'Start' }).click()
    await next(page)
    await atHeading(page, 'Which colour')
  }

  it('keeps texts as text, and each statement, withdrawal and choice with its answer', async () => {
    await toFirstQuestion()
    await assertSound(page)
    assert.match(await page.locator('.profile').first().innerText(), /Yellow\s.*withdrawn.*For Yellow/is)
    assert.equal(await page.locator('input:checked').count(), 0)
    assert.equal(await page.locator('details', { hasText: 'Renamed' }).count(), 1)
    for (const name of ['Red', 'Green']) await page.getByRole('checkbox', { name }).check()
    await next(page)

    await assertSound(page)
    await next(page)
    assert.equal(await page.locator('.mistakes a').getAttribute('href'), '#answer-2')
    await page.getByRole('group', { name: 'Sunday' }).getByLabel('Bad').check()
    await page.getByRole('group', { name: 'Saturday' }).getByLabel('Good').check()
    await next(page)

    await page.getByRole('radio', { name: 'Sailors' }).check()
    await page.getByRole('checkbox', { name: 'Lin' }).check()
    assert.deepEqual(await page.locator('.choice:visible').allInnerTexts(), [
      'Nobody',
      'Sailors',
      'Grace Hopper',
      'Lin Wei',
      'Rowers',
    ])
    await assertSound(page)
    await next(page)

    await page.getByRole('combobox', { name: 'Green' }).selectOption('70')
    assert.equal(await page.locator('.points select').last().inputValue(), '70')
    await assertSound(page)
    await next(page)
    const review = await page.locator('.answers').innerText()
    assert.match(review, /Red\nGreen.*5 June: Good.*6 June: Bad.*Sailors\nLin Wei.*Green: 70/s)
    assert.doesNotMatch(review, /Renamed/)
  })

  it('takes choices without the pictures, and moves no answer when they fail or come', async () => {
    const release = new AbortController()
    const released = new Promise((resolve) => release.signal.addEventListener('abort', resolve))
    await page.route('**/logo?*', (route) => released.then(() => route.continue()))
    await page.route('**/booklet?*', (route) => released.then(() => route.abort()))
    await page.clock.install()
    await toFirstQuestion()
    await page.getByLabel('Statement').first().click()
    const places = await placesOn(page)

    release.abort()
    await page.locator('.states').getByText('You can still vote.').waitFor()
    await page.locator('.logo.is-painted').waitFor()
    await page.locator('#document').click()
    await page.getByText('It could not be loaded.').waitFor()
    await page.getByRole('checkbox', { name: 'Red' }).check()
    assert.deepEqual(await placesOn(page), places)

    await page.unroute('**/booklet?*')
    await page.clock.fastForward(60_000)
    await page.getByText('For Yellow').waitFor()
    await page.locator('.portrait.is-painted').nth(3).waitFor()
    assert.deepEqual(await placesOn(page), places)
    await next(page)
    await atHeading(page, 'How good')
  })
})
