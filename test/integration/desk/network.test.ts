/** How a desk finds its network, and compares it with the id that the clerk has on paper. */
import { strict as assert } from 'node:assert'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { startDesk } from '../../../apps/desk/server.ts'
import { idText } from '../../../apps/office/base/format/text.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile, networkIdOf } from '../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aBrowser, atADesk, type DeskBrowser } from '../../support/desk/desk.ts'
import { assertShows } from '../../support/desk/shows.ts'
import { texts } from '../../support/desk/texts.ts'
import { aGenesis } from '../../support/ledger/ledger-builders.ts'

const GENESIS = genesisFile(aGenesis())
const ID = networkIdOf(GENESIS)

/** Calls `use` with an empty desk, and a site that describes the network. */
function withASite(use: (browser: DeskBrowser, address: string) => Promise<void>): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const site = JSON.stringify({ network: toHex(ID), hosts: ['./'], office: { name: 'Town hall' } })
    const server = createServer(({ url }, response) => {
      const content = { '/site.json': site, '/genesis.json': GENESIS }[url ?? '']
      response.writeHead(content === undefined ? 404 : 200).end(content)
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const desk = await startDesk({ folder: join(directory, 'desk') })
    try {
      await use(await aBrowser(desk.url), `http://127.0.0.1:${(server.address() as AddressInfo).port}`)
    } finally {
      await desk.stop()
      server.closeAllConnections()
      server.close()
    }
  })
}

describe("the desk's network", () => {
  it('is asked for first, and found at the address of its voting page', () =>
    withASite(async (browser, address) => {
      assert.equal((await browser.open('elections')).page, 'network')
      const sent = await browser.send('network', { address, id: idText(ID) })
      assert.equal(sent.page, 'keys')
      assertShows((await browser.open('network')).text, 'test network', `${address}/`)
    }))

  it('can come from a file', () =>
    withASite(async (browser) => {
      const sent = await browser.send('network', { genesis: GENESIS, id: toHex(ID).toUpperCase() })
      assert.equal(sent.page, 'keys')
    }))

  it('is not taken if the id on paper is another one', () =>
    withASite(async (browser, address) => {
      const id = idText(ID).replace(/\w{4}$/, (end) => (end === '0000' ? '1111' : '0000'))
      const sent = await browser.send('network', { address, id })
      assert.equal(sent.status, 422)
      assertShows(sent, texts.network.otherNetwork({ group: 16 }))
      assert.ok(sent.text.includes(address), 'what was typed is still there')
      assert.equal((await browser.open('elections')).page, 'network')
    }))

  it('says what is wrong with an address, a file and an id', () =>
    withASite(async (browser, address) => {
      const id = idText(ID)
      for (const [fields, first, ...more] of [
        [{}, texts.network.nothingChosen, texts.network.noId],
        [{ address, id: '12' }, texts.network.idLength({ count: 2 })],
        [{ address: `${address}/town`, id }, texts.network.siteErrors['site-invalid']],
        [{ address: 'http://127.0.0.1:1', id }, texts.network.siteErrors['site-unreachable']],
        [{ address: 'a b', id }, texts.network.siteErrors['page-invalid']],
        [{ genesis: Buffer.from('{}'), id }, texts.network.genesisInvalid],
      ] as const) {
        const sent = await browser.send('network', fields)
        assert.equal(sent.status, 422)
        assertShows(sent, first, ...more)
      }
    }))

  it('may be away: each page says so, and since when', () =>
    atADesk(async ({ browser, silence, restart }) => {
      const page = await browser.open('network')
      assertShows(page, 'id="silence" hidden', texts.network.reachable())
      await silence()
      assert.match(
        (await browser.open('elections')).text,
        /id="silence">The network has not answered since \d\d?:\d\d [A-Z]/,
      )
      assertShows(await browser.open('backup'), texts.network.silentSince())
      const again = await restart()
      assertShows(await again.open('network'), ['id="silence">', texts.network.silent])
    }))
})
