/** A clerk who changes the language in the middle of a form. */
import assert from 'node:assert/strict'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { openTab } from '../../support/browser/clerk.ts'
import { atADesk } from '../../support/desk/desk.ts'

describe('a clerk who changes the language', () => {
  before(function () {
    requireChromium(this)
  })

  it('keeps what is typed in a form, but no passphrase', () =>
    atADesk(async ({ browser, folder }) => {
      await rm(join(folder, 'keys/administrator'), { recursive: true })
      const chromium = await startChromium()
      try {
        const page = await openTab(await chromium.newContext(), browser, 'key?office=administrator')
        await page.locator('#name').fill('Town hall <b>')
        await page.locator('#passphrase').fill('five green apples')
        await page.getByLabel('Language').selectOption('de')
        await page.getByRole('button', { name: 'Choose' }).click()
        await page.locator('html[lang=de]').waitFor()
        // The page's script fills the form again.
        await page.waitForLoadState()
        assert.equal(await page.locator('#name').inputValue(), 'Town hall <b>')
        assert.equal(await page.locator('#passphrase').inputValue(), '')
        assert.equal(await page.evaluate(() => sessionStorage.length), 0)
      } finally {
        await chromium.close()
      }
    }))
})
