/**
 * A voter in a browser: headless Chromium, a page under a strict policy, real daemons that it dials over
 * WebSockets.
 */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import type { Browser, Page } from 'playwright-core'
import { verifyChallenge } from '../../client/voting/challenge.ts'
import { verifyReceipt } from '../../client/voting/receipt.ts'
import { toHex } from '../../core/base/bytes.ts'
import { unwrap } from '../../core/base/result.ts'
import { isWebSocket } from '../../network/peers/addresses.ts'
import { startChromium } from '../support/browser/chromium.ts'
import { anHourAgo, openAtPresent } from '../support/browser/past.ts'
import { aTownHere, DRAFT, type PreparedTownElection, type RunningTown } from '../support/processes/town.ts'
import { callsOf, filesOf } from './pages.ts'
import { type LoopbackSite, policyOf, serve } from './site.ts'
import { aroundTests } from './suite.ts'
import type { VotingPage } from './voting-page.ts'

/** What a page of the site asked of the world. */
interface Visit {
  readonly page: Page
  readonly calls: ReturnType<typeof callsOf<VotingPage>>
  /** URLs, those of WebSockets included, in order. */
  readonly asked: readonly string[]
  /** What the browser complains of: broken policies, uncaught errors. */
  readonly complaints: readonly string[]
}

interface Stage {
  readonly town: RunningTown
  readonly prepared: PreparedTownElection
  readonly network: string
  /** The two daemons that pages dial. */
  readonly peers: readonly string[]
  /** The same as a browser names them. */
  readonly sockets: readonly string[]
  readonly site: LoopbackSite
  readonly browser: Browser
}

describe('a voter in a browser', () => {
  let stage: Stage

  aroundTests((runTests) =>
    onStage((made) => {
      stage = made
      return runTests()
    }),
  )

  it('casts a ballot through two daemons, waits until it is final, and verifies its receipt in the page', async () => {
    const { town, prepared, network, peers } = stage
    const { uuid, credentials } = prepared
    const { page, calls, complaints } = await aVisit(stage)
    assert.equal(await calls.open(network, peers), network)
    assert.deepEqual((await calls.head()).height, 0, 'trust begins with the genesis')
    const followed = await calls.sync()
    assert.ok(followed.head.height > 0)
    assert.equal(followed.peers.length, 2)
    const election = await calls.election(uuid)
    assert.equal(election.phase, 'open')
    assert.deepEqual(election.questions, DRAFT.questions)

    const order = { election: uuid, credential: credentials[0] ?? '', answers: [[1, 0]] }
    const cast = await calls.cast(order)
    const content = await calls.verify(cast.receipt)
    assert.deepEqual(
      [content.election, content.tracker, content.height, content.counts],
      [uuid, cast.tracker, cast.height, true],
    )
    assert.deepEqual(unwrap(verifyReceipt(cast.receipt, town.trust)).tracker, cast.tracker, 'and in Node')
    assert.equal((await calls.election(uuid)).voted, 1)
    await assert.rejects(calls.verify(cast.receipt.replace(uuid, 'A'.repeat(uuid.length))), /PsephosError/)
    assert.equal((await calls.check(cast.receipt)).counts, true)
    const again = await calls.cast({ ...order, answers: [[0, 1]] })
    const replaced = await calls.check(cast.receipt)
    assert.deepEqual([replaced.isOnBoard, replaced.counts, replaced.replacedBy], [true, false, again.tracker])
    assert.deepEqual(await calls.warnings(), [])
    await calls.close()
    assert.deepEqual(complaints, [])
    await page.close()
  })

  it('T39 opens a ballot instead of casting it, and another device finds that the page told the truth', async () => {
    const { town, prepared, network, peers } = stage
    const { page, calls } = await aVisit(stage)
    await calls.open(network, peers)
    const choice = { election: prepared.uuid, credential: prepared.credentials[1] ?? '', answers: [[0, 1]] }
    const { commitment, file } = await calls.challenge(choice)
    const opened = unwrap(verifyChallenge(file, { trust: town.trust, commitment }))
    assert.deepEqual(
      opened.choices.map(({ chosen }) => chosen),
      [['No']],
    )
    await calls.close()
    await page.close()
  })

  it('goes on from what it trusted when the page is loaded again', async () => {
    const { network, peers, prepared } = stage
    const { calls, page, complaints } = await aVisit(stage)
    await calls.open(network, peers)
    const { head } = await calls.sync()
    await page.reload()
    await calls.open(network, peers)
    assert.deepEqual(await calls.head(), head, 'out of IndexedDB')
    assert.equal((await calls.sync()).from, head.height)
    assert.equal((await calls.election(prepared.uuid)).phase, 'open')
    await calls.close()
    assert.deepEqual(complaints, [])
    await page.close()
  })

  it('is told of a genesis file that is not the one of the network that it means', async () => {
    const { calls, page } = await aVisit(stage)
    await assert.rejects(calls.open('00'.repeat(32), stage.peers), /believe nothing that comes with it/)
    await page.close()
  })

  it('T37 talks to the page of its own site and to the daemons, and to nobody else', async () => {
    const { network, peers, prepared, sockets, site } = stage
    const { calls, page, asked, complaints } = await aVisit(stage)
    await calls.open(network, peers)
    await calls.election(prepared.uuid)
    await calls.close()
    const allowed = [`${site.origin}/`, ...sockets.map((socket) => `${socket}/`)]
    const foreign = asked.filter((url) => !allowed.some((start) => url.startsWith(start)))
    assert.deepEqual(foreign, [])
    for (const socket of sockets) assert.ok(asked.includes(`${socket}/`), `${socket} was dialled: ${asked}`)
    assert.deepEqual(complaints, [])
    await page.close()
  })

  it('T37 cannot be made to by a script that got into the page', async () => {
    const { calls, page, complaints } = await aVisit(stage)
    const foreign = await serve({}, policyOf([]))
    const socket = `/ip4/127.0.0.1/tcp/${new URL(foreign.origin).port}/ws`
    const elsewhere = stage.peers[0]!.replace(/^.*\/ws/, socket)
    try {
      await assert.rejects(
        calls.open(stage.network, [elsewhere]).then(() => calls.election(stage.prepared.uuid)),
      )
      await page.evaluate((origin) => {
        const image = document.createElement('img')
        image.setAttribute('src', `${origin}/pixel.gif`)
        document.body.append(image)
        return Promise.allSettled([import(`${origin}/counter.js`), fetch(`${origin}/`)])
      }, foreign.origin)
    } finally {
      await foreign.close()
    }
    const refused = (what: string): boolean => complaints.some((text) => text.includes(what))
    assert.ok(refused('connect-src'), complaints.join('\n'))
    for (const part of ['counter.js', 'pixel.gif', socketOf(elsewhere)])
      assert.ok(refused(part), `${part}: ${complaints.join('\n')}`)
    await page.close()
  })
})

/** A town whose election is open, a site with the page, and a browser, as long as `use` takes. */
async function onStage(use: (stage: Stage) => Promise<void>): Promise<void> {
  await anHourAgo(async (directory, skipTo) => {
    const town = await aTownHere(`${directory}/town`, 2, ['--websockets'])
    const closings: (() => Promise<void>)[] = [() => town.close()]
    try {
      const prepared = await openAtPresent(town, skipTo, 3)
      const peers = town.trust.genesis.validators.flatMap(({ addresses }) => addresses.filter(isWebSocket))
      const sockets = peers.map(socketOf)
      const genesis = { type: 'application/json', content: readFileSync(town.genesis) }
      const files = await filesOf('test/browser/voting-page.ts', { '/genesis.json': genesis })
      const site = await serve(files, policyOf(sockets))
      closings.push(() => site.close())
      const browser = await startChromium()
      closings.push(() => browser.close())
      await use({ town, prepared, network: toHex(town.trust.networkId), peers, sockets, site, browser })
    } finally {
      for (const close of closings.reverse()) await close()
    }
  })
}

/** What a browser calls the address of a peer. */
function socketOf(address: string): string {
  const [, , host, , port] = address.split('/')
  return `ws://${host}:${port}`
}

/** The page, opened, by somebody who watches what it does. */
async function aVisit({ browser, site }: Stage): Promise<Visit> {
  const page = await browser.newPage()
  const asked: string[] = []
  const complaints: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  page.on('websocket', (socket) => asked.push(socket.url()))
  page.on('pageerror', (error) => complaints.push(String(error)))
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text())
  })
  await page.goto(site.origin)
  return { page, calls: callsOf<VotingPage>(page), asked, complaints }
}
