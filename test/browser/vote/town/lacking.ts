/** Every browser votes, or says why it cannot. */
import assert from 'node:assert/strict'
import type { Browser } from 'playwright-core'
import { LANGUAGES } from '../../../../apps/locales/languages.ts'
import { startChromium } from '../../../support/browser/chromium.ts'
import { atHeading } from '../../../support/browser/screen.ts'
import { INDEXED_DB, LOCKDOWN, takeAway } from '../../lockdown.ts'
import { aBrowser, toCheck, type VoteStage } from '../stage.ts'

/** Adds the tests of browsers that lack functions. */
export function describeLackingBrowsers(stage: VoteStage): void {
  async function voteWithout(names: readonly string[], browser: Browser = stage.browser): Promise<void> {
    const { town, open } = stage
    const ballots = async (): Promise<number> => (await town.client.turnout(open.uuid)).ballots
    const earlier = await ballots()
    const { page, complaints } = await aBrowser({ browser })
    await takeAway(page, names)
    await toCheck(page, stage, stage.code())
    assert.deepEqual(await page.evaluate((all) => all.filter((name) => name in window), names), [])
    await page.getByRole('button', { name: 'Cast my ballot' }).click()
    await page.getByRole('heading', { name: 'You have voted' }).waitFor()
    assert.equal(await ballots(), earlier + 1)
    await page.goto(`${town.pages[0]}results.html#${open.uuid}`)
    await atHeading(page, 'Town vote 2027')
    assert.deepEqual(complaints, [])
    await page.context().close()
  }

  it('votes and observes without IndexedDB', () => voteWithout(INDEXED_DB))

  it('votes and observes as in Lockdown Mode, with no compiler and with all storage blocked', async () => {
    const browser = await startChromium(['--js-flags=--jitless'])
    await voteWithout([...LOCKDOWN, 'localStorage'], browser).finally(() => browser.close())
  })

  it('names a missing function on both pages, and does not blame the servers', async () => {
    const { page } = await aBrowser(stage)
    await page.route(/\/(?:network|observing)-\w+\.js$/, (route) =>
      route.fulfill({ contentType: 'text/javascript', body: 'new NewerClass()' }),
    )
    for (const file of ['', 'results.html']) {
      await page.goto(stage.town.pages[0] + file)
      await page.getByText('This browser seems to lack a function').waitFor()
      await page.getByText('NewerClass is not defined').waitFor({ state: 'attached' })
      assert.equal(await page.getByText('No server answers').count(), 0)
    }
    await page.context().close()
  })

  it('says in every language what both pages need, if it understands no script', async () => {
    const visits = ['', 'results.html'].map(async (file) => {
      const { page } = await aBrowser(stage)
      await page.route(/\.js$/, (route) =>
        route.fulfill({ contentType: 'text/javascript', body: 'new syntax!' }),
      )
      await page.goto(stage.town.pages[0] + file)
      await page.getByText('JavaScript, and a browser from July 2023').waitFor()
      assert.equal(await page.locator('p[lang]:visible').count(), Object.keys(LANGUAGES).length)
      await page.context().close()
    })
    await Promise.all(visits)
  })
}
