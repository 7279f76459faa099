/**
 * Voters: some with a telephone of their own in the pages, the others as many ballots at once. All of them
 * get a receipt.
 */
import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import type { Browser, Page } from 'playwright-core'
import { createReader } from '../../../client/connection/connect.ts'
import { PsephosError } from '../../../client/error.ts'
import { readBallot } from '../../../client/queries/certified-reads.ts'
import type { VotingReader } from '../../../client/voting/cast.ts'
import { createReceipt } from '../../../client/voting/receipt.ts'
import { isTaken, submit } from '../../../client/voting/submit.ts'
import { present } from '../../../core/base/present.ts'
import type { BallotReplacement } from '../../../core/election/ballots/replacement.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import type { AnyBallot } from '../../../core/election/question-types.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { aContext } from '../../support/browser/clock.ts'
import { atHeading } from '../../support/browser/screen.ts'
import type { TownOffices } from '../../support/processes/town.ts'

export const random = (length: number): Uint8Array => new Uint8Array(randomBytes(length))

/**
 * Does some work for each number below `count`, some of it at the same time. Returns the results in order.
 */
export async function together<T>(
  count: number,
  atOnce: number,
  work: (i: number) => Promise<T>,
): Promise<T[]> {
  const done: T[] = []
  let next = 0
  const worker = async (): Promise<void> => {
    while (next < count) {
      const i = next++
      done[i] = await work(i)
    }
  }
  await Promise.all(Array.from({ length: atOnce }, worker))
  return done
}

/** Opens an address in a window of a telephone's size. */
export async function aTelephone(browser: Browser, address: string): Promise<Page> {
  const context = await aContext(browser, { viewport: { width: 390, height: 844 }, locale: 'en-GB' })
  const page = await context.newPage()
  await page.goto(address)
  return page
}

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click()

/**
 * Votes as somebody who scans a letter, and presses one answer, or several in the order of a ranking. Returns
 * the page that says so.
 */
export async function voteByTelephone(
  browser: Browser,
  link: string,
  ...answers: readonly string[]
): Promise<Page> {
  const page = await aTelephone(browser, link)
  await press(page, 'Start')
  await press(page, 'Continue')
  for (const answer of answers) await page.getByLabel(answer, { exact: true }).check()
  await press(page, 'Continue')
  await press(page, 'Cast my ballot')
  await atHeading(page, 'You have voted')
  return page
}

/** Saves the receipt from the page that says that a ballot has arrived, and returns its text. */
export async function saveReceipt(page: Page): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the receipt')])
  return readFileSync(await file.path(), 'utf8')
}

/**
 * Checks receipts one after the other in the voters' page, and counts its answers, such as "Your ballot
 * counts".
 */
export async function checkReceipts(
  browser: Browser,
  address: string,
  receipts: readonly string[],
): Promise<Readonly<Record<string, number>>> {
  const answers: Record<string, number> = {}
  const page = await aTelephone(browser, address)
  await press(page, 'Check my ballot')
  for (const receipt of receipts) {
    const buffer = Buffer.from(receipt)
    const file = { name: 'receipt.txt', mimeType: 'text/plain', buffer }
    await page.getByLabel('The file that you saved when you voted').setInputFiles(file)
    await page.getByRole('button', { name: 'Check', exact: true }).first().click()
    const again = page.getByRole('button', { name: 'Check another ballot' })
    await again.waitFor()
    const answer = await page.getByRole('heading', { level: 1 }).innerText()
    answers[answer] = (answers[answer] ?? 0) + 1
    await again.click()
  }
  await page.context().close()
  return answers
}

/** Ballots that one request can bring, and receipts that are asked for at the same time. */
const AT_ONCE = { ballots: 200, receipts: 4 }
const PAUSE_MS = 200

/**
 * Casts ballots through all nodes, and returns the receipt of each one. Fails with the code of a refusal,
 * such as `not-open`.
 */
export async function castAll(
  { trust, addresses, transport }: Pick<TownOffices, 'trust' | 'addresses' | 'transport'>,
  ballots: readonly AnyBallot[],
  replacements: ReadonlyMap<AnyBallot, BallotReplacement> = new Map(),
): Promise<readonly string[]> {
  const reader = createReader({ trust, peers: addresses }, { transport, random, now: Date.now })
  const until = Date.now() + MAX_WAIT_MS
  for (let waiting = ballots; waiting.length > 0;) {
    const batch = waiting.slice(0, AT_ONCE.ballots)
    const submissions = await submit(
      reader,
      batch.map((ballot) => ({
        kind: 'ballot',
        ballot,
        ...present({ replacement: replacements.get(ballot) }),
      })),
    )
    const left = batch.filter((_, i) => {
      const outcomes = submissions.map(({ outcomes }) => outcomes[i]!)
      const refused = outcomes.find((outcome) => !isTaken(outcome) && outcome.code !== 'busy')
      assert.equal(refused, undefined, `a ballot is refused: ${refused?.code}`)
      return !outcomes.some(isTaken)
    })
    if (left.length > 0) await wait(PAUSE_MS)
    assert.ok(Date.now() < until, 'the nodes take no more ballots')
    waiting = [...left, ...waiting.slice(AT_ONCE.ballots)]
  }
  return together(ballots.length, AT_ONCE.receipts, (i) => receiptOf(reader, ballots[i]!, until))
}

/** Waits until the ballot is on the certified board. Like any device, it asks again if the nodes are busy. */
async function receiptOf(reader: VotingReader, ballot: AnyBallot, until: number): Promise<string> {
  const { uuid, credential } = ballot
  for (;;) {
    const proved = await readBallot(reader, { uuid, credential, ballotId: ballotId(ballot) }).catch(
      (error: unknown) => {
        if (!(error instanceof PsephosError && error.code === 'no-peer')) throw error
      },
    )
    const receipt =
      proved && createReceipt(uuid, proved, reader.light.storedHeaderProof(proved.head), reader.trust)
    if (receipt !== undefined) return receipt
    assert.ok(Date.now() < until, 'a ballot has not become final')
    await wait(PAUSE_MS)
  }
}
