/** A clerk who has the desk open twice: in two tabs, and at two machines with the same key. */
import assert from 'node:assert/strict'
import { cp, mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { startDesk } from '../../../apps/desk/server.ts'
import { elections } from '../../../core/ledger/state/state.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { openTab } from '../../support/browser/clerk.ts'
import { newViolationsOf } from '../../support/browser/kinds.ts'
import { aBrowser, atADesk, PASSPHRASE } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk, WRITTEN } from '../../support/desk/desk-drafts.ts'
import { recordOf } from '../../support/ledger/ledger-builders.ts'

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name }).first().click()

/** Waits for a text in a page without faults. */
async function sees(page: Page, text: string | RegExp): Promise<void> {
  try {
    await page.getByText(text).first().waitFor()
  } catch (cause) {
    throw new Error(`no ${text}. The page says:\n${await page.innerText('body')}`, { cause })
  }
  assert.deepEqual(await newViolationsOf(page), [], String(text))
}

async function bringList(page: Page, names: string): Promise<void> {
  await page.getByLabel('Or paste').fill(names)
  await press(page, 'Continue')
}

describe('a clerk who has the desk open twice', () => {
  before(function () {
    requireChromium(this)
  })

  it('does each step once, in whichever tab, and loses nothing that the other tab has saved', () =>
    atADesk(async ({ browser, chain }) => {
      const chromium = await startChromium()
      try {
        const election = await aDraftAtTheDesk(browser)
        const context = await chromium.newContext()
        const open = (path: string): Promise<readonly [Page, Page]> =>
          Promise.all([
            openTab(context, browser, `${path}?election=${election}`),
            openTab(context, browser, `${path}?election=${election}`),
          ])

        const [one, other] = await open('draft')
        await one.getByLabel('Name of the election').fill('The new bridge')
        await sees(one, 'Everything is saved.')
        await other.getByLabel('Name of the election').fill(WRITTEN.name)
        await press(other, 'Continue')
        await sees(other, 'This was changed in another window.')
        assert.equal(await other.getByLabel('Name of the election').inputValue(), WRITTEN.name)
        await press(other, 'Continue')
        await sees(other, 'Quorum, for all questions')

        const publishing = await open('publish')
        for (const tab of publishing) await tab.getByLabel('Passphrase of your key').fill(PASSPHRASE)
        await Promise.all(publishing.map((tab) => press(tab, 'Publish this election')))
        for (const tab of publishing) await sees(tab, 'Next: Import the list of voters')
        assert.deepEqual(
          elections(chain.state).map(({ draft }) => draft.name),
          [WRITTEN.name],
        )

        const [first, second] = await open('voters')
        await bringList(first, 'Name\nAda\nBen\n')
        await sees(first, 'Import 2 voters')
        await bringList(second, 'Name\nAda\nBen\nCy\n')
        await sees(second, 'Import 3 voters')
        await press(first, 'Import 2 voters')
        await sees(first, 'Import 3 voters')
        await press(second, 'Import 3 voters')
        await sees(second, 'Next: Give each voter a voting code')

        const making = await open('codes')
        await Promise.all(making.map((tab) => press(tab, /^Make 3 codes/)))
        for (const tab of making) await sees(tab, 'You have signed the list')
        assert.equal(recordOf(chain, election).rolls.length, 1)
      } finally {
        await chromium.close()
      }
    }))

  it('learns at the second machine that the first one has the voting codes', () =>
    atADesk(async ({ browser, chain, folder }) => {
      const chromium = await startChromium()
      const copy = join(folder, '../second')
      await mkdir(copy)
      for (const name of ['desk.json', 'genesis.json', 'keys'])
        await cp(join(folder, name), join(copy, name), { recursive: true })
      const second = await startDesk({ folder: copy })
      try {
        const election = await aDraftAtTheDesk(browser)
        await browser.send('publish', { election, passphrase: PASSPHRASE })
        const context = await chromium.newContext()
        const desks = [browser, await aBrowser(second.url)] as const
        const [one, other] = await Promise.all(
          desks.map((desk) => openTab(context, desk, `voters?election=${election}`)),
        )
        for (const tab of [one!, other!]) {
          await bringList(tab, 'Name\nAda\nBen\nCy\n')
          if (tab === other) {
            await tab.getByLabel('Passphrase of your key').fill(PASSPHRASE)
            await press(tab, 'Continue')
          }
          await press(tab, 'Import 3 voters')
          await tab.getByRole('link', { name: 'Next: Give each voter a voting code' }).click()
        }
        await press(one!, /^Make 3 codes/)
        await sees(one!, 'You have signed the list')
        await press(other!, /^Make 3 codes/)
        await sees(other!, 'You made the voting codes at another desk with the same key.')
        await sees(other!, 'New codes replace your earlier ones.')
        assert.equal(recordOf(chain, election).rolls.length, 1)
      } finally {
        await chromium.close()
        await second.stop()
        await rm(copy, { recursive: true })
      }
    }))
})
