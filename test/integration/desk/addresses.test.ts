/** A desk whose validator publishes new addresses. */
import { strict as assert } from 'node:assert'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { startDesk } from '../../../apps/desk/server.ts'
import type { DeskSettings } from '../../../apps/desk/store/folder.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { ADDRESS_INTERVAL_BLOCKS } from '../../../core/ledger/limits.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { aWebPeer, type WebPeer } from '../../support/client/web-peers.ts'
import { aBrowser } from '../../support/desk/desk.ts'
import { formFields } from '../../support/desk/desk-drafts.ts'
import { withTownLetters } from '../../support/desk/town-letters.ts'
import {
  aMotionFor,
  anAcceptance,
  anApproval,
  aPublication,
} from '../../support/ledger/governance-builders.ts'
import { aChain, aGenesis, extend, keyOf, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { until } from '../../support/processes/processes.ts'

const addressesOf = (page: string): string[] => [`/ip4/127.0.0.1/tcp/${new URL(page).port}/http/p2p/Node`]

/** Seats a validator with this page in a chain that has these validators. */
function seat(chain: TestChain, name: string, page: string, ...approving: readonly string[]): void {
  const joining = { name, publicKey: keyOf(name), addresses: addressesOf(page) }
  const leaving = approving.length === 0 ? { leaving: keyOf('validator 1') } : {}
  const decided = chain.state.head.height + 1
  const changes = [{ office: 'validator', joining, ...leaving }] as const
  const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from: decided + 2 })
  const approvals = approving.map((one) => anApproval(chain, one, motion))
  extend(chain, [motion, ...approvals, anAcceptance(chain, name, decided)])
  extend(chain, [])
}

interface Scene {
  /** The validator's first page, and three further peers. */
  readonly peers: readonly WebPeer[]
  /** The peers that answer nothing for now. */
  readonly down: Set<WebPeer>
  publish(peer: WebPeer): void
  /** Waits until the desk has stored these peers, and no voters' page. */
  stores(...peers: readonly WebPeer[]): Promise<unknown>
  restart(): Promise<void>
}

/** Calls `use` with the desk of a lone validator. The desk also asks the peers at these places. */
function besideALoneValidator(
  observers: readonly number[],
  use: (scene: Scene) => Promise<void>,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const chain = aChain(aGenesis({ validators: 1, noticeBlocks: 2 }))
    const [peers, down]: [WebPeer[], Set<WebPeer>] = [[], new Set()]
    for (const i of [0, 1, 2, 3])
      peers.push(
        await aWebPeer(chain.networkId, () => (down.has(peers[i]!) ? assert.fail('down') : viewOf(chain))),
      )
    seat(chain, 'lone', peers[0]!.address)
    const folder = join(directory, 'desk')
    const settings = {
      version: 1,
      peers: [...observers, 0].map((i) => peers[i]!.address),
      page: [peers[0]!.address],
    }
    await mkdir(folder)
    await writeFile(join(folder, 'desk.json'), JSON.stringify(settings))
    await writeFile(join(folder, 'genesis.json'), genesisFile(chain.genesis))
    let desk = await startDesk({ folder })
    try {
      await use({
        peers,
        down,
        publish: ({ address }) => {
          for (let i = 0; i < ADDRESS_INTERVAL_BLOCKS; i++) extend(chain, [])
          extend(chain, [aPublication(chain, 'lone', addressesOf(address))])
        },
        stores: async (...expected) => {
          const browser = await aBrowser(desk.url)
          await until('the desk stores its peers', async () => {
            // The desk writes files only when a form is sent.
            await browser.send('network', {})
            const stored: DeskSettings = JSON.parse(await readFile(join(folder, 'desk.json'), 'utf8'))
            const isThat = stored.peers.join() === expected.map(({ address }) => address).join()
            return (isThat && stored.page.length === 0) || undefined
          })
        },
        restart: async () => {
          await desk.stop()
          desk = await startDesk({ folder })
        },
      })
    } finally {
      await desk.stop()
      await Promise.all(peers.map((peer) => peer.stop().catch(() => undefined)))
    }
  })
}

describe('a desk whose validator moves', () => {
  it('keeps its peer while the new address is dead, and follows the correction', () =>
    besideALoneValidator([], async ({ peers: [old, dead, right], down, publish, stores }) => {
      down.add(dead!)
      publish(dead!)
      await stores(old!)
      publish(right!)
      await stores(right!)
    }))

  it('takes the new address when the old one falls silent', () =>
    besideALoneValidator([], async ({ peers: [old, next], down, publish, stores }) => {
      down.add(next!)
      publish(next!)
      await stores(old!)
      await old!.stop()
      down.clear()
      await stores(next!)
    }))

  it('keeps one address of the validator across restarts, and the observer that the clerk has named', () =>
    besideALoneValidator([3], async ({ peers: [, first, second, observer], publish, stores, restart }) => {
      for (const peer of [first!, second!, first!]) {
        publish(peer)
        await stores(observer!, peer)
        await restart()
      }
    }))

  it('presets the admitted page in the next letters, but neither it nor the new one after the move', () =>
    withTownLetters('Name\nAda\nBen\n', async ({ chain, folder, peer, uuid, restart }) => {
      const moved = await aWebPeer(chain.networkId, () => viewOf(chain))
      try {
        seat(chain, 'third', peer, 'validator 2')
        let browser = await restart()
        const preset = async (): Promise<string | undefined> =>
          formFields((await browser.open(`letters?election=${uuid}`)).text).page
        assert.equal(await preset(), peer)
        await writeFile(
          join(folder, 'desk.json'),
          JSON.stringify({ version: 1, peers: [peer], page: [peer] }),
        )
        browser = await restart()
        assert.equal(await preset(), peer)
        extend(chain, [aPublication(chain, 'third', addressesOf(moved.address))])
        await until('the form asks for a page', async () => (await preset()) === '' || undefined)
      } finally {
        await moved.stop()
      }
    }))
})
