/** Several voters use one browser, one after the other. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { letterLink } from '../../../../client/voting/letter-link.ts'
import { atHeading } from '../../../support/browser/screen.ts'
import { aBrowser, toCheck, type VoteStage } from '../stage.ts'

const START = { name: 'Start', exact: true }
const textOf = (page: Page): Promise<string> => page.locator('main').innerText()

/** Adds the tests of a shared device. */
export function describeSharedDevice(stage: VoteStage): void {
  const linkOf = (code: string): string => letterLink(stage.town.pages[0]!, stage.open.uuid, code)

  /** Returns the tracking number. */
  async function vote(page: Page, code: string): Promise<string> {
    await toCheck(page, stage, code)
    await page.getByText('alone could read every ballot: node-1').waitFor()
    await page.getByRole('button', { name: 'Cast my ballot' }).click()
    await atHeading(page, 'You have voted')
    return page.locator('.facts .exact').innerText()
  }

  it('starts afresh for the link of another voter, keeps the receipt of each, and tells a voter without a link nothing', async () => {
    const { page } = await aBrowser(stage)
    const [ada, ben] = [stage.code(), stage.code()]
    const first = await vote(page, ada)
    await page.goto(linkOf(ben))
    await page.getByRole('button', START).waitFor()
    assert.doesNotMatch(await textOf(page), /voted|receipt/)
    await page.goBack()
    await page.getByRole('button', START).waitFor()
    assert.notEqual(await vote(page, ben), first)
    await page.goto(linkOf(ada))
    await page.getByRole('button', { name: 'Show my receipt' }).click()
    await page.getByText(first).waitFor()

    const next = await page.context().newPage()
    await next.goto(stage.town.pages[0]!)
    await next.getByText('Somebody has voted on this device').waitFor()
    assert.doesNotMatch(await textOf(next), /You have voted/)
    await page.context().close()
  })

  it('still opens a receipt that was stored without its owner', async () => {
    const { page } = await aBrowser(stage)
    const stored = [{ election: stage.open.uuid, arrived: { tracker: 'EarlierTracker', time: 1 } }]
    await page.addInitScript((text) => localStorage.setItem('psephos-receipts', text), JSON.stringify(stored))
    await page.goto(linkOf(stage.code()))
    await page.getByRole('button', { name: 'That was me' }).click()
    await page.getByText('EarlierTracker').waitFor()
    await page.context().close()
  })

  it("takes the code of a link instead of another voter's key, and says that the link stays in the history", async () => {
    const { page } = await aBrowser(stage)
    const key = { election: stage.open.uuid, code: stage.code(), nonce: '', entry: '', hidesWhoVotes: false }
    const stored = JSON.stringify([{ ...key, desks: [], receipts: [{}] }])
    await page.addInitScript((text) => localStorage.setItem('psephos-keys', text), stored)
    const code = stage.code()
    await page.goto(linkOf(code))
    await page.getByRole('button', START).click()
    assert.equal(await page.getByLabel('Your voting code').inputValue(), code)
    await page.getByText('Do others use this device?').click()
    await page.getByText('stays in the browser’s history').waitFor()
    await page.goto(linkOf(code))
    await page.getByRole('button', { name: 'Use the key on this device' }).click()
    await page.getByRole('button', { name: 'Vote with another voting code' }).waitFor()
    await page.context().close()
  })
}
