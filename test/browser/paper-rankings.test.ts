/** Two people type paper rankings at the desk, in Chromium. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { agreedTotals } from '../../core/ledger/paper/paper-totals.ts'
import { requireChromium, startChromium } from '../support/browser/chromium.ts'
import { newViolationsOf } from '../support/browser/kinds.ts'
import { atADesk, PASSPHRASE } from '../support/desk/desk.ts'
import { aPaperElection, MAYOR_TOTALS, ONE_SIGNER } from '../support/desk/paper-ballots.ts'
import { recordOf } from '../support/ledger/ledger-builders.ts'

async function type(page: Page, person: string, lines: string): Promise<void> {
  const done = page.getByRole('button', { name: `The ${person} person is done` })
  await done.waitFor()
  await page.waitForLoadState()
  for (const field of await page.getByLabel('Paper ballots in the box').all()) await field.fill('5')
  for (const field of await page.getByLabel('Invalid ballots').all()) await field.fill('1')
  await page.getByLabel('Ballots, one on each line').fill(lines)
  assert.deepEqual(await newViolationsOf(page), [])
  await done.click()
}

describe('paper rankings at the desk, in a browser', () => {
  before(function () {
    requireChromium(this)
  })

  it('survive a closed window, are typed twice, and are signed', () =>
    atADesk(
      async ({ chain, browser: { host, place, cookie } }) => {
        const uuid = aPaperElection(chain, ONE_SIGNER)
        const chromium = await startChromium()
        try {
          const context = await chromium.newContext()
          const [name = '', value = ''] = cookie.split('=')
          const url = `http://${host}/${place}/totals?election=${uuid}`
          await context.addCookies([{ name, value, url }])
          const closed = await context.newPage()
          await closed.goto(url)
          await closed.getByLabel('Ballots, one on each line').fill('21-\n11')
          await closed.getByText('Everything is saved.', { exact: true }).waitFor()
          await closed.getByText('line 2', { exact: true }).waitFor()
          await closed.close()
          const page = await context.newPage()
          await page.goto(url)
          assert.equal(await page.getByLabel('Ballots, one on each line').inputValue(), '21-\n11')
          await type(page, 'first', '21-\n113\n-\n21-')
          await type(page, 'second', '-\n2 x 21-\n113')
          await page.locator('#passphrase').fill(PASSPHRASE)
          assert.deepEqual(await newViolationsOf(page), [])
          await page.getByRole('button', { name: 'Sign the totals of 5' }).click()
          await page.getByText('The registrars agree').waitFor()
          assert.deepEqual(agreedTotals(recordOf(chain, uuid)), MAYOR_TOTALS)
        } finally {
          await chromium.close()
        }
      },
      { registrars: 1 },
    ))
})
