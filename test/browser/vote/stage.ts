/**
 * A town whose node serves the voters' page, with an open election, and a browser. All tests of a file share
 * it, because it takes long to start. One node is enough to test the page; `test/e2e` has networks of
 * several.
 */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { Voter } from '../../../client/programs.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import type { SkipTo } from '../../support/basics/shifted-clock.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { aContext } from '../../support/browser/clock.ts'
import { anHourAgo, openAtPresent } from '../../support/browser/past.ts'
import { assertScreen, atHeading } from '../../support/browser/screen.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import {
  anAbandonedElection,
  aRoll,
  DRAFT,
  draft,
  type PreparedTownElection,
  untilFrozen,
} from '../../support/processes/town.ts'
import { aroundTests } from '../suite.ts'

/** What the tests vote in, and with. */
export interface VoteStage {
  readonly town: PagesTown
  readonly browser: Browser
  /** Open during all tests. */
  readonly open: PreparedTownElection
  /** Takes a voting code that no test has used. */
  code(): string
}

/** Elections in other phases. */
export interface OtherVotes {
  /** Closes before the town's vote. */
  readonly short: PreparedTownElection
  /** Nobody completes it, so it is abandoned at its opening. */
  readonly abandoned: string
  /** Opens after all tests. */
  readonly later: string
  readonly skipTo: SkipTo
}

/** One answer or a blank vote; up to three answers or none; one answer. */
const TOWN_VOTE = {
  ...DRAFT,
  name: 'Town vote 2027',
  description: 'Three questions to all voters of the town.',
  translations: {
    de: { 'Shall the bridge be built?': 'Soll die Brücke gebaut werden?', Yes: 'Ja', No: 'Nein' },
  },
  questions: [
    { question: 'Shall the bridge be built?', answers: ['Yes', 'No'], blank: true, min: 1, max: 1 },
    {
      question: 'Which projects come next?',
      answers: ['A school', 'A park', 'A library', 'Bicycle lanes'],
      blank: false,
      min: 0,
      max: 3,
    },
    {
      question: 'Who shall lead the council?',
      answers: ['Ada Müller', 'Grace <b>Hopper</b>', 'Mary Ångström'],
      blank: false,
      min: 1,
      max: 1,
    },
  ],
}

/**
 * For a `describe`: starts a town before its tests, and ends it afterwards. The stage has its values only
 * while the tests run. `prepare` runs an hour before the town's vote opens.
 */
export function onStage(prepare?: (town: PagesTown, skipTo: SkipTo) => Promise<void>): VoteStage {
  const stage = {} as VoteStage
  aroundTests((runTests) =>
    anHourAgo(async (directory, skipTo) => {
      const [browser, town] = await Promise.all([startChromium(), aTownWithPages(join(directory, 'town'), 1)])
      try {
        await prepare?.(town, skipTo)
        const open = await openAtPresent(town, skipTo, 20, TOWN_VOTE)
        const codes = [...open.credentials]
        const code = (): string => codes.pop() ?? assert.fail('all voting codes are used')
        Object.assign(stage, { town, browser, open, code })
        await runTests()
      } finally {
        await browser.close()
        await town.close()
      }
    }),
  )
  return stage
}

/** Makes the other elections, an hour ago. */
export async function makeOtherVotes(town: PagesTown, skipTo: SkipTo): Promise<OtherVotes> {
  const abandoned = await anAbandonedElection(town, skipTo)
  const later = await draft(town, { ...DRAFT, name: 'Later vote', opensAt: '+3h', closesAt: '+4h' })
  const uuid = await draft(town, { ...DRAFT, name: 'Short vote', opensAt: '+40m', closesAt: '+100m' })
  const short = await aRoll(town, uuid, 2)
  await untilFrozen(town, uuid)
  return { short, abandoned, later, skipTo }
}

/** Chooses the short vote from the list while it is open, and goes on to the check screen. */
export async function aLateVoter(browser: Browser, address: string, code: string): Promise<Page> {
  const { page } = await aBrowser({ browser })
  const next = page.getByRole('button', { name: 'Continue' })
  await page.goto(address)
  await assertScreen(page, 'Which vote do you want to take part in?', 'several-votes')
  await page.getByRole('button', { name: 'Short vote' }).click()
  await page.getByRole('button', { name: 'Start' }).click()
  await page.getByLabel('Your voting code').fill(code)
  await next.click()
  await page.getByLabel('No').check()
  await next.click()
  await atHeading(page, 'Check your choices')
  return page
}

/** A voter's browser, with nothing stored. */
export async function aBrowser(
  { browser }: Pick<VoteStage, 'browser'>,
  options: BrowserContextOptions = {},
): Promise<{ readonly page: Page; readonly complaints: readonly string[] }> {
  const context = await aContext(browser, {
    viewport: { width: 390, height: 844 },
    locale: 'en-GB',
    timezoneId: 'Europe/Athens',
    ...options,
  })
  const page = await context.newPage()
  const complaints: string[] = []
  page.on('console', (message) => complaints.push(message.text()))
  page.on('pageerror', (error) => complaints.push(error.message))
  return { page, complaints }
}

/**
 * Follows the link of a letter, answers the first and the last question, and skips the one between them, up
 * to the check screen.
 */
export async function toCheck(page: Page, { town, open }: VoteStage, code: string): Promise<void> {
  const next = page.getByRole('button', { name: 'Continue' })
  await page.goto(letterLink(town.pages[0]!, open.uuid, code))
  await page.getByRole('button', { name: 'Start' }).click()
  assert.equal(await page.getByLabel('Your voting code').inputValue(), code)
  await next.click()
  await page.getByLabel('Yes').check()
  await next.click()
  await atHeading(page, 'Which projects come next?')
  await next.click()
  await page.getByLabel('Ada Müller').check()
  await next.click()
  await atHeading(page, 'Check your choices')
  // The ballot is encrypted as soon as the number for a test of the device is there.
  await page
    .locator('details .exact')
    .filter({ hasText: /^[A-Za-z0-9+/]{43}/ })
    .first()
    .waitFor({ state: 'attached' })
}

/** Presses a button that saves a file. Returns the text of the file. */
export async function savedWith(page: Page, button: string): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: button }).click(),
  ])
  return readFileSync(await file.path(), 'utf8')
}

/** Casts a ballot in the town's vote on another device. */
export async function voteElsewhere({ town, open }: VoteStage, credential: string): Promise<void> {
  const genesis = new Uint8Array(readFileSync(town.genesis))
  const voter = await Voter.open({ genesis, peers: town.pages })
  const answers = [
    [1, 0, 0],
    [0, 0, 0, 0],
    [0, 0, 1],
  ]
  await voter.cast({ election: open.uuid, credential, answers })
  await voter.close()
}
