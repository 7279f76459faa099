/**
 * The library in a browser as old as Safari 16.4 and Chrome 110: Chromium without its newer functions. Its
 * peers are in this process and answer out of a chain of the test, so that they can hold ballots back.
 */
import assert from 'node:assert/strict'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { toHex } from '../../core/base/bytes.ts'
import { ballotId } from '../../core/election/ballots/tracker.ts'
import { genesisFile } from '../../core/ledger/genesis.ts'
import { createLibp2pTransport } from '../../network/hosts/libp2p-transport.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { startChromium } from '../support/browser/chromium.ts'
import { type PeerLies, startPeer, type TestPeer, viewOf } from '../support/client/certified-peers.ts'
import { aWebPeer, type WebPeer } from '../support/client/web-peers.ts'
import { eventually } from '../support/contract/transport-suite.ts'
import { extend, type TestChain } from '../support/ledger/ledger-builders.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../support/ledger/voters-election.ts'
import { olderBrowser } from './older-browser.ts'
import { callsOf, filesOf } from './pages.ts'
import { type LoopbackSite, policyOf, serve } from './site.ts'
import type { VotingPage } from './voting-page.ts'

/** Whether a page has functions that came after the oldest supported browsers. */
const isNewer = (page: Page): Promise<boolean> =>
  page.evaluate(() => 'withResolvers' in Promise || 'any' in AbortSignal || 'canParse' in URL)

const order = (voter: number, answers = [[1, 0]]): Parameters<VotingPage['cast']>[0] => ({
  election: VOTERS_UUID,
  credential: CREDENTIALS[voter] ?? '',
  answers,
  timeoutMs: MAX_WAIT_MS,
})

describe('the library in a browser as old as Safari 16.4 and Chrome 110', () => {
  // Only before version 5 does a device get its kept ballot final first.
  const chain: TestChain = aVotersElection(4)
  const network = toHex(chain.networkId)
  const peers: TestPeer[] = []
  const webPeers: WebPeer[] = []
  let addresses: readonly string[] = []
  let browser: Browser
  let site: LoopbackSite
  /** Whether the peers keep ballots back. */
  let isHeldBack = false

  const submit: PeerLies['submit'] = (batch) => {
    const isFresh = (one: (typeof batch)[number]): boolean =>
      one.kind === 'ballot' && !chain.ballots.has(toHex(ballotId(one.ballot)))
    if (!isHeldBack) extend(chain, batch.filter(isFresh))
    return batch.map(() => ({ code: 'accepted', detail: '' }))
  }

  before(async () => {
    browser = await startChromium()
    for (let i = 0; i < 2; i++) {
      const listen = ['/ip4/127.0.0.1/tcp/0/ws']
      const options = { networkId: chain.networkId, listen, bootstrap: [], gossip: false }
      peers.push(await startPeer(await createLibp2pTransport(options), () => viewOf(chain), { submit }))
    }
    for (let i = 0; i < 2; i++)
      webPeers.push(await aWebPeer(chain.networkId, () => viewOf(chain), { submit }))
    addresses = peers.map(({ address }) => address)
    const genesis = { type: 'application/json', content: genesisFile(chain.genesis) }
    const files = await filesOf('test/browser/voting-page.ts', { '/genesis.json': genesis })
    const sockets = addresses.map((address) => `ws://127.0.0.1:${address.split('/')[4]}`)
    site = await serve(files, policyOf([...sockets, ...webPeers.map(({ address }) => address)]))
  })
  after(async () => {
    await site?.close()
    await browser?.close()
    await Promise.all(peers.map(({ transport }) => transport.stop()))
    await Promise.all(webPeers.map((peer) => peer.stop()))
  })

  /** A tab with the page, opened; `complaints` are what its console says. */
  const aTab = async (context: BrowserContext) => {
    const page = await context.newPage()
    const complaints: string[] = []
    page.on('pageerror', (error) => complaints.push(String(error)))
    page.on('console', (message) => {
      if (message.type() === 'error') complaints.push(message.text())
    })
    await page.addInitScript({ content: olderBrowser() })
    await page.goto(site.origin)
    return { page, calls: callsOf<VotingPage>(page), complaints }
  }

  it('votes, and takes a credential, a receipt and the network id as people copy them', async () => {
    const context = await browser.newContext()
    const { page, calls, complaints } = await aTab(context)
    assert.equal(await isNewer(page), false)
    assert.equal(await calls.open(`0x${network.toUpperCase()}\r\n`, addresses), network)
    const typed = { ...order(0), credential: CREDENTIALS[0]?.replaceAll('-', ' \u2013 ') ?? '' }
    const { receipt, tracker } = await calls.cast(typed)
    const wrapped = (receipt.match(/.{1,76}/g) ?? []).join('\r\n')
    assert.deepEqual(
      [(await calls.verify(wrapped)).tracker, (await calls.check(wrapped)).counts],
      [tracker, true],
    )
    await calls.close()
    assert.deepEqual(complaints, [])
    await context.close()
  })

  it('votes at web addresses, and needs nothing that libp2p would have added to the browser', async () => {
    const context = await browser.newContext()
    const { page, calls, complaints } = await aTab(context)
    await calls.open(
      network,
      webPeers.map(({ address }) => address),
    )
    const { receipt } = await calls.cast(order(1))
    assert.equal((await calls.check(receipt)).counts, true)
    assert.equal(await isNewer(page), false)
    await calls.close()
    assert.deepEqual(complaints, [])
    await context.close()
  })

  it('has one store in two tabs, in which both vote at the same time', async () => {
    const context = await browser.newContext()
    const tabs = [await aTab(context), await aTab(context)]
    await Promise.all(tabs.map(({ calls }) => calls.open(network, addresses)))
    await Promise.all(tabs.map(({ calls }) => calls.sync()))
    const cast = await Promise.all(tabs.map(({ calls }, i) => calls.cast(order(i))))
    for (const [i, { calls, page }] of tabs.entries()) {
      assert.equal((await calls.check(cast[i]?.receipt ?? '')).counts, true)
      await page.reload()
      await calls.open(network, addresses)
      assert.ok((await calls.head()).height > 0, 'the store is whole')
    }
    for (const { complaints } of tabs) assert.deepEqual(complaints, [])
    await context.close()
  })

  it('T27 gets the ballot of a page that was closed final, before another one is cast', async () => {
    const context = await browser.newContext()
    const { page, calls } = await aTab(context)
    await calls.open(network, addresses)
    isHeldBack = true
    const submitted = peers[0]?.submitted.length ?? 0
    const lost = calls.cast(order(0)).catch(() => 'the page was closed')
    await eventually('the peer has the ballot', () => peers[0]?.submitted.length !== submitted)
    await page.close()
    await lost
    isHeldBack = false
    const before = chain.ballots.size
    const next = await aTab(context)
    await next.calls.open(network, addresses)
    const { receipt } = await next.calls.cast(order(0, [[0, 1]]))
    assert.equal(chain.ballots.size, before + 2)
    assert.equal((await next.calls.check(receipt)).counts, true)
    await context.close()
  })
})
