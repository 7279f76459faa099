/** A link opens its own election, and a screen stays true of its own ballot. Peers answer from the test's chain. */
import assert from 'node:assert/strict'
import { atHeading } from '../../support/browser/screen.ts'
import { ADA, COPY, openWithCodes } from '../../support/client/voters-with-codes.ts'
import { atSecond } from '../../support/ledger/changes.ts'
import { chooseYes, onTestChains, press, sees, start, textOf } from './on-chain.ts'

describe("the voters' page", () => {
  const visiting = onTestChains()

  it('opens the election of a link, also if its id looks like a voting code', () =>
    visiting(async (chain, page, open) => {
      const id = 'MyFirstTownVote'
      const translations = { de: { Bridge: 'Brücke' } }
      openWithCodes(chain, { translations }, { uuid: id, name: 'Bridge' })
      openWithCodes(chain, {}, { uuid: COPY, name: 'Pool', opensAt: atSecond(14) })

      await open(id)
      await atHeading(page, 'Bridge')
      await page.goto(new URL(`results.html#${id}`, page.url()).href)
      const href = await page.locator(`a[href^="./"][href*="${id}"]`).getAttribute('href')
      assert.equal(href, `./#${id}/`)
      await open(`${id}/`)
      await atHeading(page, 'Bridge')

      const sent: string[] = []
      page.on('request', (request) => sent.push(request.url() + request.postDataBuffer()))
      const plain = ADA.replaceAll('-', '')
      await open(plain)
      await press(page, 'Go to the first page')
      assert.ok(!sent.some((text) => text.replace(/#.*/, '').includes(plain)))
      await page.locator('#language').selectOption('de')
      await sees(page, 'Brücke', 'Pool')
    }))

  it('says that its ballot was replaced, when another tab has cast a later one', () =>
    visiting(async (chain, page, open) => {
      const link = `${openWithCodes(chain, {})}/${ADA}`
      await open(link)
      await start(page)
      await chooseYes(page)
      await page.locator('#cast').click()
      await sees(page, 'it counts', 'As of')
      const [tracker] = /[\w+/]{43}/.exec(await textOf(page))!

      const second = await page.context().newPage()
      await second.goto(`${page.url()}#${link}`)
      await start(second)
      await second.locator('main .actions button').first().click()
      await chooseYes(second)
      await second.locator('#cast').click()
      await sees(second, 'it counts')

      await atHeading(page, 'A later ballot counts instead of this one')
      assert.ok((await textOf(page)).includes(tracker))
    }))
})
