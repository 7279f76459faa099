/** A removed picture and a disposal on the voters' and the observers' page. Peers answer from the test's chain. */
import assert from 'node:assert/strict'
import type { Page } from 'playwright-core'
import { axeViolations } from '../../support/browser/screen.ts'
import { ADA } from '../../support/client/voters-with-codes.ts'
import { aCouncil, aCouncilDraft } from '../../support/ledger/appearance.ts'
import * as disposals from '../../support/ledger/disposals.ts'
import { agreeOn, declaring, decryptBy } from '../../support/ledger/endings.ts'
import * as build from '../../support/ledger/ledger-builders.ts'
import { onTestChains, press, sees, start, textOf } from './on-chain.ts'

async function observe(page: Page, link: string, ...texts: readonly string[]): Promise<void> {
  const address = new URL(`results.html#${link}`, page.url()).href
  await page.goto('about:blank')
  await page.goto(address)
  await sees(page, ...texts)
  assert.deepEqual(await axeViolations(page), [])
}

describe('the pages, when records end', () => {
  const onChain = onTestChains()

  it('take a ballot after a picture was removed, and check its receipt after the disposal', () =>
    onChain(async (chain, page, open) => {
      const council = { ...aCouncil(3, { randomOrder: false, blank: false }), separatesPictures: true }
      const uuid = build.anOpenElection(chain, { draft: aCouncilDraft(council), code: ADA })
      disposals.enact(chain, disposals.aFileRemoval(chain, uuid, 1, [2]))
      disposals.enact(chain, disposals.aFileRemoval(chain, uuid, 2))

      await open(uuid)
      await start(page, ADA)
      await sees(page, 'Picture removed', 'A picture or statement was removed')
      await page.locator('.portrait.is-painted').nth(1).waitFor()
      assert.equal(await page.locator('.profile:has(.is-removed)').getByLabel('Candidate 2').count(), 2)
      await page.locator('#document').click()
      await sees(page, 'This document was removed')
      assert.deepEqual(await axeViolations(page), [])
      await page.locator('#answer-2').check()
      await press(page, 'Continue')
      await press(page, 'Cast')
      await sees(page, 'Your receipt')
      const receipt = await page.evaluate(
        () => JSON.parse(localStorage['psephos-receipts'])[0].arrived.receipt,
      )

      for (const voter of [0, 1])
        build.extend(chain, [build.cast(build.aBallot(build.beleniosOf(chain, uuid), voter, [[1, 0, 0]]))])
      build.closeElection(chain, uuid)
      decryptBy(chain, uuid)
      agreeOn(chain, uuid, declaring())
      disposals.scheduleDisposal(chain, uuid)
      await observe(page, uuid, 'have decided to delete', 'Signed by', 'keep no dossier', 'Recount here')
      build.extend(chain, [disposals.aHold(chain, uuid, 'registrar 3')])
      await observe(page, uuid, 'placed a hold', 'A court case')

      build.extend(chain, [disposals.aHold(chain, uuid, 'registrar 3', { isLifting: true })])
      build.extend(
        chain,
        ['registrar 1', 'registrar 2'].map((name) =>
          disposals.aDisposalSignature(chain, uuid, name, new Uint8Array(32).fill(7)),
        ),
      )
      disposals.finishDisposal(chain, uuid)
      await observe(page, uuid, 'the network deleted', 'for the saved dossier', 'Candidate 1')
      assert.doesNotMatch(await textOf(page), /Recount here/)
      await observe(page, `${uuid}/records`, 'were disposed of')
      await observe(page, `${uuid}/recount`, 'As the registrars decided')
      await observe(page, 'keepers/2', 'Deleted entries')

      await open(uuid)
      await sees(page, 'the network deleted')
      await press(page, 'Check')
      await page.locator('#receipt-text').fill(receipt)
      await page.locator('form:has(#receipt-text) button').click()
      await sees(page, 'This receipt is genuine', 'can no longer be looked up')
    }, build.aChainOfVersion(7)))
})
