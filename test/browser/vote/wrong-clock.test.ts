/** The pages on a device whose clock is wrong, and behind a mail filter that changes links. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { letterLink } from '../../../client/index.ts'
import { HERE } from '../../e2e/processes.ts'
import { DRAFT } from '../../e2e/town.ts'
import { startChromium } from '../chromium.ts'
import { shiftNow } from '../clock.ts'
import { anHourAgo, openAtPresent } from '../past.ts'
import { aroundTests } from '../suite.ts'
import { aTownWithPages } from '../town.ts'
import { atHeading } from './screen.ts'
import { aBrowser, type Stage } from './stage.ts'

const DAY_MS = 86_400_000

describe("a voter's device", () => {
  let stage: Stage
  aroundTests((runTests) =>
    anHourAgo(async (directory, skipTo) => {
      const starting = aTownWithPages(join(directory, 'town'), 4, undefined, undefined, [], HERE)
      const [browser, town] = await Promise.all([startChromium(), starting])
      try {
        const open = await openAtPresent(town, skipTo, 8)
        const codes = [...open.credentials]
        stage = { town, browser, open, code: () => codes.pop()! }
        await runTests()
      } finally {
        await browser.close()
        await town.close()
      }
    }),
  )

  for (const [clock, aheadMs] of Object.entries({ slow: -DAY_MS, fast: DAY_MS }))
    it(`votes, warns in the last half hour only, and observes with a clock that is a day ${clock}`, async () => {
      const { town, open, code } = stage
      const { page } = await aBrowser(stage)
      const press = (name: string): Promise<void> => page.getByRole('button', { name }).click()
      await page.addInitScript(shiftNow, aheadMs)
      await page.goto(letterLink(town.pages[0]!, open.uuid, code()))
      await press('Start')
      await press('Continue')
      await page.getByLabel('Yes').check()
      assert.equal(await page.getByText('The vote ends soon').count(), 0)
      await page.evaluate(shiftNow, 31 * 60_000)
      await press('Continue')
      await page.getByText('The vote ends soon').waitFor()
      await press('Cast my ballot')
      await atHeading(page, 'You have voted')
      await page.goto(`${town.pages[0]}results.html`)
      await page.getByText(DRAFT.name).first().waitFor()
      await page.context().close()
    })

  it('reaches the first page by a link with %23, and drops the voting code', async () => {
    const { town, open, code } = stage
    const { page } = await aBrowser(stage)
    await page.goto(letterLink(town.pages[0]!, open.uuid, code()).replace('#', '%23'))
    await page.getByRole('button', { name: 'Start' }).waitFor()
    assert.deepEqual([page.url(), await page.evaluate(() => document.referrer)], [town.pages[0], ''])
    await page.context().close()
  })
})
