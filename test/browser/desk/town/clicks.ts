/**
 * How the clerks of the journey move. They never type an address. A link, a button, a tick, a choice in a list and
 * a fold each count as a click. Typing, choosing a file and reloading after another person's turn do not.
 */

import type { Locator, Page } from 'playwright-core'
import type { BrowserClerk } from '../../../support/browser/clerk.ts'
import { until } from '../../../support/processes/processes.ts'
import { untilFresh } from '../../../tools/rehearse/steps.ts'

export async function tick(clerk: BrowserClerk, box: Locator): Promise<void> {
  clerk.effort.clicks++
  await box.check()
}

export async function choose(clerk: BrowserClerk, list: Locator, label: string): Promise<void> {
  clerk.effort.clicks++
  await list.selectOption({ label })
}

/** Reloads the page after other people have acted, until it offers a task. Then clicks on that. */
export async function resume(clerk: BrowserClerk, task: string | RegExp): Promise<void> {
  const { page } = clerk
  const offer = page.getByRole('link', { name: task }).or(page.getByRole('button', { name: task }))
  await until(`the page offers ${task}`, async () => {
    await untilFresh()
    await page.reload()
    await clerk.unlock()
    return (await offer.count()) > 0 || undefined
  })
  await clerk.click(task)
}

/** Follows a link that opens another tab. */
export async function opened(clerk: BrowserClerk, link: string | RegExp): Promise<Page> {
  const [tab] = await Promise.all([clerk.page.waitForEvent('popup'), clerk.click(link)])
  await tab.waitForLoadState()
  return tab
}
