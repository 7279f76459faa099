/**
 * Two registrars at their desks while people vote: help on the telephone, and voters on paper whom both
 * strike off. By keyboard, in Chromium, with a real node.
 */

import assert from 'node:assert/strict'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { requireChromium, startChromium } from '../support/browser/chromium.ts'
import { PASSPHRASE } from '../support/browser/clerk.ts'
import { skippingPages } from '../support/browser/clock.ts'
import { newViolationsOf } from '../support/browser/kinds.ts'
import { anHourAgo, openAtPresent } from '../support/browser/past.ts'
import { aTownWithPages, type PagesTown } from '../support/browser/town.ts'
import { requireBuild } from '../support/processes/processes.ts'
import type { PreparedTownElection } from '../support/processes/town.ts'
import { skipToResult } from '../support/processes/town.ts'
import { checkReceipts } from '../tools/rehearse/voters.ts'
import { aSettledDesk, type SettledDesk } from './desk/settled.ts'

/**
 * Opens the desk of a registrar, with the files that the commands have made. Only the first registrar has the
 * voting codes.
 */
function aDesk(
  town: PagesTown,
  registrar: 0 | 1,
  { uuid, letters }: PreparedTownElection,
): Promise<SettledDesk> {
  const folder = join(town.directory, `desk-${registrar + 1}`)
  if (registrar === 0)
    cpSync(join(letters[0]!, '../..'), join(folder, 'elections', uuid, 'credentials'), { recursive: true })
  return aSettledDesk(town, folder, [town.registrarKeys[registrar]])
}

/** Opens the election at a desk. */
async function open(browser: Browser, { url }: SettledDesk): Promise<Page> {
  const page = await (await browser.newContext()).newPage()
  await page.goto(url)
  await page.getByRole('link', { name: 'The bridge Voting ends' }).press('Enter')
  return page
}

/** Waits for a text, and checks the page as people with a screen reader get it. */
async function sees(page: Page, text: string | RegExp): Promise<void> {
  await page.getByText(text).first().waitFor()
  assert.deepEqual(await newViolationsOf(page), [], String(text))
}

async function find(page: Page, name: string): Promise<void> {
  const field = page.getByLabel('Name of the voter')
  await field.fill(name)
  await field.press('Enter')
  await page.getByRole('button', { name, exact: true }).press('Enter')
}

async function strike(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Strike off 2 voters' }).press('Enter')
  await sees(page, 'You have signed for 2 voters')
}

describe('two registrars while people vote', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('help a voter on the telephone, and strike off voters on paper, one of whom had voted electronically', () =>
    anHourAgo(async (directory, skipTo) => {
      const town = await aTownWithPages(join(directory, 'town'), 1)
      const browser = await startChromium()
      const desks: SettledDesk[] = []
      try {
        const election = await openAtPresent(town, skipTo, 5)
        const { uuid, credentials } = election
        const receipts: string[] = []
        for (const credential of credentials.slice(0, 2))
          receipts.push((await town.client.vote(uuid, credential, [[1, 0]], MAX_WAIT_MS)).receipt)
        desks.push(await aDesk(town, 0, election), await aDesk(town, 1, election))

        const first = await open(browser, desks[0]!)
        await first.getByRole('link', { name: 'People vote' }).press('Enter')
        await sees(first, '2 of 5 voters (40.0%)')
        await find(first, 'voter 1')
        await sees(first, 'A ballot from this person has arrived')
        await find(first, 'voter 3')
        await sees(first, 'No ballot has arrived yet')

        await first.getByRole('link', { name: 'All tasks of this election' }).press('Enter')
        await first.getByRole('link', { name: 'Strike off voters who vote on paper' }).press('Enter')
        await find(first, 'voter 1')
        await sees(first, '1 voter is ticked off')
        await first.getByText('Tick off a whole list').press('Enter')
        await first.getByLabel('Or paste the list here').fill('Name\nvoter 1\nvoter 4\nvoter 9')
        await first.getByRole('button', { name: 'Continue' }).press('Enter')
        await sees(first, 'voter 9: nobody')
        await first.getByRole('button', { name: 'Tick off 1 voter' }).press('Enter')
        await sees(first, '2 voters are ticked off')
        await first.getByRole('link', { name: 'Review 2 voters' }).press('Enter')
        await sees(first, 'Check these names against')
        await first.getByLabel('Passphrase of your key').fill(PASSPHRASE)
        await strike(first)
        await sees(first, /2 paper voters can still be counted twice.*Ask registrar-2 to sign/s)
        const saving = first.waitForEvent('download')
        await first.getByRole('button', { name: 'Save the file for registrar-2' }).press('Enter')
        const file = await (await saving).path()

        const second = await open(browser, desks[1]!)
        await second.getByRole('link', { name: 'Next: Strike off voters who vote on paper' }).press('Enter')
        await sees(second, /2 paper voters can still be counted twice.*Import the file from registrar-1/s)
        await second.getByLabel('The file from the other registrar').setInputFiles(file)
        await second.getByLabel('Passphrase of your key').fill(PASSPHRASE)
        await second.getByRole('button', { name: 'Import' }).press('Enter')
        await sees(second, 'voters that the desk has not checked?')
        await second.getByRole('button', { name: 'Yes, I rely on the other registrar' }).press('Enter')
        await sees(second, 'Check these names against')
        await strike(second)

        const { paper, voted } = (await town.client.election(uuid)).record
        assert.deepEqual([paper?.struck, paper?.withdrawn, voted], [2, 1, 1])

        await skipToResult(town, uuid, skippingPages(browser, skipTo))
        assert.deepEqual(await checkReceipts(browser, `${town.pages[0]}#${uuid}`, receipts), {
          'This ballot does not count, because you voted on paper': 1,
          'Your ballot counts': 1,
        })
      } finally {
        await browser.close()
        for (const desk of desks) await desk.stop()
        await town.close()
      }
    }))
})
