/** Finds one person on the desk's page of all voters. */
import { strict as assert } from 'node:assert'
import type { DeskBrowser, DeskReply } from './desk.ts'

/** Searches for words that only one voter has. Returns that voter's page, and the value of its field `voter`. */
export async function findVoter(
  browser: DeskBrowser,
  election: string,
  search: string,
): Promise<DeskReply & { readonly voter: string }> {
  const page = await browser.send('all-voters', { election, search })
  const voter = /id="person".*?(?:name="voter" value="|voter=)(\w+)/s.exec(page.text)?.[1]
  assert.ok(voter, `the page offers nothing for ${search}`)
  return { ...page, voter }
}

/** Presses "My code does not work" for one voter. */
export async function helpVoter(browser: DeskBrowser, election: string, search: string): Promise<DeskReply> {
  const { voter } = await findVoter(browser, election, search)
  return browser.send('all-voters', { election, voter, does: 'help' })
}
