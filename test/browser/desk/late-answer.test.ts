/** What a clerk sees while the desk does not answer. The test holds each request until the notice has appeared. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { openTab } from '../../support/browser/clerk.ts'
import { atADesk } from '../../support/desk/desk.ts'
import { anEditor } from '../../support/desk/draft-editor.ts'

const NOTICE = 'The desk is still working. Please wait.'

/**
 * Presses a button or link, and calls `meanwhile` when a status shows the notice. Then lets the request go on.
 * The page reports to the console, because Playwright cannot read a page that is being left.
 */
async function pressAndHold(page: Page, name: string, meanwhile?: () => Promise<unknown>): Promise<void> {
  await page.evaluate(() => {
    for (const status of document.querySelectorAll<HTMLElement>('[role=status]')) {
      // biome-ignore lint/suspicious/noConsole: the page's only way out
      new MutationObserver(() => console.info(status.innerText)).observe(status, {
        attributes: true,
        subtree: true,
      })
    }
  })
  const held = page.waitForEvent('console', (message) => message.text() === NOTICE).then(meanwhile)
  await page.route('**', async (route) => {
    if (route.request().isNavigationRequest()) await held
    await route.continue()
  })
  const target = page.getByRole('button', { name }).or(page.getByRole('link', { name }))
  await Promise.all([held, target.last().click()])
}

describe('a late answer of the desk', () => {
  before(function () {
    requireChromium(this)
  })

  it('is announced until the next page, a download or "Stop", and the form is sent once', () =>
    atADesk(async (scene) => {
      const chromium = await startChromium()
      try {
        const context = await chromium.newContext()
        const { election } = await anEditor(scene)
        const page = await openTab(context, scene.browser, `draft?election=${election}&step=voters`)
        const forms: string[] = []
        page.on('request', (request) => {
          if (request.isNavigationRequest() && request.method() === 'POST') forms.push(request.url())
        })
        assert.equal(await page.getByText(NOTICE).isVisible(), false)

        await page.locator('#pasted').fill('Name\nAda Quill')
        const tools = await context.newCDPSession(page)
        await pressAndHold(page, 'Elections', () => tools.send('Page.stopLoading'))
        await page.getByText(NOTICE).waitFor({ state: 'hidden' })
        assert.equal(await page.inputValue('#pasted'), 'Name\nAda Quill')

        await Promise.all([page.waitForEvent('load'), pressAndHold(page, 'Continue')])
        await page.goBack()
        assert.equal(await page.getByText(NOTICE).isVisible(), false)
        assert.equal(forms.length, 1)

        const keys = await openTab(context, scene.browser, 'backup')
        const saving = keys.waitForEvent('download')
        await pressAndHold(keys, "Save the registrar's key")
        assert.equal((await saving).suggestedFilename(), 'registrar.key')
        await keys.getByText(NOTICE).waitFor({ state: 'hidden' })
      } finally {
        await chromium.close()
      }
    }))
})
