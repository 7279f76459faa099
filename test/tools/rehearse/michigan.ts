/**
 * A party convention in Michigan: 2,092 delegates rank the candidates, nine in ten of them by telephone.
 * Afterwards three records are compared in public, which come about in different ways: the receipts of the
 * delegates, the board of the network, and the mixed ballots, printed one a page and counted by hand.
 */
import { strict as assert } from 'node:assert'
import { copyFileSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Browser } from 'playwright-core'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { createAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { type SkipPagesTo, skippingPages } from '../../support/browser/clock.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import { unpack } from '../../support/election/archive-files.ts'
import { psephosJson } from '../../support/processes/processes.ts'
import {
  anElectionOpenAtOnce,
  type PreparedTownElection,
  skipToResult,
} from '../../support/processes/town.ts'
import { NewspaperChecks } from './newspaper.ts'
import { say } from './steps.ts'
import type { VerneuilSize } from './verneuil.ts'
import { castAll, checkReceipts, random, saveReceipt, together, voteByTelephone } from './voters.ts'

const TITLE = 'The candidate of the party'
const QUESTION = 'Who shall be our candidate?'
const CANDIDATES = ['Adams', 'Baker', 'Carter', 'Dixon'] as const
const DELEGATES = 2092
/** Delegates who vote in a window of a telephone's size. All others cast their ballots with the client. */
const TELEPHONES = 20
const CHECKED = 50
/** Telephones in use at the same time. */
const AT_ONCE = 3

/** The rankings of 20 delegates, most liked first. Nobody has a majority of the first places. */
const OPINIONS: readonly (readonly [delegates: number, order: readonly number[]])[] = [
  [5, [0, 1, 2, 3]],
  [3, [0, 2]],
  [4, [1, 3, 0]],
  [2, [1]],
  [3, [2, 1, 3, 0]],
  [2, [3, 1]],
  [1, [3, 2, 1, 0]],
]
const ORDERS = OPINIONS.flatMap(([delegates, order]) => Array.from({ length: delegates }, () => order))
const orderOf = (delegate: number): readonly number[] => ORDERS[(7 * delegate) % ORDERS.length]!

interface Scene {
  readonly size: VerneuilSize
  readonly directory: string
  readonly network: PagesTown
  readonly browser: Browser
  readonly checks: NewspaperChecks
  readonly skipTo: SkipPagesTo
}

export function michigan(size: VerneuilSize): Promise<void> {
  return withDirectoryAndClock(async (directory, skipTo) => {
    const network = await aTownWithPages(join(directory, 'town'), size.validators)
    const browser = await startChromium()
    try {
      await hold({
        size,
        directory,
        network,
        browser,
        checks: new NewspaperChecks(),
        skipTo: skippingPages(browser, skipTo),
      })
    } finally {
      await browser.close()
      await network.close()
    }
  })
}

async function hold(scene: Scene): Promise<void> {
  const { size, network, checks } = scene
  const delegates = Math.max(CANDIDATES.length, Math.round(DELEGATES * size.scale))
  const question = { question: QUESTION, answers: CANDIDATES, method: 'instant-runoff' }
  const draft = { name: TITLE, questions: [question], opensAt: '+1h', closesAt: '+3h' }
  const election = await anElectionOpenAtOnce(network, delegates, scene.skipTo, draft)
  say(`${delegates} delegates can vote`)
  const receipts = await vote(scene, election)
  await skipToResult(network, election.uuid, scene.skipTo)
  say('the trustees have shuffled and opened the ballots')
  await check(scene, election.uuid, receipts)
  const record = await exported(scene, election.uuid)
  const papers = await printed(scene, record)
  say(`${papers.length} ballots are printed`)
  compare(scene, { election, receipts, record, papers })
  const rounds = countByHand(papers)
  const { counts } = await psephosJson<{
    counts: readonly { readonly winners: readonly string[] }[]
  }>(['election', 'result', election.uuid, '--home', network.homes[0]!])
  const winner = rounds.at(-1)![0]![0]
  checks.equal('the network names the winner of the count by hand', counts[0]?.winners, [winner])
  checks.official('the shuffled ballots', readFileSync(record), election.uuid)
  checks.print(TITLE, [
    ['delegates', delegates],
    ['ballots', papers.length],
    ...rounds.map((piles, i): [string, string] => [
      `round ${i + 1}`,
      piles.map(([name, votes]) => `${name} ${votes}`).join(', '),
    ]),
    ['winner', winner],
  ])
}

/** Everybody votes and gets a receipt. */
async function vote(
  { size, network, browser }: Scene,
  { uuid, credentials }: PreparedTownElection,
): Promise<readonly string[]> {
  const { record } = await network.client.election(uuid)
  const election = electionOf(record)
  assert.ok(election !== undefined, 'an open election has a key')
  const telephones = Math.ceil(TELEPHONES * size.scale)
  const inBrowsers = together(telephones, AT_ONCE, async (i) => {
    const link = letterLink(network.pages[i % network.pages.length]!, uuid, credentials[i]!)
    const page = await voteByTelephone(browser, link, ...orderOf(i).map((place) => CANDIDATES[place]!))
    const receipt = await saveReceipt(page)
    await page.context().close()
    return receipt
  })
  const ballots = credentials.slice(telephones).map((credential, i) => {
    const order = orderOf(telephones + i)
    const places = CANDIDATES.map((_, candidate) => order.indexOf(candidate) + 1)
    return createAnyBallot(election, credentialSecret(uuid, credential), [places], random)
  })
  const receipts = (await Promise.all([inBrowsers, castAll(network, ballots)])).flat()
  say(`${receipts.length} delegates have voted, ${telephones} of them in browsers`)
  return receipts
}

/** Some delegates check their receipts in the voters' page after the vote. */
async function check(
  { network, browser, checks }: Scene,
  uuid: string,
  receipts: readonly string[],
): Promise<void> {
  const some = receipts.slice(0, CHECKED)
  const answers = await checkReceipts(browser, `${network.pages[0]}#${uuid}`, some)
  const counting = { 'Your ballot counts': some.length }
  checks.equal(`the voters' page says so of ${some.length} receipts`, answers, counting)
}

async function exported({ directory, network }: Scene, uuid: string): Promise<string> {
  const record = join(directory, 'election.bel')
  await psephosJson(['export', uuid, '--out', record, '--home', network.homes.at(-1)!])
  return record
}

/** Prints the ballots, and reads from each page who is on it, best first. */
async function printed(
  { directory, browser, size }: Scene,
  record: string,
): Promise<readonly (readonly string[])[]> {
  const out = join(directory, 'ballots.html')
  const { files } = await psephosJson<{ files: readonly string[] }>(['print', record, '--out', out])
  const page = await browser.newPage()
  const papers: (readonly string[])[] = []
  for (const file of files) {
    if (size.out !== undefined) copyFileSync(file, join(size.out, `michigan-${basename(file)}`))
    await page.goto(pathToFileURL(file).href)
    papers.push(
      ...(await page.evaluate(() =>
        [...document.querySelectorAll('section')].map((ballot) =>
          [...ballot.querySelectorAll('li span bdi')].map((name) => name.textContent ?? ''),
        ),
      )),
    )
  }
  await page.close()
  return papers
}

/** People compare the three records. */
function compare(
  { network, checks }: Scene,
  {
    election: { uuid, credentials },
    receipts,
    record,
    papers,
  }: {
    readonly election: PreparedTownElection
    readonly receipts: readonly string[]
    readonly record: string
    readonly papers: readonly (readonly string[])[]
  },
): void {
  const proved = receipts.flatMap((receipt) => {
    const verified = verifyReceipt(receipt, network.trust)
    return verified.ok && verified.value.election === uuid ? [verified.value.tracker] : []
  })
  const board = unpack(readFileSync(record)).flatMap(({ kind, text }) => {
    const event = kind === 'event' ? (JSON.parse(text) as { type: string; payload: string }) : undefined
    return event?.type === 'Ballot' ? [event.payload] : []
  })
  const trackers = proved.map((tracker) => toHex(new Uint8Array(Buffer.from(tracker, 'base64'))))
  checks.equal('every delegate has a receipt', new Set(trackers).size, credentials.length)
  checks.equal('the board has the ballots of the receipts, and no others', trackers.sort(), board.sort())
  checks.equal('there are as many printed ballots as receipts', papers.length, trackers.length)
  const cast = credentials.map((_, i) => orderOf(i).map((place) => CANDIDATES[place]!))
  const sorted = (orders: readonly (readonly string[])[]): readonly string[] =>
    orders.map((order) => order.join(' > ')).sort()
  checks.equal('the printed ballots are those that the delegates cast', sorted(papers), sorted(cast))
}

/**
 * Counts as the first page says: piles by the first name, of which the smallest moves on, until one has more
 * than half. Returns the piles of each round, largest first.
 */
function countByHand(
  papers: readonly (readonly string[])[],
): readonly (readonly (readonly [name: string, votes: number])[])[] {
  const left = new Set<string>(CANDIDATES)
  for (const rounds: (readonly (readonly [string, number])[])[] = []; ;) {
    const tops = papers.map((paper) => paper.find((name) => left.has(name)))
    const piles = [...left].map((name) => [name, tops.filter((top) => top === name).length] as const)
    piles.sort(([, one], [, other]) => other - one)
    rounds.push(piles)
    const all = piles.reduce((sum, [, votes]) => sum + votes, 0)
    if (piles.length === 1 || 2 * piles[0]![1] > all) return rounds
    left.delete(piles.at(-1)![0])
  }
}
