/**
 * A clerk at the desk: from the empty folder to a signed list, by clicks and typing alone, with a real node.
 * `town.test.ts` goes on with a second registrar and the letters.
 */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { requireChromium, startChromium } from '../../support/browser/chromium.ts'
import { aClerk, bringVoters, close, NAME, openDesk, publish, settle } from '../../support/browser/clerk.ts'
import { aTownWithPages } from '../../support/browser/town.ts'
import { anXlsx } from '../../support/office/workbooks.ts'
import { requireBuild } from '../../support/processes/processes.ts'
import { saveHandover } from '../../tools/rehearse/steps.ts'

describe('a clerk at the desk', () => {
  before(function () {
    requireChromium(this)
    requireBuild()
  })

  it('comes from the empty folder to a signed list of voters, although the desk is killed on the way', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aTownWithPages(join(directory, 'town'), 1)
      const browser = await startChromium()
      const list = join(directory, 'voters.xlsx')
      const people = [
        ['Ada Müller', '1'],
        ['Ada Müller', '2'],
        ['Ben', '3'],
        ['Cy', '4'],
      ]
      writeFileSync(
        list,
        anXlsx([{ name: 'Register', rows: [['Voters of 2027'], ['Name', 'Number'], ...people] }]),
      )
      const folder = join(directory, 'clerk')
      const first = await openDesk(folder)
      let again = first
      try {
        const killed = await aClerk(browser, first.url)
        await settle(killed, town, { administrator: town.administratorKey, registrar: town.registrarKeys[0] })
        await publish(killed)
        // The old window's requests fail once its desk is dead.
        assert.deepEqual(killed.complaints, [])
        await close(first.desk, 'SIGKILL')
        again = await openDesk(folder)
        const clerk = await aClerk(browser, again.url)
        await clerk.click(NAME)
        await bringVoters(clerk, list)
        await clerk.click('Next: Give each voter a voting code')
        await clerk.sign('Make 4 codes and publish the list')
        await clerk.sees('You have signed the list')
        await saveHandover(clerk)
        await clerk.click('Continue')
        await clerk.sees(/Waiting for registrar-2 to act by/)
        assert.deepEqual(clerk.complaints, [])
      } finally {
        await browser.close()
        await close(again.desk)
        await town.close()
      }
    }))

  it('is alone there: a page at another port can neither read the desk nor change it, and gets no cookie', () =>
    inTemporaryDirectory(async (directory) => {
      const { url, desk } = await openDesk(join(directory, 'desk'))
      const browser = await startChromium()
      const cookies: string[] = []
      const server = createServer(({ headers }, response) => {
        cookies.push(headers.cookie ?? '')
        response.setHeader('content-type', 'text/html').end('<!doctype html><title>Another page</title>')
      })
      server.listen(0, '127.0.0.1')
      await once(server, 'listening')
      try {
        const { page } = await aClerk(browser, url)
        await page.waitForURL(/\/network$/)
        const other = await page.context().newPage()
        await other.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
        const requests: readonly RequestInit[] = [{}, { method: 'POST', mode: 'no-cors', body: 'id=x' }]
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
        await close(desk)
      }
    }))
})
