/** What voters read when something is wrong: mistakes, lost connections, and votes that are not open. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { IDLE_MS } from '../../../apps/pages/vote/forgetting.ts'
import { OUTAGE_PAUSE_MS } from '../../../apps/pages/vote/outage.ts'
import { asResult } from '../../../client/error.ts'
import { READ_AWAY_MS } from '../../../client/limits.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { unwrap } from '../../../core/base/result.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { skippingPages } from '../../support/browser/clock.ts'
import {
  assertScreen,
  assertTree,
  assertVotersScreen,
  atHeading,
  loadLanguages,
} from '../../support/browser/screen.ts'
import { aRoll, skipToOpening, skipToResult } from '../../support/processes/town.ts'
import { press, tabTo } from './keyboard.ts'
import {
  aBrowser,
  aLateVoter,
  makeOtherVotes,
  type OtherVotes,
  onStage,
  savedWith,
  toCheck,
  voteElsewhere,
} from './stage.ts'

const CAST = { name: 'Cast my ballot' }
const CONTINUE = { name: 'Continue' }

/** Lets a ballot reach the node, but no proof reach the page. */
async function loseProofs(page: Page): Promise<void> {
  await page.route(/\/cast\//, (route) =>
    route
      .fetch()
      .finally(() => route.abort())
      .catch(() => undefined),
  )
  await page.route(/\/ballot\//, (route) => route.abort())
}

describe("the voters' page in trouble", () => {
  let others: OtherVotes
  const stage = onStage(async (town, skipTo) => {
    others = await makeOtherVotes(town, skipTo)
  })

  it('names a mistake in the code, leaves the code where it is, and leads to it', async () => {
    const { page } = await aBrowser(stage)
    const { pages } = stage.town
    await page.goto(`${pages[0]}#${stage.open.uuid}`)
    await page.getByRole('button', { name: 'Start' }).click()
    const field = page.getByLabel('Your voting code')
    const foreign = others.short.credentials[1]!
    for (const [typed, mistake] of [
      [foreign.slice(1), /22 letters and digits, and you typed 21/],
      [foreign.replace(/^./, '0'), /Group 1 has the character “0”/],
      [foreign, /not on the list of voters/],
    ] as const) {
      await field.fill(typed)
      await page.keyboard.press('Enter')
      await page.getByRole('link', { name: mistake }).waitFor()
      assert.equal(await page.evaluate(() => document.activeElement?.id), 'mistakes')
      assert.match(await page.title(), /^Error: /)
      assert.equal(await field.inputValue(), typed)
    }
    await assertScreen(page, 'Your voting code', 'code-mistake')
    await press(page, 'Tab')
    await page.keyboard.press('Enter')
    assert.equal(await page.evaluate(() => document.activeElement?.id), 'code')
    assert.equal(new URL(page.url()).hash, '', 'the link to the field does not change the address')
    await page.context().close()
  })

  it('objects to one answer too many on "Continue", and keeps the choices when the voter goes back', async () => {
    const { page } = await aBrowser(stage)
    await toCheck(page, stage, stage.code())
    await page.goBack()
    await page.goBack()
    await atHeading(page, 'Which projects come next?')
    for (const answer of ['A school', 'A park', 'A library', 'Bicycle lanes']) {
      await tabTo(page, answer)
      await press(page, 'Space')
    }
    assert.equal(await page.getByRole('status').innerText(), '4 of 3 chosen')
    await page.keyboard.press('Enter')
    await assertScreen(page, 'Which projects come next?', 'too-many-answers')
    await press(page, 'Tab')
    await page.keyboard.press('Enter')
    assert.equal(await press(page, 'Space'), 'A school')
    await page.keyboard.press('Enter')
    await atHeading(page, 'Who shall lead the council?')
    await page.goBack()
    await page.goBack()
    await atHeading(page, 'Shall the bridge be built?')
    assert.ok(await page.getByLabel('Yes').isChecked())
    await page.context().close()
  })

  it('says that nobody knows yet when the connection breaks, and ends well as soon as it is back', async () => {
    const { page } = await aBrowser(stage)
    await page.clock.install()
    await toCheck(page, stage, stage.code())
    for (const state of ['casting', 'unknown']) await loadLanguages(page, state)
    await page.context().setOffline(true)
    // The first text lasts only ten seconds. The clock can only pause in the future, and axe needs it to run.
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000)
    await page.getByRole('button', CAST).click()
    await assertTree(page, 'casting')
    await page.clock.resume()
    await assertVotersScreen(page, 'casting')
    await page.clock.fastForward(11_000)
    await page.getByRole('status').filter({ hasText: 'not connected to the internet' }).waitFor()
    await page.clock.fastForward(60_000)
    await assertScreen(page, 'We do not know yet whether you have voted', 'unknown')
    assert.equal(await press(page, 'Tab'), 'Check again')
    await page.context().setOffline(false)
    await page.locator('.done').waitFor()
    await page.context().close()
  })

  it('does not cast choices that the voter is still changing when the connection comes back', async () => {
    const { page } = await aBrowser(stage)
    await page.clock.install()
    await toCheck(page, stage, stage.code())
    await page.context().setOffline(true)
    await page.getByRole('button', CAST).click()
    await atHeading(page, 'Your ballot is being cast')
    await page.clock.fastForward(11_000)
    await page.getByRole('status').filter({ hasText: 'not connected to the internet' }).waitFor()
    await page.clock.fastForward(60_000)
    await atHeading(page, 'We do not know yet whether you have voted')
    await page.goBack()
    await page.locator('#change-1').click()
    await page.getByLabel('No', { exact: true }).check()
    await page.evaluate(() => dispatchEvent(new Event('online')))
    assert.match(await page.locator('h1').innerText(), /Shall the bridge be built/)
    await page.context().close()
  })

  it('says so, too, when all peers stop, and neither loses nor doubles the vote when they are back', async () => {
    const { town, open } = stage
    const counted = async (): Promise<readonly [ballots: number, voted: number]> => {
      const { ballots, voted } = (await town.client.election(open.uuid)).record
      return [ballots, voted]
    }
    // The first ballot does not arrive. The second one does, but the page gets no answer.
    for (const hasArrived of [false, true]) {
      const { page } = await aBrowser(stage)
      await page.clock.install()
      await toCheck(page, stage, stage.code())
      const [ballots, voted] = await counted()
      if (hasArrived) await loseProofs(page)
      else await town.kill(0)
      await page.getByRole('button', CAST).click()
      await atHeading(page, 'Your ballot is being cast')
      if (hasArrived) {
        await asResult(town.client.waitFor(open.uuid, (record) => record.ballots > ballots, MAX_WAIT_MS))
        await town.kill(0)
      }
      await page.clock.fastForward(11_000)
      await page.getByRole('status').filter({ hasText: 'is taking longer than usual' }).waitFor()
      await page.clock.fastForward(60_000)
      await atHeading(page, 'We do not know yet whether you have voted')
      assert.equal(await press(page, 'Tab'), 'Check again')
      await page.unrouteAll()
      await town.start(0)
      // The page goes on by itself.
      await page.clock.fastForward(2 * OUTAGE_PAUSE_MS)
      await page.locator('.done').waitFor()
      assert.deepEqual(await counted(), [ballots + 1, voted + 1])
      await page.context().close()
    }
  })

  it('finds a ballot that arrived after the page was closed', async () => {
    const { page } = await aBrowser(stage)
    await toCheck(page, stage, stage.code())
    await loseProofs(page)
    await Promise.all([
      page.waitForEvent('requestfailed', (request) => request.url().includes('/cast/')),
      page.getByRole('button', CAST).click(),
    ])
    await page.close()
    const next = await page.context().newPage()
    await next.goto(`${stage.town.pages[0]}#${stage.open.uuid}`)
    // Without a link, the page cannot tell who has opened it.
    await next.getByRole('button', { name: 'That was me' }).click()
    await atHeading(next, 'You have voted')
    await next.context().close()
  })

  it('sends the ballot of a closed page again, and asks for nothing', async () => {
    const { page } = await aBrowser(stage)
    const code = stage.code()
    await toCheck(page, stage, code)
    await page.route(/\/(?:cast|submit)\//, (route) => route.abort())
    await page.getByRole('button', CAST).click()
    await page.waitForFunction(() => localStorage.getItem('psephos-receipts')?.includes('"sent"'))
    const next = await page.context().newPage()
    await page.close()
    await next.goto(`${stage.town.pages[0]}#${stage.open.uuid}/${code}`)
    await atHeading(next, 'You have voted')
    const receipt = await savedWith(next, 'Save the receipt')
    assert.equal(unwrap(verifyReceipt(receipt, stage.town.trust)).counts, true)
    await next.context().close()
  })

  it('says after a reload that nothing was cast, and replaces the ballot of a used code only on request', async () => {
    const { page } = await aBrowser(stage)
    const code = stage.code()
    await toCheck(page, stage, code)
    await page.reload()
    await page.getByText('You have not voted yet.').waitFor()
    await assertScreen(page, 'Town vote', 'interrupted')
    await toCheck(page, stage, code)
    await page.getByRole('button', CAST).click()
    await atHeading(page, 'You have voted')

    const { page: other } = await aBrowser(stage)
    await other.goto(`${stage.town.pages[0]}#${stage.open.uuid}/${code}`)
    await other.getByRole('button', { name: 'Start' }).click()
    await other.getByRole('button', CONTINUE).click()
    await assertScreen(other, 'You have already voted', 'already-voted')
    await other.getByRole('button', { name: 'Change my vote' }).click()
    await other.getByLabel('No', { exact: true }).check()
    await other.getByRole('button', CONTINUE).click()
    await atHeading(other, 'Which projects come next?')
    await other.getByRole('button', CONTINUE).click()
    await other.getByLabel('Ada Müller').check()
    await other.getByRole('button', CONTINUE).click()
    await other.getByText('This ballot will replace the one that you cast before.').waitFor()
    await other.getByRole('button', CAST).click()
    await atHeading(other, 'You have voted')
    await page.goto(`${stage.town.pages[0]}#${stage.open.uuid}`)
    await assertScreen(page, 'Town vote', 'start-after-voting')
    // Later, the address of another vote leads to the same ballot.
    await page.getByRole('button', { name: 'Show my receipt' }).click()
    const tracker = await page.locator('dd .exact').innerText()
    await page.goto(`${stage.town.pages[0]}#${others.short.uuid}`)
    await atHeading(page, 'Short vote')
    await page.getByRole('button', { name: 'Check my ballot' }).click()
    await page.getByLabel('Or the text of the receipt').fill(`${tracker.slice(0, 20)} ${tracker.slice(20)}`)
    await page.getByRole('button', { name: 'Check', exact: true }).first().click()
    await atHeading(page, 'A later ballot counts instead of this one')
    await page.getByText('Town vote 2027').waitFor()
    await page.getByRole('button', { name: 'Check another ballot' }).click()
    await page.getByLabel('Your voting code').fill(code)
    await page.keyboard.press('Enter')
    await atHeading(page, 'A ballot with this voting code counts')

    await other.goto(`${stage.town.pages[0]}#${stage.open.uuid}/${code}`)
    for (const name of ['Change my vote', 'Continue', 'Change my vote'])
      await other.getByRole('button', { name }).click()
    await other.getByLabel('No', { exact: true }).check()
    await other.reload()
    await atHeading(other, 'Town vote')
    await other.getByText('Somebody has voted on this device').waitFor()
    await other.getByText('any choices that you had not cast').waitFor()
    await page.context().close()
    await other.context().close()
  })

  it('T27 tells a voter that another ballot has arrived meanwhile, and keeps or replaces it on request', async () => {
    const [{ page }, { page: keeping }] = [await aBrowser(stage), await aBrowser(stage)]
    const code = stage.code()
    await toCheck(page, stage, code)
    await toCheck(keeping, stage, code)
    await voteElsewhere(stage, code)
    await keeping.getByRole('button', CAST).click()
    await keeping.getByRole('button', { name: 'Keep the other ballot' }).click()
    await keeping.getByText('A ballot with your voting code has arrived, and it counts.').waitFor()
    await keeping.context().close()

    await page.getByRole('button', CAST).click()
    await atHeading(page, 'Your ballot was not cast')
    await page.getByText('Another ballot with your voting code has arrived meanwhile').waitFor()
    await page.getByRole('button', { name: 'Replace it with this ballot' }).click()
    await atHeading(page, 'You have voted')
    const receipt = await savedWith(page, 'Save the receipt')
    assert.equal(unwrap(verifyReceipt(receipt, stage.town.trust)).counts, true)
    await page.context().close()
  })

  it('goes on by itself when the servers answer again, and names a site of another network', async () => {
    const { page } = await aBrowser(stage)
    await page.clock.install()
    const address = `${stage.town.pages[0]}#${stage.open.uuid}`
    await page.route(/\/psephos\//, (route) => route.abort())
    await page.goto(address)
    await page.getByText('No server answers.').waitFor()
    await assertScreen(page, 'This did not work', 'no-server')
    await page.unrouteAll()
    await page.clock.fastForward(2 * OUTAGE_PAUSE_MS)
    await page.getByRole('button', { name: 'Start' }).click()
    await page.getByLabel('Your voting code').fill(stage.code())
    await page.route(/\/psephos\//, (route) => route.abort())
    await page.keyboard.press('Enter')
    while (!(await page.locator('#outage').isVisible())) await page.clock.fastForward(READ_AWAY_MS / 10)
    await assertScreen(page, 'Your voting code', 'code-in-outage')
    await page.unrouteAll()
    await page.clock.fastForward(2 * OUTAGE_PAUSE_MS)
    await atHeading(page, 'Shall the bridge be built?')
    // The voter may have left meanwhile, so the page does not keep the code.
    await page.clock.fastForward(IDLE_MS)
    await atHeading(page, 'Town vote')
    await page.route(/\/site\.json/, async (route) => {
      const site = (await (await route.fetch()).json()) as object
      await route.fulfill({ json: { ...site, network: 'f'.repeat(64) } })
    })
    await page.reload()
    await page.getByText('a different voting network').waitFor()
    await page.context().close()
  })

  it('says when a vote begins, that it is abandoned, and that it has ended while the voter was deciding', async () => {
    const { page } = await aBrowser(stage)
    const site = stage.town.pages[0]!
    const late = await aLateVoter(stage.browser, site, others.short.credentials[0]!)
    await page.goto(`${site}#${others.later}`)
    await assertScreen(page, 'Later vote', 'not-begun')
    await page.goto(`${site}#${others.abandoned}`)
    await assertScreen(page, 'Abandoned vote', 'abandoned')
    await skipToResult(stage.town, others.short.uuid, skippingPages(stage.browser, others.skipTo))
    await late.getByRole('button', CAST).click()
    await assertScreen(late, 'Your ballot was not cast', 'ended-meanwhile')
    await late.getByRole('button', { name: 'Go to the first page' }).click()
    await assertScreen(late, 'Short vote', 'over')
    await page.context().close()
    await late.context().close()
  })

  it('offers to vote when the vote begins, on a page that was opened earlier', async () => {
    const { page } = await aBrowser(stage)
    await aRoll(stage.town, others.later, 2)
    await page.clock.install({ time: Date.now() })
    await page.goto(`${stage.town.pages[0]}#${others.later}`)
    await page.getByText('This vote has not begun yet.').waitFor()

    await skipToOpening(stage.town, others.later, others.skipTo)
    await page.clock.setSystemTime(Date.now())
    await page.clock.fastForward(70_000)
    await page.getByRole('button', { name: 'Start' }).waitFor()
    await page.context().close()
  })
})
