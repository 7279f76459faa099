import { strict as assert } from 'node:assert'
import { stoppedLines } from '../../../../../apps/cli/governance/releases.ts'
import { utf8 } from '../../../../../core/base/bytes.ts'
import { STATUS_INTERVAL_MS } from '../../../../../node/block-sync/limits.ts'
import { RELEASE_RETRY_MS } from '../../../../../node/monitoring/health/limits.ts'
import { PeerReleases } from '../../../../../node/monitoring/health/peer-releases.ts'
import { SILENT } from '../../../../../node/system/log/logger.ts'
import { createManualClock } from '../../../../support/basics/manual-clock.ts'
import { createMemoryHub } from '../../../../support/network/memory-hub.ts'
import { aNodeNetwork, nameOf } from '../../../../support/node/node-network.ts'
import { aPresence } from '../../../../support/node/vitals.ts'

interface Scene {
  readonly releases: PeerReleases
  /** The peers that were asked, in order. */
  readonly asked: readonly string[]
  lookAfter(ms: number): Promise<void>
}

/** Connects a node with peers that have these reports. It keeps all but `client`; `mute` refuses. */
async function aScene(reports: Readonly<Record<string, unknown>>): Promise<Scene> {
  const [clock, hub] = [createManualClock(0), createMemoryHub()]
  const own = hub.transport('own')
  await own.start()
  const asked: string[] = []
  for (const [name, report] of Object.entries(reports)) {
    const peer = hub.transport(name)
    peer.handle('diagnostics', async function* () {
      asked.push(name)
      if (name === 'mute') throw new Error('no report')
      yield utf8(JSON.stringify(report))
    })
    await peer.start()
  }
  const transport = {
    peers: () => own.peers(),
    request: own.request.bind(own),
    isPersistent: (peer: string) => peer !== 'client',
  }
  const releases = new PeerReleases({ transport, clock })
  const lookAfter = async (ms: number): Promise<void> => {
    await clock.advance(ms)
    releases.queryNewPeers()
    await clock.settle()
  }
  await lookAfter(0)
  return { releases, asked, lookAfter }
}

describe('the releases of peers', () => {
  it('are asked once, also of an older release, and never of a client', async () => {
    const report = { release: '0.6.0', protocol: { knownTo: 5 } }
    const reports = { new: report, old: { protocol: { knownTo: 3 } }, client: report }
    const { releases, asked, lookAfter } = await aScene(reports)
    await lookAfter(100 * RELEASE_RETRY_MS)
    assert.deepEqual(asked, ['new', 'old'])
    assert.deepEqual(
      Object.keys(reports).map((peer) => releases.releaseOf(peer)),
      [{ release: '0.6.0', knownTo: 5 }, { knownTo: 3 }, undefined],
    )
  })

  it('stay unknown if the answer has another form, and are asked again only after a failure', async () => {
    const { releases, asked, lookAfter } = await aScene({
      mute: {},
      long: { release: 'x'.repeat(65), protocol: { knownTo: 5 } },
      odd: { protocol: { knownTo: 4.5 } },
      none: null,
    })
    await lookAfter(RELEASE_RETRY_MS - 1)
    assert.deepEqual(asked, ['mute', 'long', 'odd', 'none'])
    await lookAfter(1)
    assert.deepEqual(asked.slice(4), ['mute'])
    for (const peer of asked) assert.equal(releases.releaseOf(peer), undefined)
  })

  it('are asked at once after a new connection in a rest, and stay known meanwhile', async () => {
    const network = aNodeNetwork(2, SILENT, undefined, { heartbeatMs: 10_000 })
    const own = network.hub.transport(nameOf(0))
    let connectedAt = 0
    const knownAtRequests: (string | undefined)[] = []
    const releases: PeerReleases = new PeerReleases({
      clock: network.clock,
      transport: {
        peers: () => own.peers().map((peer) => ({ ...peer, connectedAt })),
        isPersistent: () => true,
        request: (peer, ...request) => {
          knownAtRequests.push(releases.releaseOf(peer)?.release)
          return own.request(peer, ...request)
        },
      },
    })
    await network.start(1, {}, { releaseName: '7.1.0' })
    const { node } = await network.start(0, { transport: own, releases })
    await network.runUntil(() => node.vitals().isResting, 180_000, 'a rest')
    for (connectedAt of [1, 2]) await network.run(2 * STATUS_INTERVAL_MS)
    assert.deepEqual(knownAtRequests, [undefined, '7.1.0', '7.1.0'])
    assert.ok(node.vitals().isResting)
    await network.stopAll()
  })
})

describe('the history of peers', () => {
  const whole = { protocol: { knownTo: 7 }, height: 0, isCatchingUp: false }
  const aGap = () => ({ ...whole, history: { missingBlocks: 0, missingElections: 1 } })

  it('needs this node until a peer has told that it has all', async () => {
    const joiner = aGap()
    const { releases, lookAfter } = await aScene({ joiner, mute: whole })
    assert.equal(releases.isHistoryNeeded, true)
    joiner.history.missingElections = 0
    await lookAfter(RELEASE_RETRY_MS)
    assert.equal(releases.isHistoryNeeded, false)
    assert.equal((await aScene({ joiner: aGap(), whole })).releases.isHistoryNeeded, false)
  })

  it('keeps a node from being stopped', async () => {
    const network = aNodeNetwork(1)
    const releases = (await aScene({ joiner: aGap() })).releases
    const { node } = await network.start(0, { releases })
    await network.runUntil(() => !node.vitals().isCatchingUp, 10_000, 'the start')
    assert.match(node.diagnostics().tolerance.stopHarms.join(), /still fetch the history/)
    await network.stopAll()
  })
})

describe('an upgrade', () => {
  const linesOf = (...others: readonly (number | undefined)[]): readonly string[] => {
    const validators = [undefined, ...others].map((knownTo, index) => ({
      ...aPresence(index),
      publicKey: '',
      ...(knownTo && { knownTo }),
    }))
    const report = { validators, protocol: { version: 3, knownTo: 5 } }
    return stoppedLines({ kind: 'upgrade', version: 4, from: 900 }, report)
  }

  it('names the validators that it would stop, and says whether a quorum is left', () => {
    assert.deepEqual(linesOf(4, 4, 5), [])
    assert.match(linesOf(4, 4, 3).at(-1)!, /3 of 4 .* would go on\.$/)
    assert.deepEqual(linesOf(4, undefined, 3), [
      'These validators would stop at height 900, unless they install a newer release by then:',
      '  node-4 knows protocol versions up to 3',
      'Your node has not heard which release runs at node-3.',
      'Without these validators, 2 of 4 would be left, and the quorum is 3: the network would stand still.',
    ])
  })
})
