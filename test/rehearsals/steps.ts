/** What clerks do in several scenarios, by clicks and typing. */

import { setTimeout as wait } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { READING_FRESH_MS } from '../../apps/desk/limits.ts'
import type { Clerk } from '../browser/desk/clerk.ts'
import { PASSPHRASE } from '../browser/desk/clerk.ts'
import type { MailOffice } from './mail-office.ts'

/** For one page. Work that takes longer shows a page meanwhile. */
export const PAGE_MS = 120_000

const started = performance.now()

/**
 * How many times longer this machine has needed until now than a quiet one, at least 1. The dates of an
 * election must allow for that.
 */
export function slowness(quietS: number): number {
  return Math.max(1, (performance.now() - started) / 1000 / quietS)
}

/** Prints a line with the seconds since the beginning. */
export function say(text: string): void {
  process.stdout.write(`${((performance.now() - started) / 1000).toFixed(0).padStart(5)} s  ${text}\n`)
}

/** Saves the file behind a link, and returns its path. */
export async function saved(clerk: Clerk, link: string): Promise<string> {
  const saving = clerk.page.waitForEvent('download')
  await clerk.click(link)
  return (await saving).path()
}

/** Opens the tasks of an election, or of a group of a poll. */
export async function toTasks(clerk: Clerk, name: string, group?: string): Promise<void> {
  // The desk reuses the network's answers for this long, and would miss what others have just done.
  await wait(READING_FRESH_MS)
  await clerk.click('Elections')
  await clerk.click(name)
  if (group !== undefined) await clerk.click(group)
  await clerk.sees('Before the vote')
}

/** Date and time in so many minutes, by the clock of this machine, as fields take them. */
function clockIn(minutes: number): readonly [date: string, time: string] {
  const time = new Date(Math.ceil(Date.now() / 60_000 + minutes) * 60_000)
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString()
  return [local.slice(0, 10), local.slice(11, 16)]
}

/** Writes an election whose voting begins and ends in so many minutes, and publishes it. */
export async function publish(
  clerk: Clerk,
  { name: election, begins, ends }: { readonly name: string; readonly begins: number; readonly ends: number },
): Promise<void> {
  const { page } = clerk
  await clerk.click('Elections')
  await clerk.click('New election')
  await clerk.click('Begin')
  await clerk.type('Name of the election', election)
  await clerk.type(/^Question$/, 'Shall it be rebuilt?')
  for (const [name, minutes] of [
    ['Voting begins', begins],
    ['Voting ends', ends],
  ] as const) {
    const [date, time] = clockIn(minutes)
    await page.getByRole('group', { name }).getByLabel('Date').fill(date)
    await page.getByRole('group', { name }).getByLabel('Time').fill(time)
    clerk.effort.fields += 2
  }
  await clerk.click('Continue')
  await clerk.type('Type the name of the election', election)
  await clerk.type('Passphrase of your key', PASSPHRASE)
  await clerk.click('Publish this election')
  await clerk.sees('Before the vote')
}

/** Brings a list of voters. */
export async function bringList(clerk: Clerk, list: string, voters: number): Promise<void> {
  await clerk.click('Next: Import the list of voters')
  await clerk.page.getByLabel('The file with the list').setInputFiles(list)
  clerk.effort.fields++
  await clerk.click('Continue')
  await clerk.click(`Import ${voters} voters`)
  await clerk.sees(`${voters} voters are on the list`)
  await clerk.click('Continue')
}

/** Sets up a mail server that sends so many e-mails in a minute. */
export async function setUpMail(clerk: Clerk, mails: MailOffice, pace: number): Promise<void> {
  await clerk.click('Set up the mail server')
  await clerk.type('Name of the server', '127.0.0.1')
  await clerk.type('Port', `${mails.port}`)
  await clerk.page.getByRole('radio', { name: /^None/ }).check()
  await clerk.type('E-mail address of the sender', 'vote@town.example')
  await clerk.type('Name of the sender', 'Town hall')
  await clerk.type('E-mails per minute', `${pace}`)
  await clerk.type('Your own e-mail address', 'clerk@town.example')
  await clerk.click('Save, and send me a test e-mail')
  await clerk.click('It has arrived')
}

/** Prints all letters, and returns the voting codes in them. */
export async function printLetters(clerk: Clerk): Promise<readonly string[]> {
  await clerk.click('Next: Print the letters')
  await clerk.click('Make the letters')
  const stacks = clerk.page.getByRole('link', { name: /^Letters? \d/ })
  await stacks.first().waitFor()
  const codes: string[] = []
  for (let i = 0; i < (await stacks.count()); i++) {
    const opening = clerk.page.waitForEvent('popup')
    await stacks.nth(i).click()
    const letters = await opening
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
export async function strikeTicked(clerk: Clerk, paper: number): Promise<void> {
  await clerk.click(`Review ${paper} voters`)
  await clerk.type('Passphrase of your key', PASSPHRASE)
  await clerk.click(`Strike off ${paper} voters`)
  await clerk.sees(`You have struck off ${paper} voters`)
}

/**
 * Two people type the same totals of the paper ballots, and the registrar signs them. `votes` has the numbers
 * by the labels of their fields.
 */
export async function countPaper(
  clerk: Clerk,
  ballots: number,
  votes: Readonly<Record<string, number>>,
): Promise<void> {
  await clerk.click('Next: Count the paper ballots')
  for (const person of ['first', 'second']) {
    await clerk.type(/^Paper ballots in the box/, `${ballots}`)
    for (const [answer, number] of Object.entries(votes)) await clerk.type(answer, `${number}`)
    for (const field of await clerk.page.getByLabel(/invalid ballots$/i).all()) await field.fill('0')
    await clerk.click(`The ${person} person is done`)
  }
  await clerk.type('Passphrase of your key', PASSPHRASE)
  await clerk.click(`Sign the totals of ${ballots} paper ballots`)
  await clerk.sees(/^You have signed these totals|^The registrars agree/)
}
