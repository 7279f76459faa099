/**
 * Forms that are saved in two windows: what the first one has saved is only replaced when the clerk knows of
 * it.
 */
import { strict as assert } from 'node:assert'
import type { DeskBrowser } from '../../support/desk/desk.ts'
import { ELECTION as election, settingsOf, withMail } from '../../support/desk/mail-desk.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { texts } from '../../support/desk/texts.ts'

const LIST = 'Name;E-mail\nAda;ada@athens.example\n'

/** Saves a form in two windows that were opened at the same time, and the second one once more. */
async function saveTwice(
  browser: DeskBrowser,
  [page, address]: readonly [page: string, address: string],
  fields: Readonly<Record<string, string>>,
  [name, first, second]: readonly [name: string, first: string, second: string],
): Promise<void> {
  const beforeIn = (text: string): string => /name="before" value="(\w+)"/.exec(text)?.[1] ?? ''
  const before = beforeIn((await browser.open(address)).text)
  assert.notEqual(before, '', page)
  const saved = await browser.send(page, { ...fields, before, [name]: first })
  assertLacks(saved, texts.changedElsewhere, texts.mail.changedElsewhere)
  const late = await browser.send(page, { ...fields, before, [name]: second })
  assertShows(late, texts.changedElsewhere)
  assert.ok(late.text.includes(second), `${page} has lost what was typed`)
  assert.ok(!(await browser.open(address)).text.includes(second), `${page} has saved it all the same`)
  await browser.send(page, { ...fields, before: beforeIn(late.text), [name]: second })
  assert.ok((await browser.open(address)).text.includes(second), `${page} does not save it at all`)
}

describe('a form that is saved in two windows', () => {
  it('replaces what the other window has saved only after it has said so', () =>
    withMail(LIST, {}, async ({ browser, server }) => {
      const letters = { election, does: 'settings', language: 'en', page: 'http://127.0.0.1/vote/' }
      const place = `letters?election=${election}`
      await saveTwice(browser, ['letters', place], letters, ['contact', 'Room 1', 'Room 2'])
      const mails = ['mail-server', `mail-server?election=${election}`] as const
      await saveTwice(browser, mails, settingsOf(server), ['name', 'Town hall 1', 'Town hall 2'])
      const notice = { election, mailing: 'notice', does: 'text', subject: 'Vote' }
      const text = ['mailing', `mailing?election=${election}&mailing=notice`] as const
      await saveTwice(browser, text, notice, ['text', 'Good day 1', 'Good day 2'])
    }))
})
