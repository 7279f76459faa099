/** The addresses of the answers to forms. The tests' browser also checks that no POST is answered with a screen. */
import { strict as assert } from 'node:assert'
import { FormAnswers } from '../../../apps/desk/answers.ts'
import { ANSWERS_MAX, KEYS_OPEN_MS } from '../../../apps/desk/limits.ts'
import { formOf } from '../../../apps/desk/pages/forms.ts'
import { atADesk, type DeskBrowser, requestPage } from '../../support/desk/desk.ts'
import { aDraftAtTheDesk } from '../../support/desk/desk-drafts.ts'
import { previewList } from '../../support/desk/lists.ts'
import { assertShows } from '../../support/desk/shows.ts'

/** Sends a form, and returns the address that the browser's history gets. */
async function addressAfter(
  browser: DeskBrowser,
  page: string,
  fields: Record<string, string>,
): Promise<string> {
  const { host, place, cookie } = browser
  const headers = { cookie, origin: `http://${host}`, 'content-type': 'application/x-www-form-urlencoded' }
  const body = Buffer.from(`${new URLSearchParams(fields)}`)
  const reply = await requestPage(`http://${host}/${place}/${page}`, headers, 'POST', body)
  assert.equal(reply.status, 303)
  return reply.headers.location!.slice(place.length + 2)
}

describe('the answer to a form', () => {
  it('has an address without the typed text, which leads to its page after a change', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser)
      const address = await addressAfter(browser, 'restore', { election, name: 'Ada' })
      assert.match(address, new RegExp(`^restore\\?election=${election}&answer=[\\da-f-]{36}$`))
      for (const visit of [1, 2]) assert.equal((await browser.open(address)).status, 422, `visit ${visit}`)

      await browser.send('lock', {})
      const { status, page } = await browser.open(address)
      assert.deepEqual([status, page], [200, `restore?election=${election}`])
    }))

  it('is drawn anew if the form only reads', () =>
    atADesk(async ({ browser }) => {
      const election = await aDraftAtTheDesk(browser)
      await previewList(browser, { election, pasted: 'Name\nAda One\nBen Two\nCy Three' })
      const address = await addressAfter(browser, 'all-voters', { election, offered: 'yes', search: 'Ada' })
      assertShows(await browser.open(address), 'Ada One')

      await previewList(browser, { election, pasted: 'Name\nAda Four\nBen Two\nCy Three' })
      const { text } = await browser.open(address)
      assert.deepEqual([text.includes('Ada Four'), text.includes('Ben Two')], [true, false])
    }))

  it('is forgotten after a while, or after too many others, but not before its first visit', () => {
    const [answers, form] = [new FormAnswers(), formOf(new FormData())]
    const keep = (): string =>
      answers.keep('a', form, { screen: { title: '', body: '' } }, KEYS_OPEN_MS).split('=')[1]!
    const [first, second] = Array.from({ length: ANSWERS_MAX + 1 }, keep)
    answers.forgetScreens()

    assert.equal(answers.visit(first!, 0), undefined)
    assert.ok(answers.visit(second!, KEYS_OPEN_MS - 1))
    assert.equal(answers.visit(second!, KEYS_OPEN_MS), undefined)
  })
})
