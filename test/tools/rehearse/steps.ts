/** What clerks do in several scenarios, by clicks and typing. */

import { setTimeout as wait } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { READING_FRESH_MS } from '../../../apps/desk/limits.ts'
import {
  atTasks,
  type BrowserClerk,
  beginDraft,
  type FieldTime,
  finishDraft,
} from '../../support/browser/clerk.ts'
import { until } from '../../support/processes/processes.ts'
import type { MailOffice } from './mail-office.ts'

export { bringVoters as bringList } from '../../support/browser/clerk.ts'

const started = performance.now()

/** Prints a line with the seconds since the beginning. */
export function say(text: string): void {
  process.stdout.write(`${((performance.now() - started) / 1000).toFixed(0).padStart(5)} s  ${text}\n`)
}

/** Saves the file behind a link, and returns its path. */
export async function saved(clerk: BrowserClerk, link: string): Promise<string> {
  const saving = clerk.page.waitForEvent('download')
  await clerk.click(link)
  return (await saving).path()
}

/** Saves the encrypted file for the other registrar, and returns its path. */
export async function saveHandover(clerk: BrowserClerk): Promise<string> {
  const [file] = await Promise.all([
    clerk.page.waitForEvent('download'),
    clerk.clickWithKey(/^Save the file for/),
  ])
  return file.path()
}

/** Chooses the other registrar's file, and presses the button that opens it. */
export async function openHandover(
  clerk: BrowserClerk,
  file: string,
  button: string | RegExp,
): Promise<void> {
  await clerk.page.getByLabel('The file from the other registrar').setInputFiles(file)
  clerk.effort.fields++
  clerk.counts.files++
  await clerk.clickWithKey(button)
}

/** Waits as long as a desk reuses the network's answers, and so could miss another desk's act. */
export const untilFresh = (): Promise<void> => wait(READING_FRESH_MS)

/** Waits for the effect of another desk's act. */
export async function reloadUntil({ page }: BrowserClerk, text: string | RegExp): Promise<void> {
  await page.waitForLoadState()
  await until(`the desk shows ${text}`, async () => {
    if ((await page.getByText(text).filter({ visible: true }).count()) > 0) return true
    await untilFresh()
    await page.reload()
    return undefined
  })
}

/** Opens the tasks of an election, or of a group of a poll. */
export async function toTasks(clerk: BrowserClerk, name: string, group?: string): Promise<void> {
  await untilFresh()
  await clerk.click('Elections')
  await clerk.click(name)
  if (group !== undefined) await clerk.click(group)
  await atTasks(clerk)
}

/** Date and time in so many minutes, by the clock of this machine, as fields take them. */
function clockIn(minutes: number): FieldTime {
  const time = new Date(Math.ceil(Date.now() / 60_000 + minutes) * 60_000)
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString()
  return [local.slice(0, 10), local.slice(11, 16)]
}

/** Writes an election whose voting begins and ends in so many minutes, and publishes it. */
export async function publish(
  clerk: BrowserClerk,
  { name, begins, ends }: { readonly name: string; readonly begins: number; readonly ends: number },
  hasPaper = false,
): Promise<void> {
  await beginDraft(clerk, name, clockIn(begins), clockIn(ends))
  await finishDraft(clerk, hasPaper)
}

/** Goes from the tasks to the codes, makes them, and signs the roll. */
export async function makeCodes(clerk: BrowserClerk): Promise<void> {
  await clerk.click('Next: Give each voter a voting code')
  await clerk.sign(/publish the list$/)
  await clerk.sees('You have signed the list')
}

/** Goes from the second registrar's tasks to the comparison with the first one's file, and signs the roll. */
export async function compareAndSign(
  clerk: BrowserClerk,
  file: string,
  check?: (clerk: BrowserClerk) => Promise<void>,
): Promise<void> {
  if (!clerk.page.url().includes('/compare?')) await clerk.click('Next: Compare the list of voters')
  await openHandover(clerk, file, 'Open and compare')
  await check?.(clerk)
  await clerk.sign(/^Sign the list$/)
  await clerk.sees('You have signed the list')
}

/** Sets up a mail server that sends so many e-mails in a minute. */
export async function setUpMail(clerk: BrowserClerk, mails: MailOffice, pace: number): Promise<void> {
  await clerk.type('Name of the server', '127.0.0.1')
  await clerk.type('Port', `${mails.port}`)
  await clerk.page.getByRole('radio', { name: /^None/ }).check()
  clerk.effort.clicks++
  await clerk.type('E-mail address of the sender', 'vote@town.example')
  await clerk.type('Name of the sender', 'Town hall')
  await clerk.type('E-mails per minute', `${pace}`)
  await clerk.type('Your own e-mail address', 'clerk@town.example')
  await clerk.click('Save, and send me a test e-mail')
  await clerk.click('It has arrived')
}

/** Prints all letters, and returns the voting codes in them. */
export async function printLetters(clerk: BrowserClerk): Promise<readonly string[]> {
  await clerk.click('Next: Print the letters')

  const stacks = clerk.page.getByRole('link', { name: /^Print letters? \d/ })
  const make = clerk.page.getByRole('button', { name: 'Make the letters' })
  await stacks.or(make).first().waitFor()
  if (await make.isVisible()) await clerk.click('Make the letters')
  await stacks.first().waitFor()
  const codes: string[] = []
  for (let i = 0; i < (await stacks.count()); i++) {
    const opening = clerk.page.waitForEvent('popup')
    await stacks.nth(i).click()
    const letters = await opening
    await letters.getByText('PRIVATE: print these letters').waitFor()
    await letters.waitForLoadState()
    codes.push(...(await codesIn(letters)))
    await letters.close()
    await clerk.click('I have printed them')
    clerk.effort.clicks++
  }
  return codes
}

/** Returns the voting codes in a window with letters. */
export function codesIn(letters: Page): Promise<readonly string[]> {
  return letters.evaluate(() =>
    [...document.querySelectorAll('section')].map(
      (letter) => /\w{5}-\w{6}-\w{5}-\w{6}/.exec(letter.textContent ?? '')?.[0] ?? '',
    ),
  )
}

/** Strikes off all voters who are ticked, who are so many. */
export async function strikeTicked(clerk: BrowserClerk, paper: number): Promise<void> {
  await clerk.click(`Review ${paper} voter`)
  await sendStrikePlan(clerk, paper)
}

/** Opens the first registrar's file on the page "Voters on paper", and strikes off its voters. */
export async function strikeFromFile(clerk: BrowserClerk, file: string, paper: number): Promise<void> {
  await openHandover(clerk, file, /^Import$/)
  await sendStrikePlan(clerk, paper)
}

async function sendStrikePlan(clerk: BrowserClerk, paper: number): Promise<void> {
  await clerk.sign(`Strike off ${paper} voter`)
  await clerk.sees(`You have signed for ${paper} voter`)
}

/**
 * Types the totals of the paper ballots as often as the desk asks, and signs them. `votes` has the numbers
 * by the labels of their fields.
 */
export async function countPaper(
  clerk: BrowserClerk,
  ballots: number,
  votes: Readonly<Record<string, number>>,
): Promise<void> {
  await clerk.click('Next: Count the paper ballots')
  await clerk.sees(/^Paper ballots in the box/)
  const isTwice = await clerk.page.getByText('Two people enter the totals').isVisible()
  for (const name of isTwice
    ? ['The first person is done', 'The second person is done']
    : ['Check the totals']) {
    await clerk.page.getByRole('button', { name }).waitFor()
    await clerk.type(/^Paper ballots in the box/, `${ballots}`)
    for (const field of await clerk.page.getByLabel(/invalid ballots$|^Blank$/i).all()) await field.fill('0')
    for (const [answer, number] of Object.entries(votes)) await clerk.type(answer, `${number}`)
    await clerk.click(name)
  }
  await clerk.sign(new RegExp(`^Sign the totals (?:of ${ballots} paper ballot|and release)`))
  await clerk.sees(/^You have signed|^The registrars agree/)
}

/** Goes from the tasks to a signing page whose button has the task's name, and signs. */
export async function signTask(
  clerk: BrowserClerk,
  task: 'Release the count' | 'Declare the result',
): Promise<void> {
  await clerk.click(task)
  await clerk.page.getByRole('heading', { level: 1, name: task }).waitFor()
  await clerk.sign(task)
}
