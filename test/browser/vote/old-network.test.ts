/** The pages of a network with many ended elections. */
import assert from 'node:assert/strict'
import { openWithCodes } from '../../support/client/voters-with-codes.ts'
import { addOldElections } from '../../support/ledger/many-drafts.ts'
import { onTestChains } from './on-chain.ts'

describe('the pages of an old network', () => {
  const visiting = onTestChains()

  it('load no ended election before "Start", and show observers earlier ones on demand', () =>
    visiting(async (chain, page, open) => {
      addOldElections(chain, 60)
      const { time } = chain.state.head
      openWithCodes(chain, {}, { opensAt: time + 10_000, closesAt: time + 20_000 })
      const hasOld: boolean[] = []
      await page.route(/\/elections\//, async (route) => {
        const response = await route.fetch()
        hasOld.push((await response.body()).includes('Old vote'))
        await route.fulfill({ response })
      })
      await open()
      await page.locator('#start').waitFor()
      await page.unrouteAll({ behavior: 'wait' })
      assert.deepEqual(hasOld, [false, false])
      await page.getByRole('link', { name: 'All votes' }).click()
      const old = page.getByRole('link', { name: 'Old vote' })
      for (const count of [19, 39]) {
        await old.nth(count - 1).waitFor()
        assert.equal(await old.count(), count)
        await page.getByRole('link', { name: 'Show earlier elections' }).click()
      }
      await old.nth(59).waitFor()
      assert.equal(await page.locator('#earlier').count(), 0)
    }))
})
