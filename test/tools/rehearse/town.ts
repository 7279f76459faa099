/**
 * A town asks its voters a question, by clicks and typing alone: two registrars at two desks, a list from a
 * spreadsheet, letters, e-mails, votes in the voters' page, voters on paper, totals and the report. At the
 * end it prints the result, and how much there was to do until the letters were ready.
 */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { awaitsCount, hasResult } from '../../../core/ledger/record/status.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { aClerk, type BrowserClerk, close, openDesk, settle } from '../../support/browser/clerk.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import { anXlsx } from '../../support/office/workbooks.ts'
import { type MailOffice, openMailOffice } from './mail-office.ts'
import {
  bringList,
  compareAndSign,
  countPaper,
  makeCodes,
  printLetters,
  publish,
  saved,
  saveHandover,
  say,
  setUpMail,
  signTask,
  strikeFromFile,
  strikeTicked,
  toTasks,
} from './steps.ts'
import { voteByTelephone } from './voters.ts'

const NAME = 'The old bridge'
const VOTERS = 2320
const WITH_EMAIL = 200
const ON_PAPER = 40
/** Voters who use the voters' page. */
const AT_HOME = 12
/** Minutes from the beginning of the draft until voting begins and ends. */
const BEGINS = 5
const ENDS = 10
/** One e-mail in so many is refused; the same number comes back. */
const REFUSED_EVERY = 20
const PATIENCE_MS = 900_000

/** Holds the election with a part of the voters. */
export function town(scale: number): Promise<void> {
  const part = (number: number): number => Math.max(4, Math.round(number * scale))
  const size = { voters: part(VOTERS), emails: part(WITH_EMAIL), paper: part(ON_PAPER) }
  return inTemporaryDirectory(async (directory) => {
    const network = await aTownWithPages(join(directory, 'town'))
    const [browser, mails] = await Promise.all([startChromium(), openMailOffice()])
    const desks = [await openDesk(join(directory, 'clerk')), await openDesk(join(directory, 'registrar'))]
    try {
      const [clerk, registrar] = [await aClerk(browser, desks[0]!.url), await aClerk(browser, desks[1]!.url)]
      await hold({ ...size, directory, network, browser, mails, clerk, registrar }).catch(async (error) => {
        for (const { page } of [clerk, registrar])
          say(`${page.url()}\n${await page.locator('main').innerText()}`)
        throw error
      })
      assert.deepEqual([...clerk.complaints, ...registrar.complaints], [])
    } finally {
      await browser.close()
      for (const { desk } of desks) await close(desk)
      await mails.close()
      await network.close()
    }
  })
}

interface Scene {
  readonly voters: number
  readonly emails: number
  readonly paper: number
  readonly directory: string
  readonly network: PagesTown
  readonly browser: Browser
  readonly mails: MailOffice
  readonly clerk: BrowserClerk
  readonly registrar: BrowserClerk
}

async function hold(scene: Scene): Promise<void> {
  const { clerk, registrar, network, voters } = scene
  const list = writeList(scene)
  const keys = { administrator: network.administratorKey, registrar: network.registrarKeys[0] }
  await settle(clerk, network, keys)
  await settle(registrar, network, { registrar: network.registrarKeys[1] })
  say('both desks have their network and keys')
  const begun = { ...clerk.effort, at: Date.now() }
  await publish(clerk, { name: NAME, begins: BEGINS, ends: ENDS }, true)
  say('published')
  await bringList(clerk, list, voters)
  await makeCodes(clerk)
  say(`${voters} voting codes`)
  const file = await saveHandover(clerk)

  await registrar.click('Elections')
  await registrar.click(NAME)
  await bringList(registrar, list, voters)
  await compareAndSign(registrar, file)
  say('the second registrar has signed')

  await toTasks(clerk, NAME)
  const codes = await printLetters(clerk)
  assert.equal(codes.length, voters)
  const { clicks, fields } = clerk.effort
  say(
    `letters printed: ${clicks - begun.clicks} clicks and ${fields - begun.fields} fields at the clerk's desk, ${((Date.now() - begun.at) / 1000).toFixed(0)} s`,
  )
  await writeEmails(scene)
  const uuid = new URL(clerk.page.url()).searchParams.get('election') ?? ''
  await network.client.waitFor(uuid, ({ phase }) => phase === 'open', PATIENCE_MS)
  await vote(scene, uuid, codes)
  await strike(scene)
  await network.client.waitFor(uuid, awaitsCount, PATIENCE_MS)
  const yes = Math.floor(scene.paper / 2)
  for (const desk of [clerk, registrar]) {
    await toTasks(desk, NAME)
    await countPaper(desk, scene.paper, { Blank: 0, Yes: yes, No: scene.paper - yes })
  }
  // The second signature under the totals has included that registrar's release.
  await toTasks(clerk, NAME)
  await signTask(clerk, 'Release the count')
  await network.client.waitFor(uuid, hasResult, PATIENCE_MS)
  say('the trustees have opened the sum')
  for (const desk of [clerk, registrar]) {
    await toTasks(desk, NAME)
    await signTask(desk, 'Declare the result')
  }
  await announce(scene)
}

/** The register as an office has it: a title above the headings, and two people of one name. */
function writeList({ directory, voters, emails }: Scene): string {
  const rows = Array.from({ length: voters }, (_, i) => [
    i < 2 ? 'Ada Müller' : `Voter ${i + 1}`,
    `${1000 + i}`,
    i < emails ? `${i % REFUSED_EVERY === 3 ? 'gone' : 'voter'}${i + 1}@town.example` : '',
  ])
  const path = join(directory, 'voters.xlsx')
  const content = [['Register of voters, 2027'], ['Name', 'Number', 'E-mail'], ...rows]
  writeFileSync(path, anXlsx([{ name: 'Register', rows: content }]))
  return path
}

async function writeEmails({ clerk, mails, emails }: Scene): Promise<void> {
  await toTasks(clerk, NAME)
  await clerk.click(/^(?:Next: )?Send e-mails to the voters/)
  await setUpMail(clerk, mails, 600)
  await clerk.click(/^Notice/)
  await clerk.click('Show me an example')
  await clerk.click(`Send ${emails} e-mails`)
  await clerk.sees('What happened to the e-mails')
  const refused = Array.from({ length: emails }, (_, i) => i).filter((i) => i % REFUSED_EVERY === 3).length
  assert.equal(mails.taken.length, emails - refused + 1)
  const returned = mails.taken.slice(1, 1 + refused)
  await clerk.page.getByText('Returned e-mails').click()
  await clerk.type('Text or addresses', returned.map((address) => `<${address}>: no such user`).join('\n'))
  await clerk.click('Mark as returned')
  await toTasks(clerk, NAME)
  await clerk.click(/^(?:Next: )?Contact voters you cannot reach/)
  assert.equal(await clerk.page.getByRole('button', { name: /has been reached$/ }).count(), 2 * refused)
  say(`${emails} e-mails: ${refused} refused, ${returned.length} came back`)
}

/** Some voters follow the link of their letter. Two of them, who vote on paper later, vote at home first. */
async function vote({ browser, network }: Scene, uuid: string, codes: readonly string[]): Promise<void> {
  const voters = [...codes.slice(0, AT_HOME - 2), ...codes.slice(-2)]
  for (const [i, code] of voters.entries()) {
    const link = letterLink(network.pages[i % network.pages.length]!, uuid, code)
    const page = await voteByTelephone(browser, link, i % 3 === 0 ? 'No' : 'Yes')
    await page.context().close()
  }
  say(`${voters.length} people have voted at home`)
}

/** The last voters of the list vote on paper. */
async function strike({ clerk, registrar, voters, paper }: Scene): Promise<void> {
  const names = Array.from({ length: paper }, (_, i) => `Voter ${voters - i}`)
  await toTasks(clerk, NAME)
  await clerk.click(/^(?:Next: )?Strike off voters who vote on paper/)
  await clerk.type('Name of the voter', names[0]!.slice(1))
  await clerk.click('Add a voter to strike off')
  await clerk.click(names[0]!)
  await clerk.page.getByText('Import a whole list').click()
  await clerk.type('Or paste the list here', names.slice(1).join('\n'))
  await clerk.click('Continue')
  await clerk.click(`Add ${paper - 1} voters`)
  await strikeTicked(clerk, paper)
  const file = await saveHandover(clerk)
  await toTasks(registrar, NAME)
  await registrar.click(/^(?:Next: )?Strike off voters who vote on paper/)
  await strikeFromFile(registrar, file, paper)
  say(`${paper} voters on paper are struck off`)
}

async function announce({ clerk, paper }: Scene): Promise<void> {
  await toTasks(clerk, NAME)
  await clerk.click(/^(?:Next: )?See and announce the result/)
  await clerk.click(/^Recount all/)
  await clerk.sees(/result of these ballots is right/)
  const record = await saved(clerk, 'Save the dossier')
  const notice = await clerk.page.getByLabel('Text for the notice board and newspapers').inputValue()
  say(`the archive has ${(readFileSync(record).length / 1000).toFixed(0)} kB`)
  process.stdout.write(`\n${notice}\n`)
  assert.match(notice, new RegExp(`${AT_HOME - 2 + paper} of`))
}
