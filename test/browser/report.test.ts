/** The report of a real election, as a clerk opens it: in a browser, out of a file. */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Browser } from 'playwright-core'
import { LANGUAGES } from '../../apps/locales/index.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { requireChromium, startChromium } from '../support/browser/chromium.ts'
import { withChainCommands } from '../support/client/chain-commands.ts'
import { aDeclaredMayor } from '../support/client/declared.ts'
import { htmlErrors } from '../support/desk/html.ts'
import { HERE, psephosJson, requireBuild, startNode } from '../support/processes/processes.ts'

interface Demo {
  readonly election: string
  readonly result: readonly (readonly number[])[]
  readonly ballots: number
  readonly voters: number
}

describe('the report of the demo in a browser', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('T37 T38 is valid HTML with the figures of the result, asks nobody for anything, prints, and has no secret', () =>
    inTemporaryDirectory(async (directory) => {
      const network = join(directory, 'network')
      const home = join(network, 'node-1')
      const file = join(directory, 'report.html')
      const demo = await psephosJson<Demo>(['demo', '--validators', '1', '--voters', '5', '--out', directory])
      const node = await startNode(home, [], HERE)
      try {
        await psephosJson(['records', demo.election, '--html', file, '--home', home])
        const { result } = await psephosJson<Demo>(['election', 'result', demo.election, '--home', home])
        assert.deepEqual(result, demo.result)
      } finally {
        await node.stop()
      }
      const html = readFileSync(file, 'utf8')
      assert.deepEqual(await htmlErrors(html), [])
      const secrets = [network, join(home, 'keys')].flatMap((keys) =>
        readdirSync(keys)
          .filter((name) => /\.(?:key|seed)$/.test(name))
          .map((name) => readFileSync(join(keys, name), 'utf8').trim()),
      )
      assert.equal(secrets.length, 5)
      assert.ok(!secrets.some((secret) => html.includes(secret)))
      const browser = await startChromium()
      try {
        await readIn(browser, file, demo)
      } finally {
        await browser.close()
      }
    }))
})

describe('a declaration in a browser', () => {
  before(function () {
    requireChromium(this)
  })

  it('prints on one sheet in every language, also with twelve candidates', async () => {
    const { chain, uuid } = aDeclaredMayor()
    const browser = await startChromium()
    try {
      const page = await browser.newPage()
      await withChainCommands(chain, async ({ run, path }) => {
        for (const language of Object.keys(LANGUAGES)) {
          const file = path(`${language}.html`)
          await run('records', uuid, '--declaration', file, '--language', language)
          await page.goto(pathToFileURL(file).href)
          const border = await page
            .locator('.declared')
            .evaluate((box) => getComputedStyle(box).borderTopStyle)
          assert.equal(border, 'solid', 'the policy lets its own style pass')
          await page.locator('.votes tbody').evaluate((rows) => {
            while (rows.children.length < 12) rows.append(rows.children[0]!.cloneNode(true))
          })
          const pdf = (await page.pdf({ format: 'A4' })).toString('latin1')
          assert.equal(pdf.match(/\/Type\s*\/Page\b/g)?.length, 1, language)
        }
      })
    } finally {
      await browser.close()
    }
  })
})

/** Opens the file as somebody would who sees everything that it does. */
async function readIn(browser: Browser, file: string, demo: Demo): Promise<void> {
  const page = await browser.newPage()
  const asked: string[] = []
  const complaints: string[] = []
  await page.route('**', (route) => {
    asked.push(route.request().url())
    return route.continue()
  })
  page.on('console', (message) => complaints.push(message.text()))
  page.on('pageerror', (error) => complaints.push(String(error)))
  const url = pathToFileURL(file).href
  await page.goto(url)
  assert.deepEqual(asked, [url])
  assert.deepEqual(complaints, [])

  const numbersOf = async (selector: string): Promise<readonly number[]> =>
    (await page.locator(selector).allInnerTexts()).map((text) => Number.parseInt(text, 10))
  const counts = await numbersOf('.votes td:nth-child(2)')
  // The tally has blank votes first. The report sorts the answers by votes, and shows blank votes last.
  const [blank, ...votes] = demo.result[0]!
  assert.deepEqual(counts, [...votes.sort((one, other) => other - one), blank])
  const turnout = await numbersOf('section:nth-of-type(2) td')
  assert.deepEqual(turnout, [demo.voters, demo.voters, demo.ballots, demo.ballots - demo.voters])
  assert.match(await page.locator('.verdict').innerText(), /not declared it yet\. All 18 checks passed\.$/)
  assert.equal(await page.locator('.checks tbody tr').count(), 18)

  const border = await page.locator('.verdict').evaluate((box) => getComputedStyle(box).borderTopStyle)
  assert.equal(border, 'solid', 'the policy lets its own style pass')
  const isWide = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)
  assert.equal(isWide, false)
  for (const format of ['A4', 'Letter']) {
    const pdf = (await page.pdf({ format, preferCSSPageSize: false })).toString('latin1')
    const pages = pdf.match(/\/Type\s*\/Page\b/g)?.length ?? 0
    assert.ok(pages >= 3 && pages <= 12, `${pages} pages on ${format}`)
  }
}
