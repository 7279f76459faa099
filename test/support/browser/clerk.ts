/** A clerk at the desk: the running command, and a browser window in which somebody clicks and types. */
import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core'
import { idText } from '../../../apps/office/base/format/text.ts'
import type { DeskBrowser } from '../desk/desk.ts'
import { MAIN } from '../processes/processes.ts'
import { aContext } from './clock.ts'
import { newViolationsOf } from './kinds.ts'
import type { PagesTown } from './town.ts'

export const PASSPHRASE = 'five green apples'

interface PageView {
  readonly path: string
  readonly words: readonly string[]
}

/** A desk that runs, and the browser window in which a clerk uses it. */
export interface BrowserClerk {
  readonly page: Page
  readonly complaints: string[]
  /** How much there was to do so far. */
  readonly effort: { clicks: number; fields: number }
  /** The passphrases typed, the signatures given, and the files opened from other registrars. */
  readonly counts: { passphrases: number; signatures: number; files: number }
  /** The pages on which the clerk has acted, by the times of their loading. */
  readonly views: ReadonlyMap<number, PageView>
  /**
   * Presses a button or follows a link. Before that, axe finds no fault in the page, unless the clerk is in a
   * hurry. Opens an election's "Other tasks" if the link is there.
   */
  click(name: string | RegExp): Promise<void>
  type(label: string | RegExp, text: string): Promise<void>
  sees(text: string | RegExp): Promise<void>
  /** Checks the page like `click`, but presses nothing. */
  look(): Promise<void>
  /** Types the passphrase if the desk shows nothing else without it. */
  unlock(): Promise<void>
  /** Opens a fold, unless it is open. */
  unfold(title: string | RegExp): Promise<void>
  /** Presses a button that needs the key. Types the passphrase first if the button's form asks for it. */
  clickWithKey(name: string | RegExp): Promise<void>
  /** Like `clickWithKey` on a signing page. Waits until the desk has sent the signature. */
  sign(name: string | RegExp): Promise<void>
}

export async function openDesk(
  folder: string,
  nodeOptions: readonly string[] = [],
): Promise<{ readonly url: string; readonly desk: ChildProcess }> {
  const desk = spawn(process.execPath, [...nodeOptions, MAIN, 'desk', folder, '--json'], {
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

/** Opens a window. `inspect` gets each page before the clerk presses something on it. */
export async function aClerk(
  browser: Browser,
  url: string,
  isInHurry = false,
  inspect?: (page: Page) => Promise<void>,
): Promise<BrowserClerk> {
  const page = await (await aContext(browser)).newPage()
  const complaints: string[] = []
  page.on('console', (message) => {
    // Chromium reports each page with a mistake in a form as a failed request.
    if (message.type() === 'error' && !/status of 422/.test(message.text())) complaints.push(message.text())
  })
  page.on('pageerror', (error) => complaints.push(error.message))
  await page.goto(url)
  const effort = { clicks: 0, fields: 0 }
  const counts = { passphrases: 0, signatures: 0, files: 0 }
  const views = new Map<number, PageView>()
  const shown = (all: Locator): Locator => all.filter({ visible: true }).first()
  const reach = async (name: string | RegExp): Promise<Locator> => {
    effort.clicks++
    const target = page.getByRole('button', { name }).or(page.getByRole('link', { name })).first()
    const folded = page
      .locator('#others details:not([open])')
      .filter({ has: page.getByRole('link', { name, includeHidden: true }) })
    await target.or(folded).first().waitFor()
    if (!(await target.isVisible()) && (await folded.isVisible())) await clerk.unfold('Other tasks')
    await target.waitFor()
    await clerk.look()
    return target
  }
  const clerk: BrowserClerk = {
    page,
    complaints,
    effort,
    counts,
    views,
    click: async (name) => {
      await (await reach(name)).click()
      await clerk.unlock()
    },
    unlock: async () => {
      await page.waitForLoadState()
      if (await page.locator('form[action=unlock]').isVisible()) await clerk.clickWithKey('Continue')
    },
    type: async (label, text) => {
      effort.fields++
      await shown(page.getByLabel(label)).fill(text)
    },
    sees: (text) => shown(page.getByText(text)).waitFor(),
    look: async () => {
      await inspect?.(page)
      await page.waitForLoadState()
      const { loadedAt, ...view } = await page.evaluate(readPage)
      if (view.words.length >= (views.get(loadedAt)?.words.length ?? 0)) views.set(loadedAt, view)
      if (!isInHurry)
        assert.deepEqual(await newViolationsOf(page), [], `${page.url()}: faults that axe finds`)
    },
    unfold: async (title) => {
      const summary = shown(page.locator('summary', { hasText: title }))
      if ((await summary.locator('..').getAttribute('open')) !== null) return
      effort.clicks++
      await summary.click()
    },
    clickWithKey: async (name) => {
      const button = await reach(name)
      const passphrase = button.locator('xpath=ancestor::form').locator('[name=passphrase]')
      if (await passphrase.isVisible()) {
        counts.passphrases++
        effort.fields++
        await passphrase.fill(PASSPHRASE)
      }
      await button.click()
      if (name !== 'Continue') await clerk.unlock()
    },
    sign: async (name) => {
      // The clerk accepts the disclosure of a roll only if the page demands that.
      if (
        await page
          .locator('[data-code=weights], [data-code=few-voters], [data-code=disclosure-accepted]')
          .count()
      )
        for (const box of await page.locator('[type=checkbox][name=disclosure]').all()) await box.check()
      await clerk.clickWithKey(name)
      counts.signatures++
      await page.locator('body:not([data-waits]) footer').waitFor()
    },
  }
  return clerk
}

/** Runs in a page, and returns its visible words without typed text. A drop-down list shows only its chosen line. */
function readPage(): PageView & { readonly loadedAt: number } {
  const main = document.querySelector('main') ?? document.body
  const texts = [...main.querySelectorAll('*')]
    .filter(
      (one) =>
        one.checkVisibility() && !one.closest('.heard, textarea') && !one.matches('details:not([open])'),
    )
    .flatMap((one) =>
      one instanceof HTMLSelectElement
        ? [one.selectedOptions[0]?.text]
        : [...one.childNodes].map((node) => (node instanceof Text ? node.data : '')),
    )
  const words = texts
    .join(' ')
    .split(/\s+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word))
  return { loadedAt: performance.timeOrigin, path: location.pathname.replace(/.*\//, ''), words }
}

/** Opens a page of the desk in a new tab, with the cookie of a browser without scripts. */
export async function openTab(context: BrowserContext, browser: DeskBrowser, path: string): Promise<Page> {
  const { host, place, cookie } = browser
  const [name = '', value = ''] = cookie.split('=')
  await context.addCookies([{ name, value, domain: '127.0.0.1', path: `/${place}/` }])
  const page = await context.newPage()
  await page.goto(`http://${host}/${place}/${path}`)
  return page
}

/** Connects an empty desk with the town, and brings the keys of offices. */
export async function settle(
  clerk: BrowserClerk,
  town: PagesTown,
  keys: Readonly<Record<string, string>>,
): Promise<void> {
  await clerk.unfold('Without an invitation')
  await clerk.type('Address of the voting page', town.pages[0]!)
  await clerk.type('Network id or present id', idText(town.trust.networkId))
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

async function importKey(clerk: BrowserClerk, office: string, file: string): Promise<void> {
  await clerk.click('My keys')
  await clerk.click(`Get a key as ${office}`)
  await clerk.page.getByLabel('Key file', { exact: true }).setInputFiles(file)
  await clerk.type('Passphrase of the key file', PASSPHRASE)
  await clerk.click('Import this key')
}

/** Returns the date in so many days, as a date field takes it. */
export const dayIn = (days: number): string =>
  new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)

/** A date and a time, as fields take them. */
export type FieldTime = readonly [date: string, time: string]

export async function typeTime(
  { page, effort }: BrowserClerk,
  name: string,
  [date, time]: FieldTime,
): Promise<void> {
  await page.getByRole('group', { name }).getByLabel('Date').fill(date)
  await page.getByRole('group', { name }).getByLabel('Time').fill(time)
  effort.fields += 2
}

/** Presses "Continue" once for each of these steps of a draft, and waits for the step. */
export async function continueTo(
  clerk: BrowserClerk,
  ...steps: readonly ('Ballot' | 'Voters' | 'How people vote' | 'Review')[]
): Promise<void> {
  for (const name of steps) {
    await clerk.click('Continue')
    await clerk.page.getByRole('heading', { level: 1, name, exact: true }).waitFor()
  }
}

/** Begins a draft with one yes-or-no question, and stays at the step "Ballot". */
export async function beginDraft(
  clerk: BrowserClerk,
  name: string,
  begins: FieldTime,
  ends: FieldTime,
): Promise<void> {
  for (const button of ['Elections', 'New election', 'Yes or no']) await clerk.click(button)
  await clerk.type('Name of the election', name)
  await typeTime(clerk, 'Voting begins', begins)
  await typeTime(clerk, 'Voting ends', ends)
  await continueTo(clerk, 'Voters', 'Ballot')
  await clerk.type(/^Question$/, 'Shall it be rebuilt?')
}

/** Says at the step "How people vote" whether there are paper ballots. */
export async function answerOnPaper({ page, effort }: BrowserClerk, hasPaper: boolean): Promise<void> {
  effort.clicks++
  await page.getByRole('radio', { name: hasPaper ? /^Yes$/ : /^No, paper ballots/ }).check()
}

/** Goes on from the step "Ballot" without a list of voters, and publishes the draft. Ends at its tasks. */
export async function finishDraft(clerk: BrowserClerk, hasPaper = false): Promise<void> {
  await continueTo(clerk, 'How people vote')
  await answerOnPaper(clerk, hasPaper)
  await continueTo(clerk, 'Review')
  await clerk.sign('Publish this election')
  await atTasks(clerk)
}

/** Waits until the window shows the tasks of an election. */
export function atTasks({ page }: BrowserClerk): Promise<void> {
  return page.waitForURL(/\/election\?/)
}

/** Imports a list without weights on a page that has the field for its file. Agrees to all proposals. */
export async function importList(clerk: BrowserClerk, list: string, voters: number): Promise<void> {
  const { page, effort } = clerk
  const take = page.getByRole('button', { name: `Import ${voters} voters` })
  const oneVote = page.getByLabel('No, each voter has one vote')
  await page.getByLabel('The file with the list').setInputFiles(list)
  effort.fields++
  for (let screens = 0; screens < 3 && !(await take.isVisible()); screens++) {
    if (await oneVote.isVisible()) {
      effort.clicks++
      await oneVote.check()
    }
    await clerk.click('Continue')
    await page.waitForLoadState()
  }
  await clerk.click(`Import ${voters} voters`)
  await page.waitForLoadState()
}

/** Imports the list of a published election. Ends at the comparison if that is due, or else at the tasks. */
export async function bringVoters(clerk: BrowserClerk, list: string, voters = 4): Promise<void> {
  await clerk.click('Import the list of voters')
  await importList(clerk, list, voters)
}
