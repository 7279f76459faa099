/**
 * The voters' page of a draft at the clerk's desk: the preview that follows the form, and the trial run. The
 * network is in memory, and no request reaches it.
 */
import assert from 'node:assert/strict'
import type { Browser, BrowserContext, Page, Route } from 'playwright-core'
import { requireChromium, startChromium } from '../support/browser/chromium.ts'
import { atHeading, axeViolations } from '../support/browser/screen.ts'
import { atADesk, type DeskScene } from '../support/desk/desk.ts'
import { aDraftAtTheDesk, beginDraft } from '../support/desk/desk-drafts.ts'
import { requireBuild } from '../support/processes/processes.ts'

const MARK = 'Trial. Nothing here counts.'

/**
 * A window in which a clerk has opened the desk. `complaints` has what the browser refused or could not run,
 * `hosts` all servers that it asked.
 */
interface Window {
  readonly context: BrowserContext
  readonly page: Page
  readonly root: string
  readonly complaints: string[]
  readonly hosts: ReadonlySet<string>
}

async function aWindow(browser: Browser, { browser: { cookie, host, place } }: DeskScene): Promise<Window> {
  const context = await browser.newContext({
    viewport: { width: 1280, height: 900 },
    reducedMotion: 'reduce',
  })
  const [name = '', value = ''] = cookie.split('=')
  await context.addCookies([{ name, value, domain: '127.0.0.1', path: `/${place}/` }])
  const complaints: string[] = []
  const hosts = new Set<string>()
  context.on('request', (request) => hosts.add(new URL(request.url()).host))
  context.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text())
  })
  context.on('weberror', (error) => complaints.push(error.error().message))
  const page = await context.newPage()
  return { context, page, root: `http://${host}/${place}/`, complaints, hosts }
}

/** The mark is drawn by the style, so that no screen can be without it. */
const markOf = (page: Page): Promise<string> =>
  page.evaluate(() => getComputedStyle(document.body, '::before').content)

describe('the clerk who drafts an election', () => {
  let browser: Browser

  before(async function () {
    requireChromium(this)
    requireBuild()
    browser = await startChromium()
  })
  after(() => browser?.close())

  it('sees only the fields of the chosen rule, and its effect in the preview', () =>
    atADesk(async (scene) => {
      const { election } = await beginDraft(scene.browser)
      const { page, root, complaints } = await aWindow(browser, scene)
      await page.goto(`${root}draft?election=${election}&step=ballot`)
      const preview = page.frameLocator('iframe')
      const majority = page.getByLabel('Majority that the motion needs')
      await majority.focus()
      await majority.selectOption('At least two thirds')
      await preview.getByText('at least 2/3').waitFor({ state: 'attached' })
      await page.getByText('More options').click()
      assert.equal(await page.getByLabel('Currency').isVisible(), false)
      assert.deepEqual(await axeViolations(page), [])
      await page.getByLabel('What do the votes decide?').selectOption('Which projects are funded')
      assert.equal(await majority.isVisible(), false)
      const typed = {
        'Cost of project 1': '600',
        'Cost of project 2': '500',
        'Money to spend': '900',
        Currency: 'EUR',
      }
      for (const [label, text] of Object.entries(typed)) await page.getByLabel(label).fill(text)
      await preview.getByRole('radio', { name: 'No 500 EUR' }).waitFor()
      await page.getByLabel('Cost of project 2').fill('99,5')
      await page.getByRole('button', { name: 'Add “Abstain”' }).click()
      await preview.getByRole('radio', { name: 'Abstain', exact: true }).waitFor()
      await preview.getByRole('radio', { name: 'No 99.50 EUR' }).waitFor()
      await preview.getByText('cannot win').first().waitFor()
      await page.getByText('More options').click()
      await page.getByLabel('What do the votes decide?').selectOption('Who is elected')
      await page.getByLabel('Majority that each winner needs').selectOption('More than half')
      await page.getByText('Count other ballots').locator('visible=true').click()
      await page.getByRole('checkbox', { name: 'Also count blank ballots' }).check()
      await preview.getByText('also counting blank ballots').waitFor({ state: 'attached' })
      await page.setViewportSize({ width: 360, height: 800 })
      assert.deepEqual([await axeViolations(page), complaints], [[], []])
      await page.context().close()
    }))

  it('sees the page of the voters beside the form, which keeps the focus', () =>
    atADesk(async (scene) => {
      const election = await aDraftAtTheDesk(scene.browser)
      const { page, root, complaints } = await aWindow(browser, scene)
      await page.goto(`${root}draft?election=${election}&step=ballot`)
      const preview = page.frameLocator('iframe')
      await preview.getByRole('heading', { name: 'The "old" <bridge>' }).waitFor()
      await page.getByLabel('Question', { exact: true }).focus()
      await preview.getByRole('heading', { name: 'Shall it be rebuilt?' }).waitFor()
      await page.keyboard.press('End')
      await page.keyboard.type(' Soon?')
      await preview.getByRole('heading', { name: 'Shall it be rebuilt? Soon?' }).waitFor()
      assert.equal(await page.evaluate(() => document.activeElement?.id), 'question-1')
      // The next page's script comes late: the preview is ready, and the clerk has typed.
      const script = new Promise<Route>((resolve) => void page.route(`${root}script.js`, resolve))
      await page.getByText('More options').click()
      await page.getByRole('button', { name: 'Add an answer' }).click()
      await page.getByRole('textbox', { name: 'Answer 3' }).fill('Later')
      await preview.getByRole('heading', { name: 'The "old" <bridge>' }).waitFor()
      await (await script).continue()
      await preview.getByRole('radio', { name: 'Later' }).check()
      await preview.getByRole('button', { name: 'Continue' }).click()
      await preview.getByRole('heading', { name: 'Check your choices' }).waitFor()
      assert.deepEqual(await axeViolations(page), [])
      await page.setViewportSize({ width: 360, height: 800 })
      const width = await page.evaluate(() => document.documentElement.scrollWidth)
      assert.ok(width <= 360, `the page is ${width} px wide`)
      assert.deepEqual(complaints, [])
    }))

  it('needs no letter for the trial if voters log in, because they have keys by then', () =>
    atADesk(async (scene) => {
      const election = await aDraftAtTheDesk(scene.browser, { access: 'hidden' })
      const { context, page, root, complaints } = await aWindow(browser, scene)
      await page.goto(`${root}draft?election=${election}`)
      const preview = page.frameLocator('iframe')
      await preview.getByText('Your key is on this device.').waitFor()
      const toStep = async (name: string): Promise<void> => {
        await Promise.all([page.waitForEvent('load'), page.getByRole('link', { name, exact: true }).click()])
      }
      await toStep('Voters')
      await page.getByLabel('With a voting code that they get from you').check()
      await toStep('Details')
      await preview.getByText('You need the letter with your voting code.').waitFor()
      await toStep('Voters')
      await page.locator('summary', { hasText: 'More options' }).click()
      await page.getByLabel('They log in with an existing account').check()
      await toStep('Details')
      await preview.getByText('Your key is on this device.').waitFor()
      await page.goto(`${root}trial?election=${election}`)
      assert.deepEqual(await axeViolations(page), [])
      const opening = context.waitForEvent('page')
      await page.getByRole('link', { name: 'Vote with this key' }).click()
      const voter = await opening
      await voter.getByRole('button', { name: 'Start' }).click()
      await atHeading(voter, 'Shall it be rebuilt?')
      assert.deepEqual(complaints, [])
    }))

  it('votes with the letter of an invented voter, and nothing leaves the desk', () =>
    atADesk(async (scene) => {
      const election = await aDraftAtTheDesk(scene.browser)
      const { context, page, root, complaints, hosts } = await aWindow(browser, scene)
      await page.goto(`${root}election?election=${election}`)
      await page.getByText('Other tasks').click()
      await page.getByRole('link', { name: 'Try it out as a voter' }).click()
      const letter = page.frameLocator('iframe')
      await letter.getByRole('heading', { name: MARK }).waitFor()
      assert.deepEqual(await axeViolations(page), [])
      const opening = context.waitForEvent('page')
      await letter.getByRole('link').click()
      const voter = await opening
      await voter.getByRole('button', { name: 'Start' }).click()
      const marks = [await markOf(voter)]
      for (const screen of ['Your voting code', 'Shall it be rebuilt?']) {
        await atHeading(voter, screen)
        marks.push(await markOf(voter))
        if (screen === 'Shall it be rebuilt?') await voter.getByRole('radio').first().check()
        await voter.getByRole('button', { name: 'Continue' }).click()
      }
      await atHeading(voter, 'Check your choices')
      await voter.getByRole('button', { name: 'Cast my ballot' }).click()
      await atHeading(voter, 'You have voted')
      marks.push(await markOf(voter))
      assert.deepEqual([...new Set(marks)], [`"${MARK}"`])
      assert.deepEqual(await axeViolations(voter), [])
      assert.ok(!voter.url().includes('#'))
      await voter.reload()
      await atHeading(voter, 'You have voted')

      await page.getByRole('button', { name: 'Yes, the trial is done' }).click()
      await page.getByText('Other tasks').click()
      await page.getByRole('link', { name: 'Try it out as a voter Done' }).waitFor()
      assert.deepEqual([...hosts], [new URL(root).host])
      assert.deepEqual(complaints, [])
      assert.equal(scene.chain.blocks.length, 1)
    }))
})
