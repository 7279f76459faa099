/**
 * A whole election in the pages, on four real nodes of which one lies and one dies: from the letter's address
 * to the recounted result. What the page stores and sends is watched all the time. A newspaper shows
 * the vote with `<psephos-result>`, in Chromium and in Firefox.
 */

import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { letterLink } from '../../client/voting/letter-link.ts'
import { toHex } from '../../core/base/bytes.ts'
import { createUuid } from '../../core/election/setup/election.ts'
import { requireChromium, startChromium } from '../support/browser/chromium.ts'
import { skippingPages } from '../support/browser/clock.ts'
import { anHourAgo, openAtPresent } from '../support/browser/past.ts'
import { aTownWithLiar } from '../support/browser/town.ts'
import { HERE, MAIN, psephos, psephosJson, requireBuild } from '../support/processes/processes.ts'
import { DRAFT, skipToClosing } from '../support/processes/town.ts'
import { program, skipWithout } from '../support/programs/needs.ts'
import { firefox } from './engines.ts'
import { makePageOlder } from './older-browser.ts'
import { postedText } from './posted.ts'
import { aBrowser } from './vote/stage.ts'
import { OWN_SCRIPT, packWidget, serveNewspaper, untilShown, weighVisit } from './widget.ts'

/** Words that are nowhere else, so that a choice can be found in what the page sends and stores. */
const ANSWERS = ['<b>x</b>', 'Medlar']
const QUESTION = { question: 'Which tree?', answers: ANSWERS, blank: false, min: 1, max: 1 }
/** How pages and ballots write a choice. */
const CHOICE = /\[[01],[01]\]|"answers":|"choices":/

const DYING = 2

/** Maximum size of the widget's scripts, and of all that it reads to show this result. */
const WIDGET_BYTES_MAX = 165_000

describe('a whole election in a Chromium as old as Safari 16.4', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
    skipWithout(this, program('setpriv'), program('firefox-esr'))
  })

  it('gets every vote counted although one node lies and one dies, and gives nothing away', () =>
    firefox((fox) =>
      anHourAgo(async (directory, skipTo) => {
        // Only the node that dies needs a process of its own.
        const programs = [HERE, HERE, HERE, HERE].with(DYING, MAIN)
        const town = await aTownWithLiar(join(directory, 'town'), undefined, programs)
        const browser = await startChromium()
        const uuid = createUuid(randomBytes)
        const nodes = [town.pages[DYING]!, town.liar.address, town.pages[0]!, town.pages[3]!]
        const tag = `<psephos-result network="${toHex(town.trust.networkId)} ${nodes.join(' ')}" election="${uuid}"></psephos-result>`
        const newspaper = await serveNewspaper(nodes, await packWidget(directory))
        try {
          const reader = await aBrowser({ browser })
          const allSee = (text: RegExp) => Promise.all([untilShown(reader.page, text), untilShown(fox, text)])
          const article = newspaper.publish(OWN_SCRIPT + tag)
          await Promise.all([reader.page.goto(article), fox.open(article)])
          await allSee(/has not been published yet/)

          const skipLater = (time: number) =>
            allSee(/The bridge.*Voting begins on.*3 voters/s).then(() => skipTo(time))
          const { credentials } = await openAtPresent(town, skipLater, 3, {
            ...DRAFT,
            uuid,
            questions: [QUESTION],
          })
          await allSee(/The bridge\s+Voting now.*0 of 3 have voted/s)
          const [code = ''] = credentials
          const page = await browser.newPage({
            viewport: { width: 390, height: 844 },
            locale: 'en-GB',
            reducedMotion: 'reduce',
          })
          await makePageOlder(page)
          const sent = watch(page)

          await page.goto(letterLink(town.pages[0]!, uuid, code))
          await page.getByRole('button', { name: 'Start' }).click()
          await choose(page, '<b>x</b>')
          await town.kill(DYING)
          await cast(page)
          const receipt = await saveReceipt(page)
          await checkReceipt(page, receipt)
          await allSee(/1 of 3 have voted/)

          await page.goto(letterLink(town.pages[0]!, uuid, code))
          await page.getByRole('button', { name: 'Change my vote' }).click()
          await choose(page, 'Medlar')
          await cast(page)
          assert.equal(await page.evaluate(() => 'withResolvers' in Promise), false)
          const kept = await storedBy(page)
          assert.ok(kept.includes(uuid), 'the watch sees what is stored')

          await skipToClosing(town, uuid, skippingPages(browser, skipTo))
          await page.goto(`${town.pages[0]}results.html#${uuid}`)
          assert.match(
            await page.locator('.overview').innerText(),
            /Medlar\W+1\s+100\.0%\W+<b>x<\/b>\W+0\s+0\.0%/,
          )
          await page.getByRole('link', { name: 'Recount here' }).click()
          await page.getByRole('button', { name: 'Recount here' }).click()
          await page.getByRole('heading', { name: 'The recount gives the certified result.' }).waitFor()

          await allSee(/Provisional result.*Medlar\W+1\s+100\.0%\s+<b>x<\/b>\s+0/s)
          for (const key of town.registrarKeys)
            await psephosJson(['election', 'declare', uuid, '--key', key, '--yes', '--home', town.homes[0]!])
          await allSee(/Result declared\s+Final since/)

          // These lines ask the dead node first, also for the script.
          const show = ['election', 'show', uuid, '--home', town.homes[DYING]!]
          const { widget } = await psephosJson<{ widget: string }>(show)
          assert.ok((await psephos(show)).stdout.includes(`\n${widget}\n`))
          assert.match(widget, new RegExp(`^<script [^>]*src="${nodes[0]}widget.js".*\n<psephos-result .*$`))
          await fox.open(newspaper.publish(widget))
          await untilShown(fox, /Result declared.*<b>x<\/b>/s)
          // Russian has the longest texts.
          const bytes = await weighVisit(
            reader.page,
            newspaper.publish(`<div lang="ru">${widget}</div>`),
            /Medlar/,
          )
          assert.ok(bytes <= WIDGET_BYTES_MAX, `the widget loads ${bytes} bytes`)
          assert.deepEqual(
            reader.complaints.filter((line) => !line.includes('Failed to load resource')),
            [],
          )
          assert.deepEqual(await reader.page.context().storageState({ indexedDB: true }), {
            cookies: [],
            origins: [],
          })

          assert.ok(town.liar.lies() > 0, 'the liar was asked')
          const hosts = new Set([...town.pages, town.liar.address].map((address) => new URL(address).origin))
          assert.deepEqual(
            [...sent.origins].filter((origin) => !hosts.has(origin)),
            [],
            'no third party',
          )
          for (const [name, text] of Object.entries({
            sent: sent.text(),
            kept,
            later: await storedBy(page),
          })) {
            for (const secret of [code, code.replaceAll('-', ''), ...ANSWERS])
              assert.ok(!text.includes(secret), `${secret} is in what was ${name}`)
            assert.doesNotMatch(text, CHOICE, name)
          }
        } finally {
          await browser.close()
          await newspaper.close()
          await town.close()
        }
      }),
    ))
})

/** Goes on from the start with the code of the link, and answers the question. */
async function choose(page: Page, answer: string): Promise<void> {
  const next = page.getByRole('button', { name: 'Continue' })
  await page.getByLabel('Your voting code').waitFor()
  await next.click()
  // Somebody who has voted is told so first.
  const change = page.getByRole('button', { name: 'Change my vote' })
  await page.getByLabel(answer).or(change).first().waitFor()
  if (await change.isVisible()) await change.click()
  await page.getByLabel(answer).check()
  await next.click()
}

async function cast(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Cast my ballot' }).click()
  await page.getByRole('heading', { name: 'You have voted' }).waitFor()
}

async function saveReceipt(page: Page): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save the receipt' }).click(),
  ])
  return file.path()
}

async function checkReceipt(page: Page, receipt: string): Promise<void> {
  await page.goto(new URL('./', page.url()).href)
  await page.reload()
  const toStart = page.getByRole('button', { name: 'Go to the first page' })
  await toStart
    .or(page.getByRole('button', { name: 'Check my ballot' }))
    .first()
    .waitFor()
  if (await toStart.isVisible()) await toStart.click()
  await page.getByRole('button', { name: 'Check my ballot' }).click()
  await page.getByLabel('The file that you saved when you voted').setInputFiles({
    name: 'receipt.txt',
    mimeType: 'text/plain',
    buffer: readFileSync(receipt),
  })
  await page.getByRole('button', { name: 'Check', exact: true }).first().click()
  await page.getByRole('heading', { name: 'Your ballot counts' }).waitFor()
}

/** Records where the page sends something, and what. */
function watch(page: Page): { readonly origins: ReadonlySet<string>; text(): string } {
  const origins = new Set<string>()
  const texts: string[] = []
  page.on('request', (request) => {
    const url = request.url()
    // Files that the visitor saves.
    if (!url.startsWith('blob:')) origins.add(new URL(url).origin)
    texts.push(url, JSON.stringify(request.headers()), postedText(request))
  })
  return { origins, text: () => texts.join('\n') }
}

/** Returns everything that the page has stored, as text. */
async function storedBy(page: Page): Promise<string> {
  const cookies = await page.context().cookies()
  assert.deepEqual(cookies, [])
  return page.evaluate(async () => {
    const textOf = (value: unknown): string => {
      if (value instanceof ArrayBuffer || ArrayBuffer.isView(value))
        return new TextDecoder('latin1').decode(value as ArrayBufferView<ArrayBuffer>)
      return typeof value === 'string' ? value : JSON.stringify(value)
    }
    const all = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result)
        request.onerror = () => reject(request.error)
      })
    const found = [JSON.stringify([{ ...localStorage }, { ...sessionStorage }, history.state, location.href])]
    for (const { name = '' } of await indexedDB.databases()) {
      const database = await new Promise<IDBDatabase>((resolve, reject) => {
        const opening = indexedDB.open(name)
        opening.onsuccess = () => resolve(opening.result)
        opening.onerror = () => reject(opening.error)
      })
      for (const store of database.objectStoreNames) {
        const entries = database.transaction(store).objectStore(store)
        found.push(...(await all(entries.getAllKeys())).map(textOf))
        found.push(...(await all(entries.getAll())).map(textOf))
      }
      database.close()
    }
    return found.join('\n')
  })
}
