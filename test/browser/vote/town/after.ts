/** What voters can check for themselves: their ballot, and their device. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { verifyChallenge } from '../../../../client/voting/challenge.ts'
import { verifyReceipt } from '../../../../client/voting/receipt.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { assertScreen, atHeading } from '../../../support/browser/screen.ts'
import { aBrowser, savedWith, toCheck, type VoteStage, voteElsewhere } from '../stage.ts'

const CAST = { name: 'Cast my ballot' }

/** Adds the tests of these checks. */
export function describeChecks(stage: VoteStage): void {
  it('give a receipt, store no voting code, and say by receipt or code whether the ballot still counts', async () => {
    const { page } = await aBrowser(stage)
    const code = stage.code()
    await toCheck(page, stage, code)
    assert.equal(page.url(), stage.town.pages[0], 'the code is not in the address')
    await page.getByRole('button', CAST).dblclick()
    await atHeading(page, 'You have voted')
    const receipt = await savedWith(page, 'Save the receipt')
    const { election, counts } = unwrap(verifyReceipt(receipt, stage.town.trust))
    assert.deepEqual([election, counts], [stage.open.uuid, true])

    const stored = await page.evaluate(() =>
      JSON.stringify([{ ...localStorage }, { ...sessionStorage }, history.state]),
    )
    assert.ok(stored.includes(stage.open.uuid))
    assert.doesNotMatch(stored, new RegExp(code), 'the voting code is stored')
    await page.goBack()
    await atHeading(page, 'You have voted')
    await page.reload()
    await atHeading(page, 'You have voted')

    await page.getByText('Do others use this device?').click()
    await page.getByRole('button', { name: 'Remove the receipt from this device' }).click()
    await page.getByRole('button', { name: 'Start' }).waitFor()
    assert.equal(await page.evaluate(() => localStorage.length), 0)
    await page.getByRole('button', { name: 'Check my ballot' }).click()
    await assertScreen(page, 'Check my ballot', 'check-ballot')
    await page
      .getByLabel('The file that you saved')
      .setInputFiles({ name: 'receipt.json', mimeType: '', buffer: Buffer.from(receipt) })
    await page.getByRole('button', { name: 'Check', exact: true }).first().click()
    await assertScreen(page, 'Your ballot counts', 'counts')
    await voteElsewhere(stage, code)
    await checkText(page, receipt)
    await assertScreen(page, 'A later ballot counts instead of this one', 'replaced')
    await checkText(page, receipt.slice(7))
    await page.getByRole('link', { name: 'This is not a complete receipt.' }).waitFor()
    await page.getByLabel('Your voting code').fill(code)
    await page.keyboard.press('Enter')
    await atHeading(page, 'A ballot with this voting code counts')
    await page.context().close()
  })

  it('open a ballot that proves what the device encrypted, and say of the next one that it counts only while it does', async () => {
    const { page } = await aBrowser(stage)
    const code = stage.code()
    await toCheck(page, stage, code)
    await page.getByText('Test this device').click()
    const commitment = await page.locator('details .exact').innerText()
    await page.getByRole('button', { name: 'Open this ballot as a test' }).click()
    await assertScreen(page, 'That was a test. You have not voted yet.', 'tested')
    const file = await savedWith(page, 'Save the test file')
    const { choices } = unwrap(verifyChallenge(file, { trust: stage.town.trust, commitment }))
    assert.deepEqual(
      choices.map(({ chosen }) => chosen),
      [['Yes'], [], ['Ada Müller']],
    )
    await page.getByRole('button', { name: 'Back to my choices' }).click()
    await page.getByRole('button', CAST).click()
    await atHeading(page, 'You have voted')

    await voteElsewhere(stage, code)
    await page.reload()
    await atHeading(page, 'A later ballot counts instead of this one')
    assert.doesNotMatch(await page.locator('main').innerText(), /and it counts|You can change your vote/)
    await page.getByRole('button', { name: 'Save the receipt' }).waitFor()
    await page.context().close()
  })
}

async function checkText(page: Page, text: string): Promise<void> {
  await page.getByRole('button', { name: 'Check another ballot' }).click()
  await page.getByLabel('Or the text of the receipt').fill(text)
  await page.getByRole('button', { name: 'Check', exact: true }).first().click()
}
