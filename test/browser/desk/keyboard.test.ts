/** A clerk without a mouse writes an election, publishes it and brings the list of voters. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { startChromium } from '../../support/browser/chromium.ts'
import { atADesk, type DeskBrowser, PASSPHRASE } from '../../support/desk/desk.ts'
import { anXlsx } from '../../support/office/workbooks.ts'
import { press, tabTo } from '../vote/keyboard.ts'

/** Opens the desk in a real browser, with the cookie of the other one. */
async function opened(page: Page, { host, place, cookie }: DeskBrowser): Promise<void> {
  const [name = '', value = ''] = cookie.split('=')
  await page.context().addCookies([{ name, value, domain: '127.0.0.1', path: `/${place}/` }])
  await page.goto(`http://${host}/${place}/elections`)
}

/** Days whose month has the same number, because browsers differ in which comes first. */
const DAYS = ['0202', '0303'].map((day) => `${day}${new Date().getFullYear() + 1}`)

describe('a clerk without a mouse', () => {
  it('writes an election, publishes it and brings the list of voters', () =>
    atADesk(async ({ browser: other, folder }) => {
      const browser = await startChromium()
      try {
        const page = await browser.newPage({ locale: 'en-GB' })
        // Playwright intercepts file dialogs only some time after the first listener was added.
        page.on('filechooser', () => {})
        await opened(page, other)
        const type = async (label: string, text: string): Promise<void> => {
          await tabTo(page, label)
          await page.keyboard.press('ControlOrMeta+a')
          await page.keyboard.type(text)
        }
        const enter = async (name: string, heading: string): Promise<void> => {
          await tabTo(page, name)
          await page.keyboard.press('Enter')
          await page.getByRole('heading', { level: 1, name: heading }).waitFor()
        }
        await enter('New election', 'What do you want to ask?')
        await enter('Yes or no', 'Details')
        await type('Name of the election', 'The bridge')
        for (const day of DAYS) {
          await tabTo(page, 'Date')
          await page.keyboard.type(day)
          await tabTo(page, 'Time')
          // The last letter only counts where the clock has twelve hours.
          await page.keyboard.type('0900a')
        }
        for (const step of ['Voters', 'Ballot']) await enter('Continue', step)
        await type('Question', 'Shall it be rebuilt?')
        await enter('Continue', 'How people vote')
        await tabTo(page, 'No, paper ballots can never be added')
        await page.keyboard.press('Space')
        await enter('Continue', 'Review')
        await type('Passphrase of your key', PASSPHRASE)
        await enter('Publish this election', 'The bridge')
        await enter('Next: Import the list of voters', 'List of voters')
        const list = join(folder, '..', 'voters.xlsx')
        writeFileSync(list, anXlsx([{ name: 'Register', rows: [['Name'], ['Ada'], ['Ben'], ['Cy']] }]))
        await tabTo(page, 'The file with the list')
        const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.keyboard.press('Space')])
        await chooser.setFiles(list)
        await enter('Continue', 'Is this right?')
        await tabTo(page, 'Import 3 voters')
        await page.keyboard.press('Enter')
        await page.getByText('Next: Give each voter a voting code').waitFor()
        assert.notEqual(await press(page, 'Tab'), '')
      } finally {
        await browser.close()
      }
    }))
})
