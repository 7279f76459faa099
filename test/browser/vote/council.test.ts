/** An election with 30 candidates, pictures and statements, from a draft file to the report of a real node. */

import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { verifyChallenge } from '../../../client/voting/challenge.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { fromUtf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { resultOf } from '../../../core/ledger/record/result.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { skippingPages } from '../../support/browser/clock.ts'
import { anHourAgo, openAtPresent } from '../../support/browser/past.ts'
import { assertVotersScreen, atHeading, axeViolations } from '../../support/browser/screen.ts'
import { aTownWithPages, type PagesTown } from '../../support/browser/town.ts'
import { htmlErrors } from '../../support/desk/html.ts'
import { aCouncil, aDocument, saveCouncilFiles } from '../../support/ledger/appearance.ts'
import { psephosJson, requireBuild } from '../../support/processes/processes.ts'
import { DRAFT, skipToResult } from '../../support/processes/town.ts'
import { aBrowser, savedWith } from './stage.ts'

const CANDIDATES = 30

describe('an election with 30 candidates in random order', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it("T37 T38 looks like the town's own, counts the clicked candidate, and has a report without secrets or requests", () =>
    anHourAgo(async (directory, skipTo) => {
      const town = await aTownWithPages(join(directory, 'town'), 1)
      const browser = await startChromium()
      try {
        const council = aCouncil(CANDIDATES)
        saveCouncilFiles(council, town.directory)
        const { uuid, credentials } = await openAtPresent(town, skipTo, 2, { ...DRAFT, ...council.fields })
        const { page, complaints } = await aBrowser({ browser }, { colorScheme: 'dark' })
        await page.goto(letterLink(town.pages[0]!, uuid, credentials[0]!))
        await assertLetterhead(page)
        const name = await choose(page)
        await testAndCast(page, town, name)

        const record = await skipToResult(town, uuid, skippingPages(browser, skipTo))
        // The blank votes come first.
        const votes = Array.from({ length: 1 + CANDIDATES }, (_, i) => (name === `Candidate ${i}` ? 1n : 0n))
        assert.deepEqual(resultOf(record), [votes])
        await page.goto(`${town.pages[0]}results.html#${uuid}`)
        await assertLetterhead(page)

        const report = join(directory, 'report.html')
        await psephosJson(['records', uuid, '--html', report, '--home', town.homes[0]!])
        await assertReportFile(report, town)
        await assertReportPage(page, report)
        assert.deepEqual(complaints, [])
      } finally {
        await browser.close()
        await town.close()
      }
    }))
})

async function assertLetterhead(page: Page): Promise<void> {
  await page.locator('header .logo.is-painted').waitFor()
  assert.equal(await page.locator('header p').innerText(), 'Town of Marathon')
  assert.equal(
    await page.locator('header').evaluate((head) => getComputedStyle(head).borderTopColor),
    'rgb(29, 79, 145)',
  )
  assert.deepEqual(await axeViolations(page), [])
}

/** Reads about a candidate who is not in the draft's place, and chooses that one. Returns the name. */
async function choose(page: Page): Promise<string> {
  const next = page.getByRole('button', { name: 'Continue' })
  const names = page.locator('.profile .choice')
  await page.getByRole('button', { name: 'Start' }).click()
  await next.click()
  await page
    .locator('.portrait.is-painted')
    .nth(CANDIDATES - 1)
    .waitFor()
  assert.equal(await savedWith(page, 'download PDF'), fromUtf8(aDocument()))
  const order = await names.allInnerTexts()
  const place = order.findIndex((name, i) => name !== `Candidate ${i + 1}`)
  const name = order[place] ?? assert.fail("the order is the draft's")
  await assertVotersScreen(page, 'council')
  await page.emulateMedia({ colorScheme: 'light' })

  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  const profile = page.locator('.profile').nth(place)
  await profile.locator('summary').click()
  await profile.locator('.portrait').click()
  await profile.getByRole('link', { name: 'My programme (example.org)' }).waitFor()
  assert.equal(await profile.locator('strong').innerText(), `${Number(name.split(' ')[1]) + 1} years`)
  await profile.getByText('its server sees your visit').waitFor()
  assert.deepEqual(requests, [])
  assert.deepEqual(await axeViolations(page), [])

  await next.click()
  await page.getByRole('button', { name: 'Change' }).click()
  assert.deepEqual(await names.allInnerTexts(), order)
  await next.click()
  return name
}

async function testAndCast(page: Page, { trust }: PagesTown, name: string): Promise<void> {
  assert.equal(await page.locator('.answers li').innerText(), name)
  await page.getByText('Test this device').click()
  await page.getByRole('button', { name: 'Open this ballot as a test' }).click()
  const file = await savedWith(page, 'Save the test file')
  const commitment = await page.locator('.exact').innerText()
  assert.deepEqual(unwrap(verifyChallenge(file, { trust, commitment })).choices[0]?.chosen, [name])
  await page.getByRole('button', { name: 'Back to my choices' }).click()
  await page.getByRole('button', { name: 'Cast my ballot' }).click()
  await atHeading(page, 'You have voted')
}

/** Checks that the report is valid HTML, and has no key of the offices or the node. */
async function assertReportFile(file: string, { directory, homes }: PagesTown): Promise<void> {
  const html = readFileSync(file, 'utf8')
  assert.deepEqual(await htmlErrors(html), [])
  const secrets = [directory, join(homes[0]!, 'keys')].flatMap((keys) =>
    readdirSync(keys)
      .filter((name) => /\.(?:key|seed)$/.test(name))
      .flatMap((name) => readFileSync(join(keys, name), 'utf8').match(/[0-9a-f]{64}/g) ?? []),
  )
  assert.ok(secrets.length >= 5, `only ${secrets.length} keys were found`)
  assert.ok(!secrets.some((secret) => html.includes(secret)))
}

/** Checks that the report loads nothing, has the letterhead and the figures, and prints. */
async function assertReportPage(page: Page, file: string): Promise<void> {
  await page.goto('about:blank')
  await page.setViewportSize({ width: 1280, height: 720 })
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  const url = pathToFileURL(file).href
  await page.goto(url)
  assert.deepEqual(
    asked.filter((one) => !one.startsWith('data:')),
    [url],
  )
  assert.equal(await page.locator('.letterhead').innerText(), 'Town of Marathon')
  assert.equal(await page.evaluate(() => document.images[0]?.naturalWidth), 128)

  const numbersOf = async (selector: string): Promise<readonly number[]> =>
    (await page.locator(selector).allInnerTexts()).map((text) => Number.parseInt(text, 10))
  // The report sorts the answers by votes, and shows blank votes last.
  assert.deepEqual(await numbersOf('.votes td:nth-child(2)'), [1, ...Array(CANDIDATES).fill(0)])
  // Voters on the roll, voters who voted, ballots, and replaced ballots.
  assert.deepEqual(await numbersOf('section:nth-of-type(2) td'), [2, 1, 1, 0])
  assert.match(await page.locator('.verdict').innerText(), /not declared it yet\. All 18 checks passed\.$/)
  assert.equal(await page.locator('.checks tbody tr').count(), 18)

  const border = await page.locator('.verdict').evaluate((box) => getComputedStyle(box).borderTopStyle)
  assert.equal(border, 'solid', 'the policy lets its own style pass')
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth), false)
  for (const format of ['A4', 'Letter']) {
    const pdf = (await page.pdf({ format, preferCSSPageSize: false })).toString('latin1')
    const pages = pdf.match(/\/Type\s*\/Page\b/g)?.length ?? 0
    assert.ok(pages >= 3 && pages <= 12, `${pages} pages on ${format}`)
  }
}
