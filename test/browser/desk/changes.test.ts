/**
 * An election whose plans change four times, by clicks at two registrars' desks and on telephones, with a
 * real node. The election lasts for days on a clock that the test sets forward, so no step can be late.
 */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { letterLink } from '../../../client/index.ts'
import { closingOf, type ElectionRecord, madeChanges } from '../../../core/ledger/index.ts'
import { officialRefusals } from '../../e2e/official-tool.ts'
import { psephosJson, requireBuild, until } from '../../e2e/processes.ts'
import { bringList, codesIn, PAGE_MS, printLetters, saved } from '../../rehearsals/steps.ts'
import { aTelephone } from '../../rehearsals/voters.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { requireBeleniosTool } from '../../support/programs/belenios-tool.ts'
import { requireChromium, startChromium } from '../chromium.ts'
import { aTownWithPages, type PagesTown } from '../town.ts'
import { aClerk, type Clerk, dayIn, PASSPHRASE } from './clerk.ts'
import { twoDesks } from './settled.ts'

const MISTYPED = 'The old brigde'
const NAME = 'The old bridge'
const VOTERS = ['Ada', 'Ben', 'Cy']
const HOUR_MS = 3_600_000

interface Scene {
  readonly town: PagesTown
  readonly browser: Browser
  /** The administrator, who is also the first registrar. */
  readonly clerk: Clerk
  readonly second: Clerk
  readonly skipTo: SkipTo
}

/** The links in the only letters that are ever printed. They name the mistyped election. */
interface Letters {
  readonly voters: readonly string[]
  readonly spares: readonly string[]
}

describe('changes of plans by clicks', () => {
  before(function () {
    requireChromium(this)
    requireBeleniosTool(this)
    requireBuild()
  })

  it('counts the right ballots after a typo, a stolen code, a missing voter and a standstill', () =>
    withScene(async (scene) => {
      const letters = await publishWithTypo(scene)
      const uuid = await correctTypo(scene)
      scene.skipTo((await recordOnce(scene, uuid, ({ phase }) => phase === 'frozen')).draft.opensAt)
      await recordOnce(scene, uuid, ({ phase }) => phase === 'open')
      await replaceStolenCode(scene, letters)
      await addVoter(scene, letters)
      await reopenAfterStandstill(scene, uuid, letters)
      await count(scene, uuid)
    }))
})

function withScene(use: (scene: Scene) => Promise<void>): Promise<void> {
  return withDirectoryAndClock(async (directory, skipTo) => {
    const town = await aTownWithPages(join(directory, 'town'), 1)
    const browser = await startChromium()
    const desks = await twoDesks(town)
    try {
      const [clerk, second] = [await aClerk(browser, desks[0].url), await aClerk(browser, desks[1].url)]
      for (const { page } of [clerk, second]) page.setDefaultTimeout(PAGE_MS)
      await use({ town, browser, clerk, second, skipTo })
      assert.deepEqual([...clerk.complaints, ...second.complaints], [])
    } catch (cause) {
      const pages = browser.contexts().flatMap((context) => context.pages())
      const texts = await Promise.all(pages.map((page) => page.locator('body').innerText()))
      throw new Error(`a step failed while the windows showed:\n${texts.join('\n-----\n')}`, { cause })
    } finally {
      await browser.close()
      for (const desk of desks) await desk.stop()
      await town.close()
    }
  })
}

async function publishWithTypo(scene: Scene): Promise<Letters> {
  const { town, clerk, second } = scene
  for (const name of ['Elections', 'New election', 'Begin']) await clerk.click(name)
  await clerk.type(/^Question$/, 'Shall it be rebuilt?')
  for (const [name, days] of Object.entries({ 'Voting begins': 2, 'Voting ends': 3 })) {
    await clerk.page.getByRole('group', { name }).getByLabel('Date').fill(dayIn(days))
    await clerk.page.getByRole('group', { name }).getByLabel('Time').fill('09:00')
  }
  await clerk.page.getByLabel('Registrars may extend the voting').check()
  await clerk.page.getByLabel('Registrars may replace a lost code').check()
  await clerk.type('Number of spare codes', '3')
  const uuid = await publishAs(clerk, MISTYPED)
  const list = join(town.directory, 'voters.csv')
  writeFileSync(list, ['Name', ...VOTERS].join('\n'))
  await bringList(clerk, list, VOTERS.length)
  await openTasks(second, MISTYPED)
  await bringList(second, list, VOTERS.length)
  await signRoll(scene, MISTYPED)
  await openTasks(clerk, MISTYPED, 'Next: Print the letters')
  const codes = await printLetters(clerk)
  const [spares] = await Promise.all([
    clerk.page.waitForEvent('popup'),
    clerk.click('Open the spare letters'),
  ])
  await spares.waitForLoadState()
  const linkOf = (code: string): string => letterLink(town.pages[0]!, uuid, code)
  const letters = { voters: codes.map(linkOf), spares: (await codesIn(spares)).map(linkOf) }
  await spares.close()
  return letters
}

/** Cancels the election and returns the uuid of its copy. Neither desk imports the list again. */
async function correctTypo(scene: Scene): Promise<string> {
  const { clerk } = scene
  await clerk.click('Elections')
  for (const name of [MISTYPED, 'Change plans', 'Cancel the election']) await clerk.click(name)
  await agreeOn(scene, 'The name has a typo')
  await reloadUntil(clerk, 'The registrars cancelled this election')
  await clerk.click('Correct as a copy')
  const uuid = await publishAs(clerk, NAME)
  await signRoll(scene, NAME)
  await clerk.sees('The old letters stay valid. You need not send new ones.')
  return uuid
}

async function replaceStolenCode(scene: Scene, letters: Letters): Promise<void> {
  const { clerk, second } = scene
  const stolen = letters.voters[VOTERS.indexOf('Ada')]!
  await vote(scene, stolen, 'No')
  await openTasks(clerk, NAME)
  for (const name of ['Change plans', 'Replace a code']) await clerk.click(name)
  await clerk.page.getByRole('searchbox').fill('Ada')
  await clerk.click('Find')
  await clerk.page.getByLabel('The code was stolen').check()
  await clerk.click('Continue')
  await sign(clerk, 'Sign the change')
  await clerk.sees('Hand out no letter yet')
  await openRequest(second)
  await second.click('Check the change')
  await second.sees('A ballot was cast with the old code')
  await second.sees(/Replace the code of \W?Ada/)
  await sign(second, 'Sign the change')
  await vote(scene, await handOut(second, 'Ada', letters), 'Yes')
  const thief = await scan(scene, stolen)
  await press(thief, 'Start', 'Continue')
  await leaveAt(thief, 'The office has replaced this voting code')
}

/** Adds Dora, who then votes. The clerk is still on the page for spare codes. */
async function addVoter(scene: Scene, letters: Letters): Promise<void> {
  for (const desk of [scene.clerk, scene.second]) {
    if (desk === scene.second) await openRequest(desk)
    await desk.type('Name of the new voter', 'Dora')
    await desk.click('Continue')
    await sign(desk, 'Sign the change')
    await desk.sees('Unused spare codes')
  }
  await vote(scene, await handOut(scene.second, 'Dora', letters), 'Yes')
}

async function reopenAfterStandstill(scene: Scene, uuid: string, letters: Letters): Promise<void> {
  const { town, clerk, skipTo } = scene
  const late = letters.voters[VOTERS.indexOf('Ben')]!
  const { closesAt } = (await town.client.election(uuid)).record.draft
  await town.kill(0)
  skipTo(closesAt + HOUR_MS)
  await town.start(0)
  await recordOnce(scene, uuid, ({ course }) => course?.heldUntil !== undefined)
  await leaveAt(await scan(scene, late), 'The count waits until')
  await decideOnHold(clerk, 'Reopen the voting')
  await clerk.page.getByRole('group', { name: 'New end of voting' }).getByLabel('Time').fill('15:00')
  await agreeOn(scene, 'The power failed')
  await recordOnce(scene, uuid, (record) => closingOf(record) === closesAt + 6 * HOUR_MS)
  await vote(scene, late, 'Yes')
}

async function count(scene: Scene, uuid: string): Promise<void> {
  const { town, clerk, skipTo } = scene
  // The node takes this skip for another standstill.
  skipTo(closingOf((await town.client.election(uuid)).record))
  await recordOnce(scene, uuid, ({ course }) => course?.heldUntil !== undefined)
  await decideOnHold(clerk, 'Count without reopening')
  await agreeOn(scene, 'There was enough time')
  const record = await recordOnce(scene, uuid, ({ phase }) => phase === 'tallied')
  assert.deepEqual(
    madeChanges(record).map(({ request, signers }) => `${request.change.kind} by ${signers.length}`),
    ['replace by 2', 'add by 2', 'move by 2', 'close by 2'],
  )
  await openTasks(clerk, NAME)
  await clerk.click(/^See and announce the result/)
  await reloadUntil(clerk, /^Recount all/)
  await clerk.click(/^Recount all/)
  await clerk.sees(/result of these ballots is right/)
  const notice = await clerk.page.getByLabel('Text for the notice board and newspapers').inputValue()
  assert.match(notice, /3 of 4/, 'the added voter is eligible, and the unused spare is not')
  assert.deepEqual(record.result, [[0n, 3n, 0n]], "blank, yes and no, without the thief's no")
  const file = join(town.directory, `${uuid}.bel`)
  await psephosJson(['export', uuid, '--out', file, '--home', town.homes[0]!])
  assert.deepEqual(officialRefusals(readFileSync(file), uuid), [])
}

/** Names and publishes the open draft, and returns its uuid. */
async function publishAs(clerk: Clerk, name: string): Promise<string> {
  await clerk.type('Name of the election', name)
  await clerk.click('Continue')
  await clerk.type('Type the name of the election', name)
  await sign(clerk, 'Publish this election')
  await clerk.sees('Before the vote')
  return new URL(clerk.page.url()).searchParams.get('election')!
}

async function signRoll({ clerk, second }: Scene, name: string): Promise<void> {
  await clerk.click('Next: Give each voter a voting code')
  await sign(clerk, /publish the list/)
  const roll = await saved(clerk, 'Save the file for the other registrars')
  const register = await saved(clerk, 'Save the register')
  await openTasks(second, name, 'Next: Compare the list of voters')
  await second.click('Next: Compare the list of voters')
  await second.page.getByLabel('The file from the other registrar').setInputFiles(roll)
  await second.page.getByLabel('The register', { exact: true }).setInputFiles(register)
  await sign(second, 'Compare and sign')
  await second.sees('You have signed the list')
}

async function decideOnHold(clerk: Clerk, decision: string): Promise<void> {
  await openTasks(clerk, NAME, 'Next: Decide whether to reopen')
  await clerk.click('Next: Decide whether to reopen')
  await clerk.click(decision)
}

/** The clerk completes the open form of a change, and both registrars sign. */
async function agreeOn({ clerk, second }: Scene, reason: string): Promise<void> {
  await clerk.type('Reason', reason)
  await clerk.click('Continue')
  await sign(clerk, 'Sign this change')
  await clerk.sees('Requested, but not yet in force')
  await openRequest(second)
  await second.sees(reason)
  await sign(second, 'Sign this change')
  await second.sees('Changes after publication')
}

/** Follows the reminder on the desk's first page to the other registrar's request. */
async function openRequest(desk: Clerk): Promise<void> {
  const reminder = 'A registrar asks you to sign a change'
  await desk.click('Elections')
  await reloadUntil(desk, reminder)
  await desk.page.getByText(reminder).getByRole('link').click()
  await desk.click('Check and sign')
}

/** Returns the link of the spare letter that the desk names for a voter. */
async function handOut({ page }: Clerk, voter: string, { spares }: Letters): Promise<string> {
  const line = new RegExp(`${voter}.*Hand out spare letter no\\. \\W?(\\d+)`)
  return spares[Number(line.exec(await page.getByText(line).innerText())![1]) - 1]!
}

async function openTasks(desk: Clerk, name: string, awaited = 'Before the vote'): Promise<void> {
  await desk.click('Elections')
  await reloadUntil(desk, name)
  await desk.click(name)
  await reloadUntil(desk, awaited)
}

/** Waits for the effect of another desk's act. A desk reuses the network's answers for a moment. */
async function reloadUntil({ page }: Clerk, text: string | RegExp): Promise<void> {
  await page.waitForLoadState()
  await until(`the desk shows ${text}`, async () => {
    if (await page.getByText(text).first().isVisible()) return true
    await page.reload()
    return undefined
  })
}

async function sign(desk: Clerk, button: string | RegExp): Promise<void> {
  await desk.type('Passphrase of your key', PASSPHRASE)
  await desk.click(button)
}

async function recordOnce(
  { town }: Scene,
  uuid: string,
  isReached: (record: ElectionRecord) => boolean,
): Promise<ElectionRecord> {
  return (await town.client.waitFor(uuid, isReached, MAX_WAIT_MS)).record
}

/** Opens a letter's link on a new telephone, whose clock agrees with the test's. */
async function scan({ browser }: Scene, link: string): Promise<Page> {
  const page = await aTelephone(browser, 'about:blank')
  page.setDefaultTimeout(PAGE_MS)
  await page.clock.setSystemTime(Date.now())
  await page.goto(link)
  return page
}

async function vote(scene: Scene, link: string, answer: string): Promise<void> {
  const page = await scan(scene, link)
  await page.getByText('This vote replaces one that was called off').waitFor({ state: 'attached' })
  await press(page, 'Start', 'Continue')
  await page.getByLabel(answer, { exact: true }).check()
  await press(page, 'Continue', 'Cast my ballot')
  await leaveAt(page, /^You have voted$/)
}

async function press(page: Page, ...names: readonly string[]): Promise<void> {
  for (const name of names) await page.getByRole('button', { name }).click()
}

/** Waits for a text on a telephone, and closes its window. */
async function leaveAt(page: Page, text: string | RegExp): Promise<void> {
  await page.locator('main').getByText(text).first().waitFor()
  await page.context().close()
}
