/** A clerk at an empty desk, with a real node. `town.test.ts` goes on with an election. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { startDesk } from '../../../apps/desk/server.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { aClerk, settle } from '../../support/browser/clerk.ts'
import { aTownWithPages } from '../../support/browser/town.ts'
import { requireBuild } from '../../support/processes/processes.ts'

describe('a clerk at the desk', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('connects an empty folder with the network, imports the keys and checks their copies', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aTownWithPages(join(directory, 'town'), 1)
      const browser = await startChromium()
      const folder = join(directory, 'clerk')
      let desk = await startDesk({ folder })
      try {
        const clerk = await aClerk(browser, desk.url)
        const keys = { administrator: town.administratorKey, registrar: town.registrarKeys[0] }
        await settle(clerk, town, keys)
        for (const name of ['Elections', 'New election']) await clerk.click(name)
        await clerk.sees('What do you want to ask?')
        assert.deepEqual(clerk.complaints, [])

        // After a restart, the old window says that it is of no use, and stops asking.
        const { page } = clerk
        await page.clock.install()
        await page.reload()
        await desk.stop()
        desk = await startDesk({ folder, port: Number(new URL(desk.url).port) })
        let asked = 0
        page.on('request', () => asked++)
        await page.clock.runFor(20_000)
        await page.getByRole('alert').getByText('You cannot use the desk in this window').waitFor()
        await page.clock.runFor(60_000)
        assert.equal(await page.evaluate(() => fetch('network').then(({ status }) => status)), 403)
        assert.equal(asked, 2)
      } finally {
        await browser.close()
        await desk.stop()
        await town.close()
      }
    }))

  it('is alone there: a page at another port can neither read the desk nor change it, and gets no cookie', () =>
    inTemporaryDirectory(async (directory) => {
      const desk = await startDesk({ folder: join(directory, 'desk') })
      const browser = await startChromium()
      const cookies: string[] = []
      const server = createServer(({ headers }, response) => {
        cookies.push(headers.cookie ?? '')
        response.setHeader('content-type', 'text/html').end('<!doctype html><title>Another page</title>')
      })
      server.listen(0, '127.0.0.1')
      await once(server, 'listening')
      try {
        const { page } = await aClerk(browser, desk.url)
        await page.waitForURL(/\/network$/)
        const other = await page.context().newPage()
        await other.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
        const requests = [{}, { method: 'POST', mode: 'no-cors', body: 'id=x' }] as const
        const outcomes = await other.evaluate(
          ([address, all]) =>
            Promise.all(
              all.map((request) =>
                fetch(address, { credentials: 'include', ...request }).then(
                  () => 'answered',
                  () => 'refused',
                ),
              ),
            ),
          [page.url(), requests] as const,
        )
        assert.deepEqual(outcomes, ['refused', 'refused'])
        await other.evaluate((address) => {
          const form = Object.assign(document.createElement('form'), { method: 'post', action: address })
          document.body.append(form)
          form.submit()
        }, page.url())
        await other.getByText('You cannot use the desk in this window').waitFor()
        assert.deepEqual([...new Set(cookies)], [''])
      } finally {
        await browser.close()
        server.closeAllConnections()
        server.close()
        await desk.stop()
      }
    }))
})
