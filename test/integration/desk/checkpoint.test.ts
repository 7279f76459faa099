/** A desk in a network that began alone, beside a founder that signs a second chain. */
import { strict as assert } from 'node:assert'
import { existsSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { startDesk } from '../../../apps/desk/server.ts'
import { idText } from '../../../apps/office/base/format/text.ts'
import { encodeInvitation } from '../../../apps/office/founding/invitation.ts'
import { readTrust } from '../../../apps/office/network/connection.ts'
import { presentId } from '../../../client/light/present-id.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer } from '../../support/client/web-peers.ts'
import { aBrowser, type DeskBrowser } from '../../support/desk/desk.ts'
import { assertLacks, assertShows } from '../../support/desk/shows.ts'
import { texts } from '../../support/desk/texts.ts'
import type { TestChain } from '../../support/ledger/ledger-builders.ts'
import { aPuppetChain, aTrueChain, checkpointOf } from '../../support/light/old-keys.ts'
import { reservePorts } from '../../support/processes/ports.ts'
import { until } from '../../support/processes/processes.ts'

const idOf = (chain: TestChain): string => idText(presentId({ ...chain, checkpoint: checkpointOf(chain) }))

interface Scene {
  readonly browser: DeskBrowser
  readonly peers: readonly string[]
  /** Returns the present id of the desk's folder. */
  readonly storedId: () => Promise<string>
  readonly folder: string
}

/** Calls `use` with a desk, and a peer for each chain. If `isConnected`, the desk knows genesis and peers. */
function beside(
  chains: readonly TestChain[],
  isConnected: boolean,
  use: (scene: Scene) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const nodes = await Promise.all(chains.map((chain) => aWebPeer(chain.networkId, () => viewOf(chain))))
    const [folder, peers] = [join(directory, 'desk'), nodes.map(({ address }) => address)]
    const genesis = join(folder, 'genesis.json')
    if (isConnected) {
      await mkdir(folder)
      await writeFile(join(folder, 'desk.json'), JSON.stringify({ version: 1, peers }))
      await writeFile(genesis, genesisFile(chains[0]!.genesis))
    }
    const desk = await startDesk({ folder })
    try {
      const storedId = async (): Promise<string> => idText(presentId(await readTrust(genesis)))
      await use({ browser: await aBrowser(desk.url), peers, storedId, folder })
    } finally {
      await desk.stop()
      await Promise.all(nodes.map((node) => node.stop()))
    }
  })
}

describe("the desk's checkpoint", () => {
  let real: TestChain
  let forged: TestChain
  before(() => {
    real = aTrueChain()
    forged = aPuppetChain()
  })

  it('comes with an invitation, by the one id that the clerk hears', () =>
    beside([forged, real], false, async ({ browser, peers, storedId }) => {
      const send = (page: string | undefined, id: string) => {
        const invitation = encodeInvitation({ genesis: genesisFile(real.genesis), page, peers: [] })
        return browser.send('invitation', { invitation, id })
      }
      assertShows(await send(peers[0], idOf(real)), texts.invitation.otherNetwork())
      const mistyped = idOf(real).replace(/.$/, (last) => (last === '0' ? '1' : '0'))
      assertShows(await send(peers[1], mistyped), texts.invitation.otherNetwork({ group: 16 }))
      assert.equal((await send(peers[1], idOf(real))).page, 'reply')
      assert.equal(await storedId(), idOf(real))
    }))

  it("waits for the invitation's node, and the page says why that is not reached", () =>
    beside([], false, async ({ browser }) => {
      const page = `http://127.0.0.1:${await reservePorts(1)}/`
      const invitation = encodeInvitation({ genesis: genesisFile(real.genesis), page, peers: [] })
      const { text } = await browser.send('invitation', { invitation, id: idText(real.networkId) })
      assertShows(text, texts.invitation.silent)
      assert.ok(text.includes(`${page}: the port is closed`), text)
    }))

  it('follows the changes that two nodes show', () =>
    beside([real, real], true, async ({ browser, storedId }) => {
      await until(
        'its id',
        async () => (await browser.open('network')).text.includes(idOf(real)) || undefined,
      )
      assertShows(await browser.open('network'), texts.network.presentIdSource)
      // The desk writes files only when a form is sent, or when it stops.
      await browser.send('network', {})
      assert.equal(await storedId(), idOf(real))
    }))

  it('heals a desk that the founder has stopped, once the clerk types the present id', () =>
    beside([forged, real], true, async ({ browser, storedId, folder }) => {
      assertShows(await browser.open('network'), texts.network.renew)
      assertLacks(await browser.open('elections'), 'True', 'FALSE')
      assertShows(
        await browser.send('network', { present: idText(real.networkId) }),
        texts.network.needsPresentId,
      )
      assertShows(await browser.send('network', { present: '12' }), texts.network.idLength({ count: 2 }))
      assert.ok(!existsSync(join(folder, 'checkpoint.json')))
      assertShows(
        await browser.send('network', { present: idOf(real) }),
        texts.network.reachable(),
        'validator 4',
      )
      assert.equal(await storedId(), idOf(real))
    }))
})
