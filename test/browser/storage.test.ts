import assert from 'node:assert/strict'
import type { Browser, Page } from 'playwright-core'
import { startChromium } from '../support/browser/chromium.ts'
import { eventually } from '../support/contract/transport-suite.ts'
import type { ContractPage } from './contract-page.ts'
import { callsOf, filesOf } from './pages.ts'
import { type LoopbackSite, policyOf, serve } from './site.ts'

describe('IndexedDB in Chromium', () => {
  let browser: Browser
  let site: LoopbackSite
  before(async () => {
    browser = await startChromium()
    site = await serve(await filesOf('test/browser/contract-page.ts'), policyOf([]))
  })
  after(async () => {
    await site?.close()
    await browser?.close()
  })
  const aPage = async (of: { newPage(): Promise<Page> }): Promise<Page> => {
    const page = await of.newPage()
    await page.goto(site.origin)
    return page
  }

  it('does all that the contract of databases asks', async () => {
    const outcomes = await callsOf<ContractPage>(await aPage(browser)).run()
    assert.ok(outcomes.length >= 18, `${outcomes.length} behaviours`)
    assert.deepEqual(
      outcomes.filter(({ failure }) => failure !== undefined),
      [],
    )
  })

  it('is open in one page at a time, until that one is left', async () => {
    const context = await browser.newContext()
    const first = await aPage(context)
    const second = callsOf<ContractPage>(await aPage(context))
    assert.equal(await callsOf<ContractPage>(first).hold('one'), undefined)
    assert.equal(await second.hold('one'), 'locked')
    assert.equal(await second.hold('other'), undefined)
    await first.close()
    await eventually('the lock is free', async () => (await second.hold('one')) === undefined)
  })
})
