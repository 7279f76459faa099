/** The last step of enrolling, in which a voter copies the key, and the loss of the browser's data. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { atHeading } from '../../support/browser/screen.ts'
import { until } from '../../support/processes/processes.ts'
import { codesOf } from '../scanner.ts'
import { savedWith } from '../vote/stage.ts'

export const LAST_STEP = 'Last step: keep a copy of your key'

/** Chooses a file with this text in the screen's only field for files. */
export function chooseFile(page: Page, text: string): Promise<void> {
  const file = { name: 'key.txt', mimeType: 'text/plain', buffer: Buffer.from(text) }
  return page.locator('input[type=file]').setInputFiles(file)
}

/** Saves the key and has the file checked. Returns the file's text. */
export async function finishEnrolling(page: Page): Promise<string> {
  await atHeading(page, LAST_STEP)
  const file = await savedWith(page, 'Save the key as a file')
  await page.getByRole('button', { name: 'Continue' }).click()
  await chooseFile(page, file)
  await atHeading(page, 'You are enrolled')
  return file
}

/** What a voter reads on the printout, and the link that a camera reads. */
export interface Printout {
  readonly address: string
  readonly code: string
  readonly link: string
}

/** Reads the page as it is printed, and types the code from there. */
export async function finishOnPaper(page: Page): Promise<Printout> {
  await atHeading(page, LAST_STEP)
  const pixels = await page.context().newPage()
  const [link = ''] = await codesOf(page, 'svg', pixels)
  const [, address = '', code = ''] =
    /Address: (\S+)\s+Voting code: (\S+)/.exec(await page.innerText('main')) ?? []
  await pixels.close()
  await page.emulateMedia({ media: null })
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByLabel('Or type the voting code').fill(code)
  await page.keyboard.press('Enter')
  await atHeading(page, 'You are enrolled')
  return { address, code, link }
}

/** Deletes all that the site has stored, as Safari does after a week, and leaves the site. */
export async function clearStorage(page: Page): Promise<void> {
  const { origin } = new URL(page.url())
  await page.goto(`${origin}/site.json`)
  const session = await page.context().newCDPSession(page)
  await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' })
  await until('the keys are gone', () => page.evaluate(() => localStorage.length === 0 || undefined))
  assert.deepEqual(await page.evaluate(() => indexedDB.databases()), [])
  await page.goto('about:blank')
}
