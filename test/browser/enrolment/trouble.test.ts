/** What voters read when something goes wrong between the log-in and the roll. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { extendTimeouts, type SkipPagesTo } from '../../support/browser/clock.ts'
import { assertScreen, assertVotersScreen, atHeading } from '../../support/browser/screen.ts'
import { psephosJson, until } from '../../support/processes/processes.ts'
import { anAbandonedElection } from '../../support/processes/town.ts'
import { codesOf } from '../scanner.ts'
import { aBrowser, savedWith } from '../vote/stage.ts'
import { chooseFile, finishEnrolling, LAST_STEP } from './copies.ts'
import { type Enrolling, type EnrolmentStage, logIn, onEnrolmentStage, storedKey } from './stage.ts'

const ENTRIES = '**/entries'
const TO_START = { name: 'Go to the first page' }

/**
 * Gives a browser whose key is not on the roll an earlier key that is. Only the voter's answer takes it up.
 */
async function takeUpEarlierKey(page: Page, earlier: { readonly code: string }): Promise<void> {
  const latest = await storedKey(page)
  const stored = JSON.stringify([{ ...latest, unconfirmed: [earlier] }])
  await page.evaluate((keys) => localStorage.setItem('psephos-keys', keys), stored)
  await page.setViewportSize({ width: 320, height: 640 })
  await page.reload()
  const mine = page.getByRole('button', { name: 'The earlier key is mine' })
  await mine.waitFor()
  await assertVotersScreen(page, 'earlier-key')
  const complaint = page.getByRole('heading', { name: 'You are not on the list of voters' })
  assert.equal(await complaint.isVisible(), false)
  await page.getByText('If the earlier key is not yours').click()
  await complaint.waitFor()
  assert.equal((await storedKey(page)).code, latest.code)
  await mine.click()
  await page.getByText('You are on the list of voters.').waitFor()
  assert.equal((await storedKey(page)).code, earlier.code)
}

describe('enrolment in trouble', () => {
  let stage: EnrolmentStage
  let election: Enrolling
  let skipTo: SkipPagesTo
  onEnrolmentStage((started, skip) => {
    skipTo = skip
    stage = started
  })
  before(async () => {
    election = await stage.anElection('The park', '+2h')
  })

  it('says why a log-in led to no entry, and what to do', async () => {
    const { page } = await aBrowser(stage)
    await page.goto(election.address)
    for (const [person, reason] of [
      ['eve', /Your log-in details do not match anybody/],
      ['twin', /match more than one person/],
      [undefined, /You did not finish logging in/],
    ] as const) {
      await page.context().clearCookies()
      if (person !== undefined) await logIn(page, person)
      else {
        await page.getByRole('button', { name: 'Log in' }).click()
        await page.getByRole('button', { name: 'Cancel' }).click()
      }
      await atHeading(page, 'You are not enrolled')
      await page.getByText(reason).waitFor()
      if (person === 'eve') await assertScreen(page, 'You are not enrolled', 'not-enrolled')
      await page.getByRole('button', TO_START).click()
      await page.getByRole('button', { name: 'Log in' }).waitFor()
    }
    await page.context().close()
  })

  it('says "enrolled" only for a right copy of the key, and reminds a voter who has left before', async () => {
    const { page } = await aBrowser(stage, { viewport: { width: 320, height: 640 } })
    await page.addInitScript('navigator.storage.persist = async () => !(window.wasAsked = true)')
    await page.goto(election.address)
    await logIn(page, 'ada')
    await assertScreen(page, LAST_STEP, 'save-key')
    assert.equal(await page.evaluate('window.wasAsked'), true)
    const file = await savedWith(page, 'Save the key as a file')
    const { code } = await storedKey(page)
    const other = (code.startsWith('a') ? 'A' : 'a') + code.slice(1)
    const next = page.getByRole('button', { name: 'Continue' })
    await next.click()
    await atHeading(page, 'Check your copy')
    assert.ok(!(await page.content()).includes(code))
    for (const [text, typed] of [
      ['', ''],
      [file.replaceAll(code, other), other],
    ] as const) {
      await chooseFile(page, text)
      await page.getByRole('link', { name: 'does not find this key in the file' }).waitFor()
      await page.getByLabel('Or type the voting code').fill(typed)
      await next.click()
      await page.getByRole('link', { name: 'This is not the code of your key' }).waitFor()
    }
    await assertScreen(page, 'Check your copy', 'wrong-copy')

    // The stored key now has the form of release 0.5.
    assert.ok(!('isCopied' in (await storedKey(page))))
    const later = await page.context().newPage()
    await later.goto(election.address)
    await later.getByRole('button', { name: 'Make and check a copy' }).click()
    await later.getByRole('button', { name: 'Continue' }).click()
    await later.reload()
    await chooseFile(later, file)
    await later.getByText('The copy matched this key.').waitFor()
    await later.getByRole('button', TO_START).click()
    await later.getByText('Somebody has enrolled on this device.').waitFor()
    assert.equal(await later.getByText('No copy of this key').count(), 0)
    const { page: elsewhere } = await aBrowser(stage)
    await elsewhere.goto(/http\S+/.exec(file)![0])
    await elsewhere.getByRole('button', { name: 'Log in' }).waitFor()
    await elsewhere.getByText('If this link is from the copy of your key').waitFor()
    await elsewhere.context().close()
    await page.context().close()
  })

  it('shows whose log-in it was, stores no name, enrols again through the other server, and tells the next person only that somebody has enrolled', async () => {
    const { page } = await aBrowser(stage)
    await page.goto(election.address)
    await logIn(page, 'hal')
    await page.getByText('This key is for: Hal').waitFor()
    const stored = (): Promise<string> => page.evaluate(() => localStorage.getItem('psephos-keys') ?? '')
    assert.doesNotMatch(await stored(), /"Hal"|"person"/)
    const [first] = JSON.parse(await stored())
    await page.getByRole('button', { name: 'Enrol again' }).click()
    await page.context().clearCookies()
    // A provider's times are in whole seconds.
    await skipTo(Date.now() + 1000)
    await logIn(page, 'hal')
    await page.getByText('This key is for: Hal').waitFor()
    const [second] = JSON.parse(await stored())
    assert.notEqual(second.desk, first.desk)
    assert.notEqual(second.code, first.code)

    await finishEnrolling(page)
    await page.reload()
    await page.getByText('Somebody has enrolled on this device.').waitFor()
    assert.equal(await page.getByText('You are enrolled').count(), 0)
    await page.getByText('If it was not you').click()
    await page.getByText('This may be the only copy of the key.').waitFor()
    assert.equal((await storedKey(page)).code, second.code)
    await page.getByRole('button', { name: 'Remove the key from this device' }).click()
    await page.getByRole('button', { name: 'Log in' }).waitFor()
    await page.context().close()
  })

  it('asks for a new log-in if the page was closed before a server had the entry, and makes a new key', async () => {
    const { page } = await aBrowser(stage)
    await extendTimeouts(page)
    await page.route(ENTRIES, () => new Promise(() => undefined))
    await page.goto(election.address)
    await logIn(page, 'bo')
    await assertScreen(page, 'You are being enrolled', 'being-enrolled')
    const { code } = await storedKey(page)
    const next = await page.context().newPage()
    await page.close()
    await next.goto(election.address)
    await next.getByRole('heading', { name: 'You have not finished enrolling' }).waitFor()
    await assertScreen(next, 'The park', 'unfinished')
    await logIn(next, 'bo')
    await finishEnrolling(next)
    assert.notEqual((await storedKey(next)).code, code)
    await next.context().close()
  })

  it('tells voters that the provider is down, and enrols them when it is back', async () => {
    await election.close()
    await stage.provider.stop()
    await election.openEnrolmentServers()
    const { page } = await aBrowser(stage)
    await page.goto(election.address)
    await page.getByRole('button', { name: 'Log in' }).click()
    await atHeading(page, 'You are not enrolled')
    await page.getByText('The service where you log in does not answer').waitFor()
    await stage.provider.restart()
    // The server waits some seconds before it asks the provider again.
    await until('the server finds the provider', async () => {
      await page.getByRole('button', TO_START).click()
      await page.getByRole('button', { name: 'Log in' }).click()
      await page.getByLabel('Name').or(page.getByRole('button', TO_START)).waitFor()
      return (await page.getByLabel('Name').isVisible()) || undefined
    })
    await page.getByLabel('Name').fill('cy')
    await page.getByRole('button', { name: 'Log in' }).click()
    await finishEnrolling(page)
    await page.getByText('Do others use this device?').click()
    await page.getByRole('button', { name: 'Remove the key from this device' }).click()
    await page.getByRole('status').filter({ hasText: 'The key was removed' }).waitFor()
    assert.equal(await storedKey(page), undefined)
    await page.context().close()
  })

  it('goes to no provider if the browser would lose the key', async () => {
    const { page } = await aBrowser(stage)
    await page.addInitScript(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException('nothing is stored here', 'QuotaExceededError')
      }
    })
    await page.goto(election.address)
    await page.getByRole('button', { name: 'Log in' }).click()
    await page.getByRole('paragraph').filter({ hasText: 'This browser is not storing any data' }).waitFor()
    assert.equal(new URL(page.url()).origin, new URL(election.address).origin)
    await page.context().close()
  })

  it('makes a new key if the shuffling of the keys was abandoned', async () => {
    const { page } = await aBrowser(stage)
    await page.goto(election.address)
    await logIn(page, 'di')
    await finishEnrolling(page)
    const { code } = await storedKey(page)
    const abandoned = await anAbandonedElection(stage.town, skipTo)
    await page.evaluate((uuid) => {
      const [key] = JSON.parse(localStorage.getItem('psephos-keys') ?? '[]')
      const entry = JSON.parse(key.entry)
      entry.tickets[0].election = uuid
      localStorage.setItem('psephos-keys', JSON.stringify([{ ...key, entry: JSON.stringify(entry) }]))
    }, abandoned)
    await page.goto(election.address)
    await page.reload()
    await page.getByRole('heading', { name: 'Your entry is no longer valid' }).waitFor()
    await page.getByRole('button', { name: 'Log in' }).waitFor()
    await atHeading(page, 'The park')
    await assertVotersScreen(page, 'entry-void')
    await logIn(page, 'di')
    await finishEnrolling(page)
    assert.notEqual((await storedKey(page)).code, code)
    await page.context().close()
  })

  it('says that the servers are away, and asks again on request', async () => {
    const { page } = await aBrowser(stage)
    await page.route('**/enrolment.json', (route) => route.abort())
    await page.goto(election.address)
    await page.getByText('The enrolment servers do not answer').waitFor()
    await assertScreen(page, 'The park', 'desks-away')
    await page.unrouteAll()
    await page.getByRole('button', { name: 'Try again' }).click()
    await page.getByRole('button', { name: 'Log in' }).waitFor()
    await page.context().close()
  })

  it('counts the newest log-in: the key of the lost device is not on the roll, and its owner reads why and can complain', async () => {
    const { page: lost } = await aBrowser(stage)
    await lost.goto(election.address)
    await logIn(lost, 'fay')
    await finishEnrolling(lost)
    const { page: late } = await aBrowser(stage)
    await late.route(ENTRIES, (route) => route.abort())
    await late.goto(election.address)
    await logIn(late, 'fay')
    await late.getByText('No enrolment server answers.').waitFor()
    const { page } = await aBrowser(stage)
    await page.goto(election.address)
    await logIn(page, 'fay')
    await finishEnrolling(page)
    await late.unrouteAll()
    await late.getByRole('button', { name: 'Try again' }).click()
    await late.getByText('You have since enrolled on another device').waitFor()

    await election.publishRoll()
    await page.reload()
    await page.getByText('You are on the list of voters.').waitFor()
    await lost.reload()
    await lost.getByRole('heading', { name: 'You are not on the list of voters' }).waitFor()
    await assertScreen(lost, 'The park', 'not-on-roll')
    const receipt = await savedWith(lost, 'Save the receipt')
    assert.ok(JSON.parse(receipt).receipts.length === 2)
    assert.ok(!receipt.includes((await storedKey(lost)).code), 'the receipt has the key')
    await takeUpEarlierKey(lost, await storedKey(page))
    // A device without the key, after enrolment has ended.
    await election.close()
    const { page: without } = await aBrowser(stage)
    const over = await stage.anElection('The pool', '+2h', Date.now() - 1000)
    await without.goto(over.address)
    await without.getByText('Enrolment has ended.').waitFor()
    await assertScreen(without, 'The pool', 'enrolment-over')
    await over.close()
    for (const one of [lost, late, page, without]) await one.context().close()
  })

  it('gives up the key for a paper ballot with a code, and nobody can vote with the key any more', async () => {
    await election.close()
    const school = await stage.anElection('The school', '+2h')
    const { page } = await aBrowser(stage)
    await page.goto(school.address)
    await logIn(page, 'gus')
    await finishEnrolling(page)
    await school.publishRoll()
    await page.goto(school.address)
    await page.reload()
    await page.getByRole('button', { name: 'Vote on paper instead' }).click()
    await page.getByRole('button', { name: 'Show the code' }).click()
    await page.getByRole('link', { name: 'Type the name or number of the polling station.' }).waitFor()
    await atHeading(page, 'Vote on paper instead')
    await assertVotersScreen(page, 'paper-station')
    await page.getByLabel('Name or number of the polling station').fill('Room 3')
    await page.keyboard.press('Enter')
    await atHeading(page, 'Your code for the polling station')
    await assertVotersScreen(page, 'paper-code')
    const code = await page.locator('.exact').innerText()
    const { page: pixels } = await aBrowser(stage)
    assert.deepEqual(await codesOf(page, 'svg', pixels), [code])
    await page.emulateMedia({ media: null })
    await pixels.context().close()
    const codes = join(stage.town.directory, 'codes.txt')
    writeFileSync(codes, `${code}\n`)
    for (const key of stage.town.registrarKeys) {
      const at = ['--key', key, '--home', stage.town.homes[0]!]
      await psephosJson(['roll', 'strike', school.uuid, codes, '--station', 'room 3', '--yes', ...at])
    }
    await page.getByRole('button', TO_START).click()
    await page.getByText('You have voted on paper, or have given up your key').waitFor()
    await page.context().close()
    await school.close()
  })
})
