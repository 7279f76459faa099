/** Check numbers on a telephone, against four daemons of which one lies about its envelopes. */

import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { DIGITS_WAIT_MS } from '../../../apps/pages/vote/return-codes/digits.ts'
import { asResult } from '../../../client/error.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { assertVotersScreen, atHeading } from '../../support/browser/screen.ts'
import { psephos, psephosJson, until } from '../../support/processes/processes.ts'
import { DRAFT } from '../../support/processes/town.ts'
import { aroundTests } from '../suite.ts'
import { CLUB, LETTER } from './club.ts'
import {
  type DigitsLetter,
  type DigitsTown,
  type DigitsTownPlan,
  ENVELOPES,
  withDigitsTown,
} from './digits-town.ts'
import { aBrowser, savedWith } from './stage.ts'
import { serveTrial } from './trial-site.ts'

const PROJECTS = { question: 'Which projects?', answers: ['School', 'Park', 'Pool'], min: 0, max: 2 }
const MAYOR = { question: 'Who shall be mayor?', answers: ['Adams', 'Baker'], min: 1, max: 1 }
const PAPERS = [
  { name: 'The bridge', questions: DRAFT.questions },
  { name: 'Mayor', questions: [MAYOR] },
]
const PLANS: readonly DigitsTownPlan[] = [
  [{ name: 'Town vote', questions: [...DRAFT.questions, PROJECTS] }, 12],
  [{ name: 'Voting day', papers: PAPERS }, 2],
]

const COMPARE = 'Compare these check numbers with your letter'
const NONE = 'No check numbers have come'
const CALL = /may count with other choices.*Call the telephone number in your letter before the vote ends/s
/** If `cast` gets no connection, the page tries the request of older nodes. */
const SUBMIT = /\/(?:cast|submit)\//
/** The lines of the letter for the choices of {@link toCheck}. */
const MEANT = [['Yes'], ['Park', 'One cross in all']]

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click()
const textOf = (page: Page): Promise<string> => page.locator('main').innerText()

/** Returns the sorted numbers that a letter has beside these texts, for each question. */
function numbersIn({ lines }: DigitsLetter, labels: readonly (readonly string[])[]): readonly string[][] {
  return labels.map((some) => some.map((label) => new Map(lines).get(label) ?? assert.fail(label)).sort())
}

async function numbersOn(page: Page): Promise<readonly string[][]> {
  await atHeading(page, COMPARE)
  return Promise.all((await page.locator('.digits').all()).map((list) => list.locator('li').allInnerTexts()))
}

async function enter(page: Page, { link }: Pick<DigitsLetter, 'link'>): Promise<void> {
  await page.goto('about:blank')
  await page.goto(link)
  await page.locator('#start').click()
  await press(page, 'Continue')
}

async function choose(page: Page, ...answers: readonly string[]): Promise<void> {
  for (const answer of answers) {
    await page.getByLabel(answer, { exact: true }).check()
    await press(page, 'Continue')
  }
  await page
    .locator('details .exact', { hasText: /^[A-Za-z0-9+/]{43}/ })
    .first()
    .waitFor({ state: 'attached' })
}

async function toCheck(page: Page, letter: DigitsLetter, answer = 'Yes'): Promise<void> {
  await enter(page, letter)
  await choose(page, answer, 'Park')
}

/** Casts the ballot while no request with this path gets through. Returns the opening that the tab keeps. */
async function castWithout(page: Page, path: RegExp): Promise<string> {
  await page.route(path, (route) => route.abort())
  await Promise.all([page.waitForRequest(path), press(page, 'Cast my ballot')])
  return JSON.parse((await inTab(page))!).at(-1).opening
}

/** Lets {@link cutOff} reach the page's requests. The page keeps `fetch` from its start. */
const CAN_BE_CUT_OFF = `{
  const send = fetch
  globalThis.fetch = (...request) => (globalThis.isCutOff ? new Promise(() => {}) : send(...request))
}`

/** Stops all further requests of this document, because the routes of a test miss those of a page that is left. */
const cutOff = (page: Page): Promise<unknown> => page.evaluate('globalThis.isCutOff = true')

const inTab = (page: Page): Promise<string | null> =>
  page.evaluate(() => sessionStorage.getItem('psephos-digits'))

/** A script that returns all that outlasts the tab, with bytes in hexadecimal. */
const ON_DISK = `(async () => {
  const done = (request) => new Promise((resolve) => { request.onsuccess = () => resolve(request.result) })
  const all = [{ ...localStorage }, history.state, document.cookie]
  for (const { name } of await indexedDB.databases()) {
    const database = await done(indexedDB.open(name))
    for (const store of database.objectStoreNames)
      all.push(await done(database.transaction(store).objectStore(store).getAll()))
    database.close()
  }
  const hex = (bytes) => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('')
  return JSON.stringify(all, (_, value) => (value instanceof Uint8Array ? hex(value) : value))
})()`

/** Fails if the randomness of an opening is anywhere but in the tab. Returns what is there. */
async function assertNotOnDisk(page: Page, opening: string): Promise<string> {
  const [, randomness = ''] = opening.split('.')
  const stored = await page.evaluate<string>(ON_DISK)
  for (const form of [randomness, Buffer.from(randomness, 'base64').toString('hex')])
    assert.ok(!stored.includes(form.slice(0, 32)), 'the randomness outlasts the tab')
  return stored
}

/** Lets the page ask the daemons for envelopes several times, and then lets its time for that run out. */
async function untilGivenUp(page: Page): Promise<void> {
  for (let times = 0; times < 5; times++) await page.waitForRequest(ENVELOPES)
  await page.clock.fastForward(DIGITS_WAIT_MS)
  await atHeading(page, NONE)
}

/** Changes what the tab has kept, as a changed page can, and reloads. */
async function reloadWith(page: Page, tracker: string | undefined, opening: string): Promise<void> {
  await page.addInitScript(
    ([given, opening]) => {
      const [own] = JSON.parse(localStorage.getItem('psephos-receipts')!)
      const tracker = given ?? own.arrived?.tracker ?? own.sent
      const { election, owner } = own
      localStorage.setItem(
        'psephos-receipts',
        JSON.stringify([{ election, owner, arrived: { tracker, time: 0 } }]),
      )
      sessionStorage.setItem(
        'psephos-digits',
        JSON.stringify([{ voter: `${election}/${owner}`, tracker, opening }]),
      )
      history.replaceState({ election, owner, step: { name: 'done' } }, '')
    },
    [tracker, opening],
  )
  await page.unrouteAll()
  await page.reload()
}

/** Returns an opening that claims other answers for the same ballot. */
function claiming(opening: string, ...answers: readonly (readonly number[])[]): string {
  const rows = answers.map((answer) => Buffer.from(answer).toString('base64').replaceAll('=', ''))
  return [...opening.split('.').slice(0, 2), ...rows].join('.')
}

describe('check numbers', () => {
  let browser: Browser
  let stage: DigitsTown
  aroundTests((runTests) =>
    withDigitsTown(PLANS, async (town) => {
      stage = town
      browser = await startChromium()
      await runTests().finally(() => browser.close())
    }),
  )

  async function voting(vote: (page: Page, letter: DigitsLetter) => Promise<void>, place = 0): Promise<void> {
    const { page } = await aBrowser({ browser })
    const errors: Error[] = []
    page.on('pageerror', (error) => errors.push(error))
    try {
      await vote(page, stage.votes[place]!.letter())
      assert.deepEqual(errors, [])
    } finally {
      await page.context().close()
    }
  }

  describe('an honest page', () => {
    it("shows the letter's numbers without the answers, and then a receipt without the numbers", () =>
      voting(async (page, letter) => {
        await toCheck(page, letter)
        assert.match(await textOf(page), /Keep your letter/)
        await page.getByText('Rules and security').click()
        await page.getByText('against registrar-1, who prints them, or against 3').waitFor()
        await press(page, 'Cast my ballot')
        assert.deepEqual(await numbersOn(page), numbersIn(letter, MEANT))
        assert.doesNotMatch(await textOf(page), /Yes.*Do they match|Park|You have voted/s)
        await assertVotersScreen(page, 'digits')
        await until('a lie', async () => stage.liar.lies() > 0 || undefined)
        await press(page, 'No, or I am not sure')
        await atHeading(page, 'Call the telephone number in your letter now')
        await assertVotersScreen(page, 'doubt')
        assert.match(await page.locator('footer').innerText(), /number in your letter/)
        assert.equal(await page.locator('a[href^="tel:"]').count(), 0)
        await press(page, 'Back')
        assert.deepEqual(await numbersOn(page), numbersIn(letter, MEANT))
        await press(page, 'No, or I am not sure')
        await press(page, 'Give up the check')
        await atHeading(page, 'Your ballot counts')
        await assertVotersScreen(page, 'unconfirmed')
        assert.match(await textOf(page), CALL)
        assert.equal(await page.locator('.done, .digits').count(), 0)
        const receipt = await savedWith(page, 'Save the receipt')
        for (const number of numbersIn(letter, MEANT).flat()) assert.ok(!receipt.includes(`"${number}"`))
      }))

    it('shows them after a reload at each step, and keeps the randomness only in the tab until then', () =>
      voting(async (page, letter) => {
        await toCheck(page, letter)
        await page.reload()
        await page.getByText('You have not voted yet').waitFor()
        await toCheck(page, letter)
        await page.route(ENVELOPES, (route) => route.abort())
        const opening = await castWithout(page, SUBMIT)
        const ballot = Buffer.from(opening.split('.')[0]!, 'base64').toString('hex')
        assert.ok((await assertNotOnDisk(page, opening)).includes(ballot), 'the test sees the kept ballot')
        await page.reload()
        await page.unroute(SUBMIT)
        await atHeading(page, 'Your ballot has arrived')
        assert.match(await textOf(page), CALL)
        await assertNotOnDisk(page, opening)
        await page.reload()
        await page.unrouteAll()
        assert.deepEqual(await numbersOn(page), numbersIn(letter, MEANT))
        assert.doesNotMatch((await inTab(page))!, /opening/)
        await page.reload()
        assert.deepEqual(await numbersOn(page), numbersIn(letter, MEANT))
        await press(page, 'Yes')
        await page.reload()
        await page.locator('.done').getByText('You have voted').waitFor()
        assert.doesNotMatch(await textOf(page), CALL)
        assert.deepEqual(await page.evaluate(() => Object.keys(sessionStorage)), ['psephos-owner'])
        await assertNotOnDisk(page, opening)
      }))

    it('says to call if none come, if the tab was closed, or if the ballot is from elsewhere', () =>
      voting(async (page, letter) => {
        await page.clock.install()
        await toCheck(page, letter)
        // With this daemon silent and one lying, only two of the three needed answers are right.
        const silent = (url: URL): boolean =>
          url.href.startsWith(stage.town.pages[2]!) && ENVELOPES.test(url.href)
        await page.route(silent, (route) => route.abort())
        await Promise.all([untilGivenUp(page), press(page, 'Cast my ballot')])
        assert.match(await textOf(page), CALL)
        await assertVotersScreen(page, 'no digits')
        const other = await page.context().newPage()
        await other.goto(letter.link)
        await press(other, 'Show my receipt')
        await atHeading(other, 'This page cannot show your check numbers')
        assert.match(await textOf(other), CALL)
        await other.close()
        await page.unrouteAll()
        await press(page, 'Try again')
        assert.deepEqual(await numbersOn(page), numbersIn(letter, MEANT))
        await page.evaluate(() => [localStorage.clear(), sessionStorage.clear()])
        await enter(page, letter)
        await atHeading(page, 'You have already voted')
        assert.match(await textOf(page), CALL)
      }))

    it('shows the numbers of the ballot that counts if two were sent', () =>
      voting(async (page, letter) => {
        await page.addInitScript(CAN_BE_CUT_OFF)
        await toCheck(page, letter, 'No')
        const [first = ''] = (await castWithout(page, SUBMIT)).split('.')
        await cutOff(page)
        // The page would send the first ballot again if it remembered it.
        await page.evaluate(() => localStorage.clear())
        await toCheck(page, letter)
        await castWithout(page, SUBMIT)
        await asResult(stage.town.client.submit([{ bytes: Buffer.from(first, 'base64') }]))
        const { client } = stage.town
        const [{ tracker }] = JSON.parse((await inTab(page))!)
        await until('the first ballot', async () => {
          const found = await asResult(
            client.ballotStatus(stage.votes[0]!.id, Buffer.from(tracker, 'base64')),
          )
          return (found.ok && found.value.counts) || undefined
        })
        await page.unrouteAll()
        assert.deepEqual(await numbersOn(page), numbersIn(letter, [['No'], MEANT[1]!]))
        assert.match(await textOf(page), /An earlier ballot from this device arrived first/)
        assert.doesNotMatch((await inTab(page))!, /opening/)
      }))

    it('shows those of all ballot papers on one screen, also after a reload', () =>
      voting(async (page, letter) => {
        await enter(page, letter)
        await choose(page, 'No', 'Baker')
        await press(page, 'Cast my ballots')
        assert.deepEqual(await numbersOn(page), numbersIn(letter, [['No'], ['Baker']]))
        await assertVotersScreen(page, 'digits-of-papers')
        await page.reload()
        assert.deepEqual(await numbersOn(page), numbersIn(letter, [['No'], ['Baker']]))
        await press(page, 'Yes')
        await page.locator('.done').getByText('You have voted').waitFor()
        assert.doesNotMatch(await textOf(page), CALL)
        assert.equal(await inTab(page), null)
      }, 1))
  })

  describe('T39 a changed page', () => {
    /** Casts a ballot, and returns the numbers for its true answers and for the answers that the voter meant. */
    async function cheat(page: Page, letter: DigitsLetter): Promise<readonly (readonly string[][])[]> {
      await toCheck(page, letter)
      const opening = await castWithout(page, ENVELOPES)
      await page.unrouteAll()
      const plain = await numbersOn(page)
      await reloadWith(page, undefined, claiming(opening, [1, 0], [0, 1, 0]))
      return [plain, await numbersOn(page)]
    }

    it('cannot show the number of Yes if it swaps the choice', () =>
      voting(async (page, letter) => {
        await page.addInitScript(`new MutationObserver(() => {
          for (const label of document.querySelectorAll('main [translate=no]:not(.swapped)')) {
            label.classList.add('swapped')
            label.textContent = { Yes: 'No', No: 'Yes' }[label.textContent] ?? label.textContent
          }
        }).observe(document, { childList: true, subtree: true })`)
        const [plain, forged] = await cheat(page, letter)
        assert.deepEqual(plain, numbersIn(letter, [['No'], MEANT[1]!]))
        assert.notDeepEqual(forged![0], numbersIn(letter, MEANT)[0])
        assert.deepEqual(forged![1], numbersIn(letter, MEANT)[1], 'the true lines still open')
      }))

    it('cannot show the number of one cross if it adds another', () =>
      voting(async (page, letter) => {
        await page.addInitScript(
          `addEventListener('submit', () => document.querySelector('#answer-3')?.click(), true)`,
        )
        const [plain, forged] = await cheat(page, letter)
        assert.deepEqual(plain, numbersIn(letter, [['Yes'], ['Park', 'Pool', '2 crosses in all']]))
        assert.deepEqual(forged![0], numbersIn(letter, MEANT)[0], 'the true lines still open')
        assert.notDeepEqual(forged![1], numbersIn(letter, MEANT)[1])
      }))

    it('gets no numbers if it casts nothing', () =>
      voting(async (page, letter) => {
        await page.clock.install()
        await page.addInitScript(CAN_BE_CUT_OFF)
        await toCheck(page, letter)
        const opening = await castWithout(page, SUBMIT)
        await cutOff(page)
        await page.context().route(SUBMIT, (route) => route.abort())
        await reloadWith(page, undefined, opening)
        await untilGivenUp(page)
      }))

    it('cannot cast a second ballot, and gets no numbers for it', () =>
      voting(async (page, letter) => {
        const second = await page.context().newPage()
        await toCheck(second, letter)
        await toCheck(page, letter, 'No')
        await press(page, 'Cast my ballot')
        assert.deepEqual(await numbersOn(page), numbersIn(letter, [['No'], MEANT[1]!]))
        const opening = await castWithout(second, SUBMIT)
        await second.unrouteAll()
        await atHeading(second, 'Your ballot was not cast')
        assert.match(await textOf(second), CALL)
        assert.equal(await inTab(second), null)
        await reloadWith(second, 'second', opening)
        await atHeading(second, NONE)
      }))
  })

  it("are zeros in a clerk's trial, as on its sample letter", async () => {
    const provisions = { oneBallot: true, returnCodes: true } as const
    const questions = [{ ...PROJECTS, blank: false }]
    const site = await serveTrial({ ...CLUB, elections: [{ ...CLUB.elections[0]!, questions, provisions }] })
    const { page } = await aBrowser({ browser })
    try {
      await enter(page, { link: site.origin + LETTER })
      await choose(page, 'Park')
      await press(page, 'Cast my ballot')
      assert.deepEqual(await numbersOn(page), [['0000', '0000']])
    } finally {
      await page.context().close()
      await site.close()
    }
  })

  it('are shown by psephos vote, if need be in a second run, and leave no file', async () => {
    const { town, liar, votes } = stage
    const letter = votes[0]!.letter()
    const [code, kept] = [join(town.directory, 'code.txt'), join(town.directory, 'kept')]
    writeFileSync(code, letter.code)
    const vote = ['vote', votes[0]!.id, '--credential', code, '--keep', kept, '--genesis', town.genesis]
    const peers = ['--peer', town.pages[0]!, liar.address, town.pages[2]!]
    vote.push('--receipt', join(town.directory, 'receipt-without-numbers.json'))
    const failed = await psephos([...vote, '--answers', answersFile('[[1,0],[0,1,0]]'), ...peers])
    assert.match(
      failed.stderr.replace(/\s+/g, ' '),
      /ballot is final, but no check numbers came.*Call the office/,
    )
    const [file = ''] = readdirSync(kept)
    assert.doesNotMatch(readFileSync(join(kept, file), 'latin1'), /[\w+/]{40}/)
    const again = [...vote, '--answers', answersFile('[[0,1],[0,0,0]]'), ...peers, town.pages[3]!]
    const { returnCodes } = await psephosJson<{ returnCodes: { digits: string[] }[] }>(again)
    assert.deepEqual(
      returnCodes.map(({ digits }) => digits),
      numbersIn(letter, MEANT),
    )
    assert.deepEqual(readdirSync(kept), [])
  })
})
