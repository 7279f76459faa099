/**
 * An exchange hides who votes: the keys that voters have made on the page, after a log-in or for a letter,
 * are shuffled by the trustee of a real node before the vote.
 */
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import type { Page } from 'playwright-core'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { requireChromium } from '../../support/browser/chromium.ts'
import type { SkipPagesTo } from '../../support/browser/clock.ts'
import { assertScreen, assertTree, assertVotersScreen, atHeading } from '../../support/browser/screen.ts'
import { skipToOpening, skipToResult } from '../../support/processes/town.ts'
import { LOCKDOWN, takeAway } from '../lockdown.ts'
import { aBrowser } from '../vote/stage.ts'
import { chooseFile, clearStorage, finishEnrolling, finishOnPaper, LAST_STEP } from './copies.ts'
import { type Enrolling, type EnrolmentStage, logIn, withEnrolmentStage } from './stage.ts'

/** They log in. Others have letters. */
const VOTERS = ['ada', 'bo'] as const
const LETTERS = 3

describe("the voters' page for an election with an exchange", () => {
  before(function () {
    requireChromium(this)
  })

  it('gives voters who log in and voters with letters keys that no registrar knows, and lets them vote by their copies', async () => {
    await withEnrolmentStage(holdElection)
  })
})

async function holdElection(stage: EnrolmentStage, skipTo: SkipPagesTo): Promise<void> {
  const { town } = stage
  const exchange = { opensAt: '+1h', closesAt: '+2h', voters: VOTERS.length + LETTERS, reserve: false }
  const election = await stage.anElection('The ferry', '+3h', Date.now() + 3_600_000, exchange)
  const pages = await Promise.all(VOTERS.map((voter) => enrolled(stage, election, voter)))
  const uuid = exchangeUuid(election.uuid, 0)
  const [scanned = '', typed = '', late = ''] = Array.from({ length: LETTERS }, aCode)
  // The skip to the closing is a standstill, which an exchange survives only if all its tickets are used.
  const tickets = [scanned, typed].map((code) => publicCredential(credentialSecret(uuid, code)))
  await election.publishRoll(tickets.map(toHex))
  const linkOf = (code: string): string => letterLink(stage.town.pages[0]!, uuid, code)
  const { page: telephone } = await aBrowser(stage)
  await telephone.goto(linkOf(scanned))
  await telephone.getByText('You can exchange your letter from').waitFor()
  await assertScreen(telephone, 'The ferry', 'letter-early')
  await skipToOpening(town, uuid, skipTo)
  const [letterFile, computer] = await Promise.all([
    exchangedTwice(telephone, linkOf(scanned)),
    exchangedByHand(stage, typed),
  ])
  pages.push(telephone, computer)
  await town.client.waitFor(uuid, ({ voted }) => voted === pages.length, MAX_WAIT_MS)
  await skipToResult(town, uuid, skipTo)
  await election.publishExchanged()
  await assertHidden(stage, election, pages)
  const { page: tooLate } = await aBrowser(stage)
  await tooLate.goto(linkOf(late))
  await tooLate.getByText('Letters can no longer be exchanged.').waitFor()
  await assertScreen(tooLate, 'The ferry', 'letter-over')
  await again(telephone, election)
  await telephone.getByText('You are on the list of voters.').waitFor()
  const [ada, bo] = pages as [Page, Page]
  const [file, paper, letterPaper] = await Promise.all([
    finishEnrolling(ada),
    finishOnPaper(bo),
    finishOnPaper(computer),
  ])
  await ada.getByText('The registrars cannot see whether you vote').first().waitFor({ state: 'attached' })
  await skipToOpening(town, election.uuid, skipTo)
  await Promise.all([
    votes(ada, { address: election.address, file }),
    votes(bo, { address: paper.link }),
    votes(telephone, { address: linkOf(scanned), file: letterFile }),
    votes(computer, { address: `${letterPaper.address}#${election.uuid}`, code: letterPaper.code }),
  ])
  assert.equal((await town.client.turnout(election.uuid)).ballots, pages.length)
  await ada.getByText('If your key file is on this device').waitFor({ state: 'attached' })
  await again(tooLate, { address: linkOf(late) })
  await tooLate.getByText('If you have exchanged your letter, vote with the key').waitFor()
  await assertFileOffered(tooLate, election.address, scanned, letterFile)
}

const aCode = (): string => createCredential((length) => new Uint8Array(randomBytes(length)))

/**
 * Opens an address as in a new tab: the browser would not load the page again if only what follows `#`
 * differs.
 */
async function again(page: Page, { address }: Pick<Enrolling, 'address'>): Promise<void> {
  await page.goto('about:blank')
  await page.goto(address)
}

/** Logs in as a voter, and stays at the last step. Ada's browser is as in Lockdown Mode. */
async function enrolled(stage: EnrolmentStage, { address }: Enrolling, voter: string): Promise<Page> {
  const { page } = await aBrowser(stage)
  if (voter === 'ada') await takeAway(page, LOCKDOWN)
  await page.goto(address)
  await page.getByText('The registrars cannot see whether you vote').first().waitFor({ state: 'attached' })
  await logIn(page, voter)
  await atHeading(page, LAST_STEP)
  return page
}

/** Scans a letter, and exchanges it. */
async function exchanged(page: Page, letter: string): Promise<void> {
  await again(page, { address: letter })
  await page.getByText('Exchange your letter by').waitFor()
  await assertTree(page, 'letter-open')
  await assertVotersScreen(page, 'letter-open')
  await page.getByRole('button', { name: 'Exchange my letter' }).click()
  await page.getByText('The link has filled in this code.').waitFor()
  await page.getByRole('button', { name: 'Exchange my letter' }).click()
  await atHeading(page, LAST_STEP)
}

/** Loses the first key before it is saved, and scans the letter again. Returns the second key's file. */
async function exchangedTwice(page: Page, letter: string): Promise<string> {
  await exchanged(page, letter)
  await clearStorage(page)
  await exchanged(page, letter)
  const file = await finishEnrolling(page)
  await assertTree(page, 'letter-exchanged')
  await assertVotersScreen(page, 'letter-exchanged')
  return file
}

/** Opens the page without a link, and types the code of the letter, at first with a mistake. */
async function exchangedByHand(stage: EnrolmentStage, code: string): Promise<Page> {
  const { page } = await aBrowser(stage, { viewport: { width: 1280, height: 800 } })
  await takeAway(page, LOCKDOWN)
  await page.goto(stage.town.pages[0]!)
  await page.getByText('Do you have a letter?').click()
  await page.getByRole('button', { name: 'Exchange my letter' }).click()
  const field = page.getByLabel('Your voting code')
  await field.fill(aCode())
  await page.keyboard.press('Enter')
  await page.getByRole('link', { name: 'This voting code is not on the list of voters.' }).waitFor()
  await field.fill(code)
  await page.keyboard.press('Enter')
  await atHeading(page, LAST_STEP)
  return page
}

/** Each browser's key is on the roll, and none is among the tickets that servers have with the names. */
async function assertHidden(
  { town }: EnrolmentStage,
  election: Enrolling,
  pages: readonly Page[],
): Promise<void> {
  const tickets: string[] = []
  for await (const [, { entry }] of election.desks[0]!.book.entries())
    tickets.push(...entry.tickets.map(({ credential }) => credential))
  assert.equal(tickets.length, VOTERS.length)
  for (const page of pages) {
    const code = await page.evaluate(() => JSON.parse(localStorage.getItem('psephos-keys') ?? '[]')[0].code)
    const credential = publicCredential(credentialSecret(election.uuid, code))
    assert.equal((await town.client.voter(election.uuid, credential)).isOnRoll, true)
    assert.ok(!tickets.includes(toHex(credential)))
  }
}

/** Clears the browser's storage, and votes with a file, a typed code, or the code in the address. */
async function votes(
  page: Page,
  { address, file, code }: { readonly address: string; readonly file?: string; readonly code?: string },
): Promise<void> {
  await clearStorage(page)
  await page.goto(address)
  if (file === undefined) await page.getByRole('button', { name: 'Start' }).click()
  else await chooseFile(page, file)
  if (code !== undefined) await page.getByLabel('Your voting code').fill(code)
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByLabel('Yes').check()
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByRole('button', { name: 'Cast my ballot' }).click()
  await atHeading(page, 'You have voted')
}

/** A site without enrolment servers offers the key file at its plain address, and after a refused letter. */
async function assertFileOffered(page: Page, address: string, letter: string, file: string): Promise<void> {
  await page.route('**/site.json', async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, json: { ...(await response.json()), enrolment: undefined } })
  })
  await again(page, { address: new URL('.', address).href })
  const offer = page.getByText('Use the code from your key file')
  await offer.waitFor()
  await page.reload()
  await offer.waitFor()
  // At the election's own address, the page does not read the list of elections, which shows the exchange.
  await again(page, { address })
  await page.getByRole('button', { name: 'Start' }).click()
  await page.getByLabel('Your voting code').fill(letter)
  await page.keyboard.press('Enter')
  await offer.click()
  await chooseFile(page, file)
  await offer.waitFor({ state: 'detached' })
  assert.ok(file.includes(`Voting code: ${await page.getByLabel('Your voting code').inputValue()}\n`))
}
