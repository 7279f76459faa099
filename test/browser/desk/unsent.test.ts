/** What becomes of the input of a form that the clerk has not sent. `pages.test.ts` tries every control. */
import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { openTab } from '../../support/browser/clerk.ts'
import { newViolationsOf } from '../../support/browser/kinds.ts'
import { atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { anEditor } from '../../support/desk/draft-editor.ts'
import { until } from '../../support/processes/processes.ts'

const LIST = 'Name\nAda Quill\nBen Quill'

async function press(page: Page, name: string, role: 'button' | 'link' = 'button'): Promise<void> {
  await Promise.all([page.waitForEvent('load'), page.getByRole(role, { name }).last().click()])
}

async function type(page: Page, id: string, text: string): Promise<void> {
  await page.locator(`#${id}`).fill(text)
  await page.getByText('Everything is saved.').waitFor()
}

describe('the input of an unsent form', () => {
  before(function () {
    requireChromium(this)
  })

  it('comes back until it is sent or outdated, and is guarded like a list of voters', () =>
    atADesk(async (scene) => {
      const chromium = await startChromium()
      try {
        const context = await chromium.newContext()
        const { election, stored } = await anEditor(scene, 'several')
        const file = join(scene.folder, 'unsent.json')
        let browser = await scene.restart({ unlocks: false })
        const open = (step: string): Promise<Page> =>
          openTab(context, browser, `draft?election=${election}&step=${step}`)

        // A change of language keeps the text, and a step's link adds it to the draft, once.
        let page = await open('ballot')
        await page.locator('#paste-1').fill('Ada\nBen')
        await page.getByLabel('Language').selectOption('de')
        await press(page, 'Choose')
        await page.locator('.draft-steps a').first().click()
        await page.locator('#name').waitFor()
        assert.deepEqual(stored().questions[0]!.answers.slice(0, 2), ['Ada', 'Ben'])
        await browser.send('language', { language: 'en' })
        assert.equal(await (await open('ballot')).inputValue('#paste-1'), '')

        page = await open('ballot')
        await page.getByText('Paste many answers').click()
        await type(page, 'paste-1', 'Cy')
        page = await open('ballot')
        await page.getByRole('button', { name: 'Discard' }).click()
        assert.equal(await page.inputValue('#paste-1'), '')
        await until('the input is discarded', async () => !existsSync(file) || undefined)

        // The text of an outdated window does not replace a newer one.
        const [old, newer] = [await open('details'), await open('details')]
        await type(newer, 'name', 'Newer')
        await old.locator('#name').fill('Older')
        await old.getByText('Not saved.').waitFor()
        assert.equal(await (await open('details')).inputValue('#name'), 'Newer')

        // A list that is pasted while the keys are locked needs the passphrase only after a restart.
        await type(await open('voters'), 'pasted', LIST)
        assert.equal(await (await open('voters')).inputValue('#pasted'), LIST)
        assert.doesNotMatch(readFileSync(file, 'utf8'), /Quill/)
        browser = await scene.restart({ unlocks: false })
        page = await open('voters')
        assert.doesNotMatch(await page.content(), /Quill/)
        assert.deepEqual(await newViolationsOf(page), [])
        // A form that is sent without the list does not erase it.
        await press(page, 'Save')
        await press(page, 'Unlock your key', 'link')
        await page.locator('#passphrase').fill(PASSPHRASE)
        await press(page, 'Continue')
        assert.equal(await page.inputValue('#pasted'), LIST)

        await press(page, 'Continue')
        assert.equal(await (await open('voters')).inputValue('#pasted'), '')
        await press(page, 'Choose a different file')
        assert.equal(await page.inputValue('#pasted'), LIST)
        await browser.send('delete-draft', { election })
        assert.equal(existsSync(file), false)
      } finally {
        await chromium.close()
      }
    }))
})
