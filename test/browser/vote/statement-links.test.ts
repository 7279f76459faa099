/** A candidate's server must not learn who reads the statement that links to it. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { build } from 'esbuild'
import { chromium } from 'playwright-core'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import { findChromium, requireChromium } from '../../support/browser/chromium.ts'

/** Returns a script that draws one answer with this statement. */
async function scriptFor(statement: string): Promise<string> {
  const contents = `
    import { TEXTS as texts } from './apps/locales/compiled/vote-appearance.ts'
    import { AwaitedBooklet } from './apps/pages/vote/appearance/booklet.ts'
    import { withProfile } from './apps/pages/vote/appearance/profiles.ts'
    const booklet = new AwaitedBooklet(async () => (${JSON.stringify({ profiles: [[{ statement }]] })}))
    const question = { place: 0, answers: ['Ada'], statements: [0], booklet, texts }
    document.body.append(withProfile(question, 0, document.createElement('label')))`
  const built = await build({ stdin: { contents, resolveDir: '.' }, bundle: true, write: false })
  return built.outputFiles[0]!.text
}

describe('a link in a statement', () => {
  before(function () {
    requireChromium(this)
  })

  it('reaches its server only when the voter follows it', async () => {
    let connections = 0
    const servers = [0, 1].map(() => createServer((_, response) => response.end('.')).listen(0, '127.0.0.1'))
    await Promise.all(servers.map((server) => once(server, 'listening')))
    const [town, candidate] = servers.map((one) => `http://127.0.0.1:${(one.address() as AddressInfo).port}/`)
    servers[1]!.on('connection', () => connections++)
    // Chromium connects in advance only in an ordinary profile.
    const context = await chromium.launchPersistentContext('', { executablePath: findChromium()! })
    context.setDefaultTimeout(MAX_WAIT_MS)
    try {
      const page = await context.newPage()
      await page.goto(town!)
      await page.evaluate(await scriptFor(`[My programme](${candidate})`))
      await page.click('summary')
      await page.hover('a')
      await page.mouse.down()
      await page.waitForTimeout(1500)
      assert.equal(connections, 0)
      const [tab] = await Promise.all([context.waitForEvent('page'), page.mouse.up()])
      await tab.waitForURL(candidate!)
      assert.deepEqual(await tab.evaluate(() => [document.referrer, window.opener]), ['', null])
    } finally {
      await context.close()
      for (const server of servers) server.close()
    }
  })
})
