/**
 * Voters log in on the voters' page and by command, and an exchange hides who of them votes: four daemons, an
 * enrolment server of each of three registrars, and a real identity provider. A telephone is lost, and a
 * server dies. At the end, the official tool accepts both archives, and no log says who did what.
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Browser, Page } from 'playwright-core'
import type { Entry } from '../../../client/api/enrolment-messages.ts'
import { finishEnrolling } from '../../browser/enrolment/copies.ts'
import { logIn as fillIn } from '../../browser/enrolment/stage.ts'
import { aBrowser } from '../../browser/vote/stage.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { atHeading } from '../../support/browser/screen.ts'
import { aTownWithPages } from '../../support/browser/town.ts'
import type { LoggedVoter } from '../../support/enrolment/forbidden-in-logs.ts'
import {
  aLogInOffice,
  checkArchives,
  checkLogs,
  draftExchanged,
  type EnrollingElection,
  enrolByCommand,
  enrolmentServersFrom,
  type LogInOffice,
  type LogInTimes,
  openEnrolmentServers,
  rollOfTickets,
  type SpawnedEnrolmentServer,
  settled,
  signRoll,
} from '../../support/enrolment/log-in-office.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import { psephosJson } from '../../support/processes/processes.ts'
import { say } from './steps.ts'

const VOTERS = 25

/** Seconds for so many voters, also on a busy machine. */
const timesFor = (voters: number): LogInTimes => {
  const enrolled = 120 + 12 * voters
  const vote = enrolled + 180
  return { enrolled, exchange: [enrolled + 40, enrolled + 80], vote: [vote, vote + 60 + 10 * voters] }
}

/** A voter who has enrolled. */
interface Enrolled {
  readonly name: string
  readonly credential: string
  /** What was handed in, and what must be in no log. */
  readonly logged: LoggedVoter
  vote(answer: 'Yes' | 'No'): Promise<void>
}

interface Scene {
  readonly office: LogInOffice
  readonly browser: Browser
  /** The directory for pictures of what a voter sees. */
  readonly out?: string | undefined
}

/**
 * Holds the election with a part of the voters. Every second one uses a browser. Pictures of what the first
 * one sees go to `out`.
 */
export function logIn({
  scale,
  out,
}: {
  readonly scale: number
  readonly out?: string | undefined
}): Promise<void> {
  const count = Math.max(4, Math.round(VOTERS * scale))
  return inTemporaryDirectory(async (directory) => {
    const port = await reservePorts(3)
    const registrars = ['--registrars', '3']
    const town = await aTownWithPages(
      join(directory, 'town'),
      4,
      undefined,
      enrolmentServersFrom(port),
      registrars,
    )
    const browser = await startChromium()
    const voters = Array.from({ length: count }, (_, i) => `voter-${i + 1}`)
    const path = (name: string): string => join(directory, name)
    const office = await aLogInOffice(town, { voters, port, pages: town.pages, path })
    try {
      await hold({ office, browser, out })
    } finally {
      await browser.close()
      await office.provider.stop()
      await town.close()
    }
  })
}

async function hold(scene: Scene): Promise<void> {
  const { office } = scene
  const { voters, path, home } = office
  const election = await draftExchanged(office, timesFor(voters.length))
  const { uuid, exchange } = election
  say('the election is drafted, and the trustees have made the key of its exchange')
  const desks = await openEnrolmentServers(office, election)
  try {
    const enrolled = await enrolAll(scene, election, desks)
    say(`${enrolled.length} voters have enrolled; one telephone was lost, and one of three servers has died`)
    await signRoll(office, exchange, await rollOfTickets(office, election, desks.slice(0, 2)))
    say('the registrars have signed the tickets')
    assert.equal(await settled(office, exchange, 'tallied'), 'tallied')
    say('the trustees have shuffled and decrypted the credentials')
    await psephosJson(['roll', 'exchange', uuid, '--out', path('roll'), ...home])
    await signRoll(office, uuid, join(path('roll'), 'roll.json'))
    say('the registrars have signed the roll of the election')
    assert.equal(await settled(office, uuid, 'open'), 'open')
    const yes = Math.ceil(enrolled.length / 2)
    for (const [i, voter] of enrolled.entries()) await voter.vote(i < yes ? 'Yes' : 'No')
    say('everybody has voted')
    assert.equal(await settled(office, uuid, 'tallied'), 'tallied')
    await checkArchives(
      office,
      election,
      enrolled.map(({ credential }) => credential),
    )
    say('the official tool accepts both archives, and no credential is in that of the exchange')
    checkLogs(
      office,
      desks,
      enrolled.map(({ logged }) => logged),
    )
    say('no log of a node or server says who enrolled, or what they handed in')
  } finally {
    await Promise.all(desks.map((desk) => desk.process.stop()))
  }
}

async function enrolAll(
  scene: Scene,
  election: EnrollingElection,
  desks: readonly SpawnedEnrolmentServer[],
): Promise<readonly Enrolled[]> {
  const { office, browser } = scene
  const address = `${office.pages[0]}#${election.uuid}`
  const [first = ''] = office.voters
  const { page: lost } = await aBrowser({ browser })
  await enrolOnPage(lost, address, first)
  await lost.context().close()
  // A log-in has the time of its second, and only a later one replaces an entry.
  await wait(1100)
  const enrolled: Enrolled[] = []
  for (const [i, name] of office.voters.entries()) {
    if (i === Math.floor(office.voters.length / 2)) await desks[2]!.process.kill()
    enrolled.push(
      i % 2 === 0
        ? await inBrowser(scene, address, name, i === 0 ? scene.out : undefined)
        : await byCommand(scene, election, desks[0]!, name),
    )
  }
  return enrolled
}

async function enrolOnPage(page: Page, address: string, name: string): Promise<void> {
  await page.goto(address)
  await fillIn(page, name)
  await finishEnrolling(page)
}

/** A voter at a telephone. With a directory, it gets pictures of what the voter sees. */
async function inBrowser(
  { browser }: Scene,
  address: string,
  name: string,
  out: string | undefined,
): Promise<Enrolled> {
  const { page } = await aBrowser({ browser })
  let pictures = 0
  const keep = async (what: string): Promise<void> => {
    if (out === undefined) return
    await page.screenshot({
      path: join(out, `${String(++pictures).padStart(2, '0')}-${what}.png`),
      fullPage: true,
    })
  }
  const press = (button: string): Promise<void> => page.getByRole('button', { name: button }).click()
  await page.goto(address)
  await page.getByRole('button', { name: 'Log in' }).waitFor()
  await keep('log-in')
  await fillIn(page, name)
  await finishEnrolling(page)
  await keep('enrolled')
  const key = await page.evaluate(() => JSON.parse(localStorage.getItem('psephos-keys') ?? '[]')[0])
  return {
    name,
    credential: key.code,
    logged: loggedAs(name, key),
    vote: async (answer) => {
      await page.goto('about:blank')
      await page.goto(address)
      await page.getByRole('button', { name: 'Start' }).waitFor()
      await keep('start')
      await press('Start')
      await page.getByLabel(answer, { exact: true }).check()
      await keep('question')
      await press('Continue')
      await press('Cast my ballot')
      await atHeading(page, 'You have voted')
      await keep('voted')
      await page.context().close()
    },
  }
}

async function byCommand(
  { office }: Scene,
  { uuid }: EnrollingElection,
  desk: SpawnedEnrolmentServer,
  name: string,
): Promise<Enrolled> {
  const { path, home } = office
  const file = path(`${name}.txt`)
  const run = await enrolByCommand(office, name, [
    '--election',
    uuid,
    '--log-in',
    desk.address,
    '--out',
    file,
  ])
  assert.equal(run.exitCode, 0, run.stderr)
  return {
    name,
    credential: readFileSync(file, 'utf8').trim(),
    logged: loggedAs(name, JSON.parse(readFileSync(`${file}.enrolment.json`, 'utf8'))),
    vote: async (answer) => {
      const answers = ['--answers', answersFile(answer === 'Yes' ? '[[1,0]]' : '[[0,1]]')]
      await psephosJson(['vote', uuid, '--credential', file, ...answers, '--keep', `${file}.kept`, ...home])
    },
  }
}

/** What must be in no log. The page stores the entry as text, and the command as an object. */
function loggedAs(
  name: string,
  { entry, nonce }: { readonly entry: string | Omit<Entry, 'token'>; readonly nonce: string },
): LoggedVoter {
  const parts = typeof entry === 'string' ? (JSON.parse(entry) as Omit<Entry, 'token'>) : entry
  return { called: [`${name}@town.example`], nonce, entry: { ...parts, token: '' } }
}
