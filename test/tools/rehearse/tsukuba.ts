/**
 * A city like Tsukuba asks 14,000 people which of three projects it shall pay for. They log in with the
 * number of their card. Each device makes its own credential, and an exchange hides who votes. 1,506 people
 * vote, and a tenth of them vote again.
 */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { logInAddress } from '../../../client/enrolment/address.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createBallot } from '../../../core/election/ballots/create-ballot.ts'
import { type BallotReplacement, signReplacement } from '../../../core/election/ballots/replacement.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import type { AnyBallot } from '../../../core/election/question-types.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { finishEnrolling } from '../../browser/enrolment/copies.ts'
import { logIn } from '../../browser/enrolment/stage.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { type SkipPagesTo, skippingPages } from '../../support/browser/clock.ts'
import { atHeading } from '../../support/browser/screen.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import { logInByForm } from '../../support/enrolment/identity-provider.ts'
import {
  aLogInOffice,
  draftExchanged,
  type EnrollingElection,
  enrolmentServersFrom,
  type LogInOffice,
  type LogInTimes,
  openEnrolmentServers,
  rollOfTickets,
  type SpawnedEnrolmentServer,
  signRoll,
} from '../../support/enrolment/log-in-office.ts'
import { fetchTokenOf } from '../../support/enrolment/tokens.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import { psephosJson } from '../../support/processes/processes.ts'
import { skipToOpening, skipToResult } from '../../support/processes/town.ts'
import { NewspaperChecks } from './newspaper.ts'
import { say } from './steps.ts'
import type { VerneuilSize } from './verneuil.ts'
import { aTelephone, castAll, random, together } from './voters.ts'

const TITLE = 'Three projects'
const PROJECTS = ['A robot for the library', 'Bicycles for guests', 'Lessons for everybody'] as const
const ELIGIBLE = 14_000
const VOTERS = 1506
/** Voters who log in and vote in a window of a telephone's size. All others do it with the client. */
const TELEPHONES = 50
/** One in so many votes again. */
const AGAIN = 10
const TIMES: LogInTimes = { enrolled: 3600, exchange: [7200, 10_800], vote: [14_400, 18_000] }
/** People who log in at the same time, and telephones that are in use at the same time. */
const AT_ONCE = { people: 16, telephones: 3 }

const cardOf = (person: number): string => `${100_000_000_000 + 7919 * person}`
const choiceOf = (voter: number): number => [0, 1, 0, 2, 1, 0, 0][voter % 7]!
/** Those who vote again choose the next project. */
const lastChoiceOf = (voter: number): number =>
  voter % AGAIN === 0 ? (choiceOf(voter) + 1) % PROJECTS.length : choiceOf(voter)

interface Scene {
  readonly telephones: number
  readonly office: LogInOffice
  readonly network: PagesTown
  readonly browser: Browser
  readonly checks: NewspaperChecks
  readonly skipTo: SkipPagesTo
}

/** What voters keep after they have enrolled: a browser with the key, or the key. */
interface Enrolled {
  readonly telephones: readonly BrowserContext[]
  readonly credentials: readonly string[]
}

export function tsukuba(size: VerneuilSize): Promise<void> {
  return withDirectoryAndClock(async (directory, skipTo) => {
    const part = (number: number): number => Math.max(3, Math.round(number * size.scale))
    const [eligible, count, telephones] = [part(ELIGIBLE), part(VOTERS), part(TELEPHONES)]
    const port = await reservePorts(3)
    const place = join(directory, 'town')
    const registrars = ['--registrars', '3']
    const network = await aTownWithPages(
      place,
      size.validators,
      undefined,
      enrolmentServersFrom(port),
      registrars,
    )
    const path = (name: string): string => join(directory, name)
    const voters = Array.from({ length: count }, (_, i) => cardOf(i))
    const office = await aLogInOffice(network, { voters, port, pages: network.pages, path })
    const rows = Array.from({ length: eligible }, (_, i) => `Person ${i + 1},${cardOf(i)}@town.example`)
    writeFileSync(path('voters.csv'), ['name,email', ...rows].join('\n'))
    const browser = await startChromium()
    try {
      say(`${eligible} people can vote`)
      await hold(
        {
          telephones,
          office,
          network,
          browser,
          checks: new NewspaperChecks(),
          skipTo: skippingPages(browser, skipTo),
        },
        eligible,
      )
    } finally {
      await browser.close()
      await office.provider.stop()
      await network.close()
    }
  })
}

async function hold(scene: Scene, eligible: number): Promise<void> {
  const { office, network, skipTo } = scene
  const { path, home, voters } = office
  const question = { question: 'What shall we do first?', answers: PROJECTS, blank: false, min: 1, max: 1 }
  const election = await draftExchanged(office, TIMES, { name: TITLE, questions: [question] })
  const { uuid, exchange } = election
  const desks = await openEnrolmentServers(office, election)
  try {
    const enrolled = await enrol(scene, election, desks)
    await skipTo(election.startedAt + 1000 * TIMES.enrolled)
    await signRoll(office, exchange, await rollOfTickets(office, election, desks.slice(0, 2)))
    await skipToOpening(network, exchange, skipTo)
    await network.client.waitFor(exchange, ({ voted }) => voted === voters.length, MAX_WAIT_MS)
    await skipToResult(network, exchange, skipTo)
    say('the trustees have exchanged the tickets')
    await psephosJson(['roll', 'exchange', uuid, '--out', path('roll'), ...home])
    await signRoll(office, uuid, join(path('roll'), 'roll.json'))
    await skipToOpening(network, uuid, skipTo)
    const ballots = await vote(scene, election, enrolled)
    await skipToResult(network, uuid, skipTo)
    say('the trustees have opened the sum')
    await judge(scene, election, ballots, eligible)
  } finally {
    await Promise.all(desks.map((desk) => desk.process.stop()))
  }
}

const addressOf = ({ network }: Scene, voter: number, uuid: string): string =>
  `${network.pages[voter % network.pages.length]}#${uuid}`

/** The first voters use telephones. */
async function enrol(
  scene: Scene,
  { uuid }: EnrollingElection,
  desks: readonly SpawnedEnrolmentServer[],
): Promise<Enrolled> {
  const { office, telephones, browser, network } = scene
  const voters = office.voters.length
  const used = await together(telephones, AT_ONCE.telephones, async (voter) => {
    const page = await aTelephone(browser, addressOf(scene, voter, uuid))
    await logIn(page, cardOf(voter))
    await finishEnrolling(page)
    const context = page.context()
    await page.close()
    return context
  })
  say(`${telephones} people have enrolled with their telephones`)
  const addresses = desks.map(({ address }) => address)
  const credentials = await together(voters - telephones, AT_ONCE.people, async (i) => {
    const voter = telephones + i
    const { credential, nonce, entry } = await network.client.prepareLogIn(uuid)
    const door = logInAddress(addresses[voter % addresses.length]!, nonce, network.pages[0]!)
    const { hash } = await logInByForm(door, cardOf(voter))
    const token = await fetchTokenOf(addresses[voter % addresses.length]!, hash)
    const { receipts, refusals } = await network.client.handIn({ entry, token, desks: addresses })
    assert.ok(receipts.length > 0, refusals[0]?.message)
    return credential
  })
  say(`${voters} people have enrolled`)
  return { telephones: used, credentials }
}

/** Everybody votes, then a tenth once more. Returns the number of ballots. */
async function vote(
  scene: Scene,
  { uuid }: EnrollingElection,
  { telephones, credentials }: Enrolled,
): Promise<number> {
  const { network } = scene
  say('the vote is open')
  const election = choiceElectionOf((await network.client.election(uuid)).record)
  assert.ok(election !== undefined, 'an open election has a key')
  let ballots = 0
  const counting = new Map<number, Uint8Array>()
  const replacements = new Map<AnyBallot, BallotReplacement>()
  for (const choose of [choiceOf, lastChoiceOf]) {
    const isVoting = (voter: number): boolean => choose === choiceOf || voter % AGAIN === 0
    const windows = [...telephones.keys()].filter(isVoting)
    await together(windows.length, AT_ONCE.telephones, async (i) => {
      const voter = windows[i]!
      const page = await telephones[voter]!.newPage()
      await page.goto(addressOf(scene, voter, uuid))
      await answer(page, PROJECTS[choose(voter)]!)
      await page.close()
    })
    const others = credentials.flatMap((credential, i) => {
      const voter = telephones.length + i
      if (!isVoting(voter)) return []
      const answers = [PROJECTS.map((_, project) => (project === choose(voter) ? 1 : 0))]
      const secret = credentialSecret(uuid, credential)
      const ballot = unwrap(createBallot(election, secret, answers, random))
      const replaced = counting.get(voter)
      if (replaced !== undefined) replacements.set(ballot, signReplacement(ballot, replaced, secret, random))
      counting.set(voter, ballotId(ballot))
      return [ballot]
    })
    await castAll(network, others, replacements)
    ballots += windows.length + others.length
    say(`${windows.length + others.length} people have voted${choose === choiceOf ? '' : ' again'}`)
  }
  return ballots
}

async function answer(page: Page, project: string): Promise<void> {
  const change = page.getByRole('button', { name: 'Change my vote' })
  const choice = page.getByLabel(project, { exact: true })
  await page.getByRole('button', { name: 'Start' }).or(change).click()
  // Somebody who has voted is told so first.
  await page.getByRole('heading', { name: 'You have already voted' }).or(choice).first().waitFor()
  if (await change.isVisible()) await change.click()
  await choice.check()
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByRole('button', { name: 'Cast my ballot' }).click()
  await atHeading(page, 'You have voted')
}

async function judge(
  { network, office, checks }: Scene,
  { uuid, exchange }: EnrollingElection,
  ballots: number,
  eligible: number,
): Promise<void> {
  const { record } = await network.client.election(uuid)
  const voters = office.voters.length
  const all = office.voters.map((_, voter) => lastChoiceOf(voter))
  const counts = PROJECTS.map((_, project) => all.filter((choice) => choice === project).length)
  checks.equal('the last ballot of each voter counts', record.result, [counts])
  checks.equal('the board has every ballot', record.ballots, ballots)
  checks.equal('everybody who enrolled is on the roll', record.roll?.voters, voters)
  const archives = await Promise.all(
    [uuid, exchange].map(async (one) => (await network.client.export(one)).archive),
  )
  // The tool stops this process, and with it the connections.
  checks.official('the election', archives[0]!, uuid)
  checks.official('the exchange', archives[1]!, exchange)
  checks.print(TITLE, [
    ['eligible', eligible],
    ['voters', voters],
    ['votes, with those that were replaced', ballots],
    ...PROJECTS.map((project, i) => [project, counts[i]!] as const),
  ])
}
