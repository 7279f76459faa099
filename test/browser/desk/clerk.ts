/** A clerk at the desk: the running command, and a browser window in which somebody clicks and types. */
import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { idText } from '../../../apps/office/text.ts'
import { MAIN } from '../../e2e/processes.ts'
import type { Browser as DeskBrowser } from '../../support/desk/desk.ts'
import { aContext } from '../clock.ts'
import type { PagesTown } from '../town.ts'
import { newFaultsOf } from './kinds.ts'

export const PASSPHRASE = 'five green apples'
export const NAME = 'The "old" <b>bridge</b>'

/** A desk that runs, and the browser window in which a clerk uses it. */
export interface Clerk {
  readonly page: Page
  readonly complaints: string[]
  /** How much there was to do so far. */
  readonly effort: { clicks: number; fields: number }
  /**
   * Presses a button or follows a link. Before that, axe finds no fault in the page, unless the clerk is in a
   * hurry.
   */
  click(name: string | RegExp): Promise<void>
  type(label: string | RegExp, text: string): Promise<void>
  sees(text: string | RegExp): Promise<void>
}

export async function openDesk(
  folder: string,
): Promise<{ readonly url: string; readonly desk: ChildProcess }> {
  const desk = spawn(process.execPath, [MAIN, 'desk', folder, '--json'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  // A test that fails may end before it closes the desk.
  process.once('exit', () => desk.kill('SIGKILL'))
  const [line] = (await once(createInterface({ input: desk.stdout! }), 'line')) as [string]
  return { url: (JSON.parse(line) as { url: string }).url, desk }
}

export async function close(desk: ChildProcess, signal: 'SIGINT' | 'SIGKILL' = 'SIGINT'): Promise<void> {
  const ended = once(desk, 'exit')
  desk.kill(signal)
  await ended
}

export async function aClerk(browser: Browser, url: string, isInHurry = false): Promise<Clerk> {
  const page = await (await aContext(browser)).newPage()
  page.setDefaultTimeout(60_000)
  const complaints: string[] = []
  page.on('console', (message) => {
    // Chromium reports each page with a mistake in a form as a failed request.
    if (message.type() === 'error' && !/status of 422/.test(message.text())) complaints.push(message.text())
  })
  page.on('pageerror', (error) => complaints.push(error.message))
  await page.goto(url)
  const effort = { clicks: 0, fields: 0 }
  return {
    page,
    complaints,
    effort,
    click: async (name) => {
      effort.clicks++
      const target = page.getByRole('button', { name }).or(page.getByRole('link', { name })).first()
      if (!isInHurry) {
        await target.waitFor()
        assert.deepEqual(await newFaultsOf(page), [], `${page.url()}: faults that axe finds`)
      }
      await target.click()
    },
    type: async (label, text) => {
      effort.fields++
      await page.getByLabel(label).first().fill(text)
    },
    sees: (text) => page.getByText(text).first().waitFor(),
  }
}

/** Opens a page of the desk in a new tab, with the cookie of a browser without scripts. */
export async function openTab(context: BrowserContext, browser: DeskBrowser, path: string): Promise<Page> {
  const { host, place, cookie } = browser
  const [name = '', value = ''] = cookie.split('=')
  await context.addCookies([{ name, value, domain: '127.0.0.1', path: `/${place}/` }])
  const page = await context.newPage()
  page.setDefaultTimeout(60_000)
  await page.goto(`http://${host}/${place}/${path}`)
  return page
}

/** Connects an empty desk with the town, and brings the keys of offices. */
export async function settle(
  clerk: Clerk,
  town: PagesTown,
  keys: Readonly<Record<string, string>>,
): Promise<void> {
  await clerk.type('Address of the voting page', town.pages[0]!)
  await clerk.type('Network id, from your paper copy', idText(town.trust.networkId))
  await clerk.click('Connect')
  for (const [office, file] of Object.entries(keys)) {
    await importKey(clerk, office, file)
    const saving = clerk.page.waitForEvent('download')
    await clerk.click(`Save the ${office}'s key`)
    await clerk.page.getByLabel('The copy on the USB stick').setInputFiles(await (await saving).path())
    await clerk.click('Check this copy')
  }
  await clerk.sees('You have a copy of each key')
}

/** Imports a key. On a busy machine, the desk's first question can time out, and the clerk tries again. */
async function importKey(clerk: Clerk, office: string, file: string, attempts = 10): Promise<void> {
  await clerk.click('My keys')
  await clerk.click(`Get a key as ${office}`)
  await clerk.page.getByLabel('Key file', { exact: true }).setInputFiles(file)
  await clerk.type('Passphrase of the key file', PASSPHRASE)
  await clerk.click('Import this key')
  const silence = clerk.page.getByText('The network does not answer. Nothing was changed')
  await silence
    .or(clerk.page.getByText(`Save the ${office}'s key`))
    .first()
    .waitFor()
  if (attempts > 1 && (await silence.count()) > 0) await importKey(clerk, office, file, attempts - 1)
}

/** Returns the date in so many days, as a date field takes it. */
export const dayIn = (days: number): string =>
  new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)

/** Writes an election and publishes it. */
export async function publish(clerk: Clerk): Promise<void> {
  await clerk.click('Elections')
  await clerk.click('New election')
  await clerk.click('Begin')
  await clerk.type('Name of the election', NAME)
  await clerk.type(/^Question$/, 'Shall it be rebuilt?')
  await clerk.click('Add an answer')
  await clerk.type('Answer 3', 'Later')
  const { page } = clerk
  for (const [part, days] of [
    ['Voting begins', 2],
    ['Voting ends', 9],
  ] as const) {
    await page.getByRole('group', { name: part }).getByLabel('Date').fill(dayIn(days))
    await page.getByRole('group', { name: part }).getByLabel('Time').fill('09:00')
  }
  await clerk.click('Continue')
  await clerk.type('Type the name of the election', NAME)
  await clerk.type('Passphrase of your key', PASSPHRASE)
  await clerk.click('Publish this election')
  await clerk.sees('Before the vote')
}

export async function bringVoters(clerk: Clerk, list: string): Promise<void> {
  await clerk.click('Next: Import the list of voters')
  await clerk.page.getByLabel('The file with the list').setInputFiles(list)
  await clerk.click('Continue')
  await clerk.click('Import 4 voters')
  await clerk.sees('4 voters are on the list')
  await clerk.click('Continue')
}
