/**
 * The network goes away while a town votes, and comes back: all nodes lose their power just after a registrar
 * begins to strike off voters, with e-mails under way and the list of a second election unsigned. The clerk's
 * desk and its pages stay open all the time.
 */

import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { namedIn } from '../../../apps/office/acts/strike/standing.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { aClerk, type BrowserClerk, close, openDesk, settle } from '../../support/browser/clerk.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import { readSamples } from '../../support/node/metrics.ts'
import { psephosJson, until } from '../../support/processes/processes.ts'
import { type MailOffice, openMailOffice } from './mail-office.ts'
import { bringList, makeCodes, publish, saved, say, setUpMail, strikeTicked, toTasks } from './steps.ts'

const BRIDGE = 'The old bridge'
const SCHOOL = 'The new school'
const VOTERS = 40
/** Minutes from the draft of the first election until its voting begins. */
const BEGINS = 3
/** Minutes that are left for the work after the network's return. */
const AFTERWARDS = 20
const MINUTE_MS = 60_000

interface Scene {
  readonly clerk: BrowserClerk
  readonly network: PagesTown
  readonly mails: MailOffice
  readonly directory: string
  readonly minutes: number
}

/** Takes the network away for so many minutes. */
export function away(minutes: number): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const network = await aTownWithPages(join(directory, 'town'))
    const [browser, mails] = await Promise.all([startChromium(), openMailOffice()])
    const { desk, url } = await openDesk(join(directory, 'clerk'))
    try {
      const clerk = await aClerk(browser, url)
      await hold({ clerk, network, mails, directory, minutes }).catch(async (error) => {
        for (const page of clerk.page.context().pages())
          say(`${page.url()}\n${await page.locator('main').innerText()}`)
        throw error
      })
      assert.deepEqual(clerk.complaints, [])
    } finally {
      await browser.close()
      await close(desk)
      await mails.close()
      await network.close()
    }
  })
}

async function hold(scene: Scene): Promise<void> {
  const { clerk, network, minutes } = scene
  await settle(clerk, network, {
    administrator: network.administratorKey,
    registrar: network.registrarKeys[0],
  })
  const bridge = await prepare(scene, BRIDGE, BEGINS, BEGINS + minutes + AFTERWARDS)
  await signElsewhere(scene, bridge)
  const school = await prepare(scene, SCHOOL, minutes + AFTERWARDS, minutes + AFTERWARDS + 10)
  await network.client.waitFor(bridge.uuid, ({ phase }) => phase === 'open', 600_000)
  say('people vote; the list of the second election waits for a signature')
  const open = await openTasks(clerk)
  await beginEmails(scene)
  await cut(scene)
  await duringSilence(scene, open)
  await Promise.all(network.homes.map((_, place) => network.start(place)))
  say('the nodes run again')
  await afterReturn(scene, open, bridge.uuid)
  await signElsewhere(scene, school)
  await toTasks(clerk, SCHOOL)
  await clerk.sees('Next: Print the letters')
  say('the second election goes on, too')
}

interface Prepared {
  readonly uuid: string
  /** The path of the file for the other registrars. */
  readonly roll: string
  /** The options with which they compare it. */
  readonly lists: readonly string[]
}

/** Publishes an election, and makes the codes of its voters. */
async function prepare(scene: Scene, name: string, begins: number, ends: number): Promise<Prepared> {
  const { clerk, directory } = scene
  await publish(clerk, { name, begins, ends }, true)
  const rows = Array.from({ length: VOTERS }, (_, i) => `Voter ${i + 1};voter${i + 1}@town.example\n`)
  const list = join(directory, 'voters.csv')
  writeFileSync(list, `Name;E-mail\n${rows.join('')}`)
  await bringList(clerk, list, VOTERS)
  await makeCodes(clerk)
  const uuid = new URL(clerk.page.url()).searchParams.get('election') ?? ''
  for (const name of ['All tasks', 'Unencrypted files']) await clerk.click(name)
  const lists = ['--voters', list, '--register', await saved(clerk, 'register.csv')]
  return { uuid, lists, roll: await saved(clerk, 'roll.json') }
}

/** The second registrar signs at another machine. */
async function signElsewhere({ network }: Scene, { uuid, roll, lists }: Prepared): Promise<void> {
  const key = ['--key', network.registrarKeys[1], '--home', network.homes[0]!]
  assert.ok(
    (await psephosJson<{ accepted: boolean }>(['roll', 'sign', uuid, roll, ...lists, ...key])).accepted,
  )
}

/** Opens the tasks of the first election in another tab, which nobody touches any more. */
async function openTasks(clerk: BrowserClerk): Promise<Page> {
  await toTasks(clerk, BRIDGE)
  const page = await clerk.page.context().newPage()
  await page.goto(clerk.page.url())
  await page.getByText('Have voted').waitFor()
  return page
}

/** The e-mails take some minutes. */
async function beginEmails({ clerk, mails }: Scene): Promise<void> {
  await clerk.click(/^Send e-mails to the voters|^Remind the voters/)
  await setUpMail(clerk, mails, 20)
  await clerk.click(/^Reminder/)
  await clerk.click('Show me an example')
  await clerk.click(`Send ${VOTERS} e-mails`)
  await clerk.sees(`of ${VOTERS} e-mails`)
  say('e-mails are under way')
}

/**
 * Two nodes lose their power before the voters are struck off, and the others just afterwards: the network
 * has the list of voters, but has decided nothing.
 */
async function cut({ clerk, network }: Scene): Promise<void> {
  await toTasks(clerk, BRIDGE)
  await clerk.click(/^(?:Next: )?Strike off voters who vote on paper/)
  await clerk.page.getByText('Import a whole list').click()
  await clerk.type('Or paste the list here', 'Voter 39\nVoter 40')
  await clerk.click('Continue')
  await clerk.click('Add 2 voters')
  await clerk.click('Review 2 voters')
  await clerk.sees('Strike off 2 voters')
  await Promise.all([network.kill(0), network.kill(1)])
  await clerk.clickWithKey('Strike off 2 voters')
  await until('a node has the list of voters on paper', () => hasWaiting(network.http[2]!), MINUTE_MS)
  await Promise.all([network.kill(2), network.kill(3)])
  say('all nodes are away')
}

/** Whether a transaction waits for a block at a node. */
async function hasWaiting(http: string): Promise<true | undefined> {
  const samples = readSamples(await (await fetch(`${http}/metrics`)).text())
  return samples.some(({ name, value }) => name === 'psephos_pool_size' && value > 0) || undefined
}

async function duringSilence({ clerk, mails, minutes }: Scene, open: Page): Promise<void> {
  const ends = Date.now() + minutes * MINUTE_MS
  const notice = open.getByText(/The network has not answered since/)
  await notice.waitFor()
  say(`the open page says: ${await notice.innerText()}`)
  await clerk.sees(/This did not work at/)
  say(`voters on paper: ${await clerk.page.locator('section.mistakes').innerText()}`)
  await clerk.click('Elections')
  await clerk.click('New election')
  await clerk.click('Yes or no')
  await clerk.type('Name of the election', 'Written without a network')
  await clerk.click('Continue')
  await clerk.sees('There is a problem')
  await clerk.click('Elections')
  await clerk.sees('Written without a network')
  say('a new election is written')
  while (Date.now() < ends) {
    await wait(Math.min(MINUTE_MS, Math.max(0, ends - Date.now())))
    assert.ok(await notice.isVisible(), 'the open page does not say that the network is away')
  }
  // The test e-mail came first.
  const isSent = async (): Promise<true | undefined> => (mails.taken.length > VOTERS ? true : undefined)
  await until('all e-mails are sent', isSent, 5 * MINUTE_MS)
  assert.deepEqual([mails.taken.length, new Set(mails.taken).size], [VOTERS + 1, VOTERS + 1])
  say(
    `after ${minutes} minutes, all e-mails are sent, and the open page still says: ${await notice.innerText()}`,
  )
}

/**
 * The page that stayed open says that the network is back, and the clerk strikes off the same voters again.
 */
async function afterReturn({ clerk, network }: Scene, open: Page, uuid: string): Promise<void> {
  await open.getByText('The network answers again.').waitFor()
  await open.getByRole('link', { name: 'Check again' }).click()
  await open
    .getByText(/^Voting ended|^Voting has closed/)
    .first()
    .waitFor()
  assert.ok(await open.locator('#silence').isHidden())
  say('the open page says that the network is back')
  await toTasks(clerk, BRIDGE)
  await clerk.click(/^(?:Next: )?Strike off voters who vote on paper/)
  await strikeTicked(clerk, 2)
  const { record } = await network.client.election(uuid)
  assert.equal(namedIn(record), 2)
  say('the voters on paper are struck off, once')
}
