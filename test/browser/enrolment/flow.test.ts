/**
 * The way of a voter from "Log in" to "You have voted": real nodes, servers and identity provider, and a
 * browser that is watched.
 */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { requireChromium } from '../../support/browser/chromium.ts'
import type { SkipPagesTo } from '../../support/browser/clock.ts'
import { assertScreen, assertTree, atHeading } from '../../support/browser/screen.ts'
import { skipToOpening } from '../../support/processes/town.ts'
import { postedText } from '../posted.ts'
import { press, tabTo } from '../vote/keyboard.ts'
import { aBrowser, savedWith } from '../vote/stage.ts'
import { LAST_STEP } from './copies.ts'
import { type Enrolling, type EnrolmentStage, storedKey, withEnrolmentStage } from './stage.ts'

/** What the browser complains about on our pages. The form of the provider has no icon, for example. */
function complaintsOf(page: Page, site: string): readonly string[] {
  const complaints: string[] = []
  page.on('console', (message) => {
    if (message.location().url.startsWith(site)) complaints.push(message.text())
  })
  page.on('pageerror', (error) => complaints.push(error.message))
  return complaints
}

/** Everything that a page sends, as text. */
function watched(page: Page): readonly string[] {
  const sent: string[] = []
  page.on('request', (request) => {
    sent.push(`${request.url()} ${postedText(request)}`)
  })
  return sent
}

describe("the voters' page for elections with a log-in", () => {
  before(function () {
    requireChromium(this)
  })

  it('leads a voter without a mouse in a narrow window from "Log in" to "You have voted", and gives the key to nobody', () =>
    withEnrolmentStage(enrolAndVote))
})

async function enrolAndVote(stage: EnrolmentStage, skipTo: SkipPagesTo): Promise<void> {
  const election = await stage.anElection('The bridge', '+30m')
  const { page } = await aBrowser(stage, { viewport: { width: 320, height: 640 } })
  const complaints = complaintsOf(page, stage.town.pages[0]!)
  const sent = watched(page)
  const { code, file } = await getOnRoll(stage, election, page)
  await skipToOpening(stage.town, election.uuid, skipTo)
  await page.goto(election.address)
  await page.reload()
  await page.getByText('Your key is on this device').waitFor()
  await assertScreen(page, 'The bridge', 'start-with-key')
  const { page: other } = await aBrowser(stage)
  await other.goto(election.address)
  await other.getByText('Use the code from your key file').click()
  await assertScreen(other, 'The bridge', 'start-with-file')
  // A screen that is drawn again closes what was opened.
  await other.getByText('Use the code from your key file').click()
  const field = other.getByLabel('The file that you saved when you enrolled')
  await field.setInputFiles({ name: 'key.txt', mimeType: 'text/plain', buffer: Buffer.from('nothing') })
  await other.locator('#no-key').waitFor()
  await field.setInputFiles({ name: 'key.txt', mimeType: 'text/plain', buffer: Buffer.from(file) })
  await atHeading(other, 'Your voting code')
  assert.equal(await other.getByLabel('Your voting code').inputValue(), code)
  await other.context().close()

  await tabTo(page, 'Start')
  await page.keyboard.press('Enter')
  await atHeading(page, 'Shall it be built?')
  await tabTo(page, 'Yes')
  await press(page, 'Space')
  await page.keyboard.press('Enter')
  await atHeading(page, 'Check your choices')
  await tabTo(page, 'Cast my ballot')
  await page.keyboard.press('Enter')
  await atHeading(page, 'You have voted')
  await assertTree(page, 'done-with-key')
  await changeVote(page, election.address)
  assert.equal((await stage.town.client.election(election.uuid)).record.ballots, 2)
  const stored = await page.evaluate(() => Object.entries(localStorage))
  await removeKeyAfterVoting(page)
  await removeKeyAfterStart(page, election.address, stored)

  const plain = code.replaceAll('-', '')
  for (const one of sent)
    assert.ok(!one.includes(code) && !one.includes(plain), `the key was sent: ${one.slice(0, 200)}`)
  // ID tokens begin like this. Only servers get the log-in.
  const nodes = sent.filter((one) => stage.town.pages.some((page) => one.startsWith(page)))
  assert.deepEqual(
    nodes.filter((one) => one.includes('eyJ')),
    [],
  )
  const known = [...stage.town.pages, stage.provider.issuer, ...election.desks.map(({ address }) => address)]
  const origins = new Set(known.map((address) => new URL(address).origin))
  const others = sent.map((one) => new URL(one.split(' ')[0]!)).filter(({ protocol }) => protocol !== 'blob:')
  assert.deepEqual(
    [...new Set(others.map(({ origin }) => origin))].filter((origin) => !origins.has(origin)),
    [],
  )
  assert.deepEqual(complaints, [])
}

/** Takes the steps that must end before the vote opens. Returns the key's code and file. */
async function getOnRoll(
  stage: EnrolmentStage,
  election: Enrolling,
  page: Page,
): Promise<{ readonly code: string; readonly file: string }> {
  await page.goto(election.address)
  await page.getByRole('button', { name: 'Log in' }).waitFor()
  await assertScreen(page, 'The bridge', 'log-in')
  await tabTo(page, 'Log in')
  await page.keyboard.press('Enter')
  // The provider's own page.
  await page.getByLabel('Name').fill('ada')
  await page.keyboard.press('Enter')
  await writeKeyDown(page)
  await assertScreen(page, 'You are enrolled', 'enrolled')
  assert.equal(page.url(), `${stage.town.pages[0]}?lang=en`, 'the log-in is not in the address')
  const history = await page.evaluate(() => JSON.stringify(window.history.state))
  assert.doesNotMatch(history, /log-in=|eyJ/)
  await tabTo(page, 'Use the key on another device')
  await page.keyboard.press('Enter')
  const code = await page.locator('details .exact').innerText()
  assert.match(code, /^\w{5}-\w{6}-\w{5}-\w{6}$/)
  const file = await savedWith(page, 'Save the key as a file')
  assert.ok(file.includes(`${stage.town.pages[0]}#${election.uuid}/${code}`))

  await election.publishRoll()
  await page.reload()
  await page.getByText('You are on the list of voters.').waitFor()
  await assertScreen(page, 'The bridge', 'on-roll')
  return { code, file }
}

/** Copies the key by hand, and types it in with blanks instead of hyphens. */
async function writeKeyDown(page: Page): Promise<void> {
  await atHeading(page, LAST_STEP)
  await tabTo(page, 'Write the key down instead')
  await page.keyboard.press('Enter')
  const code = await page.locator('details .exact').first().innerText()
  await tabTo(page, 'Continue')
  await page.keyboard.press('Enter')
  await tabTo(page, 'Or type the voting code from your copy')
  await page.keyboard.insertText(code.replaceAll('-', ' '))
  await page.keyboard.press('Enter')
}

/** Comes back, and votes again with the key that the browser keeps. */
async function changeVote(page: Page, address: string): Promise<void> {
  const change = page.getByRole('button', { name: 'Change my vote' })
  await page.goto('about:blank')
  await page.goto(address)
  await page.getByText('Your key is on this device').waitFor()
  await page.getByRole('button', { name: 'Start', exact: true }).click()
  await change.click()
  await page.getByLabel('No', { exact: true }).check()
  for (const name of ['Continue', 'Cast my ballot']) await page.getByRole('button', { name }).click()
  await atHeading(page, 'You have voted')
}

/** Goes from the receipt to the key and removes it, as a voter on a shared device does. */
async function removeKeyAfterVoting(page: Page): Promise<void> {
  await page.getByText('Do others use this device?').click()
  await page.getByText('This browser keeps your key.').waitFor()
  await page.getByRole('button', { name: 'Show my key' }).click()
  await atHeading(page, 'The key on this device')
  await page.getByText('Do others use this device?').click()
  await page.getByRole('button', { name: 'Remove the key from this device' }).click()
  await page.getByRole('status').filter({ hasText: 'The key was removed' }).waitFor()
  assert.equal(await storedKey(page), undefined)
}

/**
 * Restores the key, presses Start in two tabs, and removes the key in one of them. Both tabs must forget it.
 */
async function removeKeyAfterStart(
  page: Page,
  address: string,
  stored: readonly (readonly [string, string])[],
): Promise<void> {
  await page.evaluate((entries) => {
    for (const [name, value] of entries) localStorage.setItem(name, value)
  }, stored)
  const tabs = [await page.context().newPage(), await page.context().newPage()] as const
  for (const tab of tabs) {
    await tab.goto(address)
    await tab.getByText('Your key is on this device').waitFor()
    await tab.getByRole('button', { name: 'Start', exact: true }).click()
    await tab.getByRole('button', { name: 'Change my vote' }).waitFor()
  }
  const [first] = tabs
  await first.goBack()
  await first.getByRole('button', { name: 'Show my key' }).click()
  await atHeading(first, 'The key on this device')
  await first.getByText('Do others use this device?').click()
  await first.getByRole('button', { name: 'Remove the key from this device' }).click()
  for (const tab of tabs) {
    await tab.getByRole('button', { name: 'Start', exact: true }).click()
    await atHeading(tab, 'Your voting code')
    assert.equal(await tab.getByLabel('Your voting code').inputValue(), '')
  }
}
