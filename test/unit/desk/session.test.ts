/** Who may use the desk: requests with every kind of wrong or missing header, against a desk of the test. */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { startDesk } from '../../../apps/desk/server.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aBrowser, atADesk, requestPage } from '../../support/desk/desk.ts'

describe('the desk', () => {
  it('opens with the printed address, whose secret becomes a cookie for its pages alone', () =>
    atADesk(async ({ browser }) => {
      const { cookie, place } = browser
      assert.match(cookie, /^psephos-desk=[\w-]{32}$/)
      const page = await browser.open('elections')
      assert.equal(page.status, 200)
      assert.ok(!page.text.includes(cookie.split('=')[1]!), 'no page has the secret')
      assert.notEqual((await aBrowser(`http://${browser.host}/?key=wrong`)).place, place)
    }))

  it('is closed to browsers without the cookie, to other hosts and to other pages', () =>
    atADesk(async ({ browser }) => {
      const { cookie, host, place } = browser
      const url = `http://${host}/${place}/elections`
      const statusOf = async (headers: Record<string, string>, method?: string): Promise<number> =>
        (await requestPage(url, headers, method)).status
      assert.equal(await statusOf({ cookie }), 200)
      assert.equal(await statusOf({}), 403)
      assert.equal((await requestPage(`http://${host}/`, {}, 'POST')).status, 403)
      assert.equal(await statusOf({ cookie: 'psephos-desk=wrong' }), 403)
      assert.equal(await statusOf({ cookie, host: 'town.example' }), 403)
      assert.equal(await statusOf({ cookie, host: host.replace('127.0.0.1', 'localhost') }), 403)
      assert.equal(await statusOf({ cookie, 'sec-fetch-site': 'none' }), 200)
      for (const site of ['same-site', 'cross-site'])
        assert.equal(await statusOf({ cookie, 'sec-fetch-site': site }), 403, site)
    }))

  it('takes forms from its own pages only', () =>
    atADesk(async ({ browser: { cookie, host, place } }) => {
      const send = (headers: Record<string, string>): Promise<{ readonly status: number }> =>
        requestPage(`http://${host}/${place}/network`, { cookie, ...headers }, 'POST')
      const type = { 'content-type': 'application/x-www-form-urlencoded' }
      assert.equal((await send({ ...type, origin: `http://${host}` })).status, 303)
      assert.equal((await send(type)).status, 403)
      assert.equal((await send({ ...type, origin: 'null' })).status, 403)
      assert.equal((await send({ ...type, origin: 'http://127.0.0.1:1' })).status, 403)
      assert.equal((await send({ origin: `http://${host}`, 'content-type': 'application/json' })).status, 415)
    }))

  it('leaves a folder with other files alone', () =>
    inTemporaryDirectory(async (directory) => {
      const folder = join(directory, 'new')
      const desk = await startDesk({ folder })
      await desk.stop()
      assert.equal(JSON.parse(readFileSync(join(folder, 'desk.json'), 'utf8')).version, 1)
      await assert.rejects(startDesk({ folder: directory }), { code: 'not-a-desk' })
    }))
})
