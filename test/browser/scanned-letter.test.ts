/**
 * From a printed letter to the questions: the QR code opens the page of a real node, which finds the voter on
 * the roll.
 */

import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { psephosJson, requireBuild } from '../e2e/processes.ts'
import { requireChromium, startChromium } from './chromium.ts'
import { anHourAgo, openAtPresent } from './past.ts'
import { codesOf } from './scanner.ts'
import { aTownWithPages } from './town.ts'

describe('a scanned letter', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it("opens the voters' page with the voting code, which leaves no trace in the address", () =>
    anHourAgo(async (directory, skipTo) => {
      const town = await aTownWithPages(directory, 1)
      const browser = await startChromium()
      try {
        const { uuid, credentials, roll } = await openAtPresent(town, skipTo, 1)
        const [draft, out] = [join(directory, 'show.json'), join(directory, 'letters.html')]
        const shown = await psephosJson<object>(['election', 'show', uuid, '--home', town.homes[0] ?? ''])
        writeFileSync(draft, JSON.stringify(shown))
        const [address = ''] = town.pages
        const files = [dirname(roll), '--draft', draft, '--out', out]
        await psephosJson(['credentials', 'letters', ...files, '--page', address])
        const letters = await browser.newPage({ deviceScaleFactor: 2 })
        await letters.goto(pathToFileURL(out).href)
        const [link = ''] = await codesOf(letters, 'section', await browser.newPage())
        const page = await browser.newPage({ locale: 'en', reducedMotion: 'reduce' })
        await page.goto(link)
        await page.getByRole('button', { name: 'Start' }).click()
        assert.equal(await page.getByLabel('Your voting code').inputValue(), credentials[0])
        assert.equal(page.url(), address)
        await page.getByRole('button', { name: 'Continue' }).click()
        await page.getByRole('radio', { name: 'Yes' }).waitFor()
      } finally {
        await browser.close()
        await town.close()
      }
    }))
})
