/** What whole nodes measure and say while the last of four validators has a fault, and people vote through it. */
import { strict as assert } from 'node:assert'
import { reportText } from '../../../apps/cli/operating/report-text.ts'
import { proposerOf } from '../../../consensus/quorum.ts'
import { sumOf } from '../../../core/base/collections.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { LATE_VALIDATOR_MS, STUCK_BALLOT_MS } from '../../../node/monitoring/health/limits.ts'
import { createMetrics } from '../../../node/monitoring/metrics/metrics.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { aBallot, cast } from '../../support/ledger/ledger-builders.ts'
import { createInlineVerifier } from '../../support/node/inline-verifier.ts'
import { readSamples } from '../../support/node/metrics.ts'
import {
  aNodeNetwork,
  anOpenElection,
  aRunningNetwork,
  castThrough,
  electionAt,
  nameOf,
  peerIdOf,
  publishedAddresses,
} from '../../support/node/node-network.ts'

const FAULTS = ['none', 'slow-disk', 'slow-verifiers', 'slow-link'] as const
const BALLOTS = 12
const LINK_MS = 1300

describe('the wait of ballots', () => {
  it('has the cause that each fault gives, none without a fault, and stages that add up', async () => {
    let fault: (typeof FAULTS)[number] = 'none'
    const faulty = nameOf(3)
    const network = aNodeNetwork(
      4,
      undefined,
      ({ from, to }) => (fault === 'slow-link' && [from, to].includes(peerIdOf(faulty)) ? LINK_MS : 0),
      { addresses: publishedAddresses(4) },
    )
    const transportOf = (index: number) => network.hub.transport(peerIdOf(nameOf(index)))
    const { clock } = network
    const delay = async (name: typeof fault, ms: number): Promise<void> => {
      if (fault === name) await sleep(clock, ms)
    }

    const { database, wal, lastSigned } = network.disks[3]!
    const [verifier, transport, metrics] = [createInlineVerifier({ clock }), transportOf(3), createMetrics()]
    const request = transport.request.bind(transport)
    transport.request = async function* (...call) {
      await delay('slow-link', 2 * LINK_MS)
      yield* request(...call)
    }
    for (const index of [0, 1, 2]) await network.start(index, { transport: transportOf(index) })
    const { node } = await network.start(3, {
      transport,
      meter: metrics.meter,
      wal: { ...wal, sync: () => delay('slow-disk', 1000).then(() => wal.sync()) },
      database: { ...database, write: (batch) => delay('slow-disk', 1000).then(() => database.write(batch)) },
      verifier: {
        ...verifier,
        verify: (...call) => delay('slow-verifiers', 4000).then(() => verifier.verify(...call)),
      },
    })
    const endpoint = metrics.createEndpoint(node, { keyHolder: lastSigned, database })
    const { uuid } = await anOpenElection(network, FAULTS.length * BALLOTS, 4, 3_600_000)
    const election = electionAt(network, 0, uuid)

    for (const [turn, name] of FAULTS.entries()) {
      fault = name
      for (let i = 0; i < BALLOTS; i++) {
        void network.submit(3, cast(aBallot(election, turn * BALLOTS + i, [[1, 0]])))
        await network.run(3000)
      }
      const report = node.diagnostics()
      const { code = 'none', validator } = report.waits?.cause ?? {}
      assert.deepEqual(
        [code, validator],
        [name, name === 'none' ? undefined : faulty],
        JSON.stringify(report.waits),
      )
      assert.equal(/Ballots are slow at the stage/.test(reportText(report)), name !== 'none')
    }

    fault = 'none'
    await network.run(45_000)
    for (const { node } of network.running.values()) assert.equal(node.diagnostics().waits?.cause, undefined)

    const samples = readSamples((await endpoint.answer({})).body)
    const total = (name: string): number =>
      sumOf(
        samples.filter((sample) => sample.name === `psephos_${name}`),
        ({ value }) => value,
      )
    assert.equal(total('ballot_wait_seconds_count'), FAULTS.length * BALLOTS)
    assert.ok(total('ballot_wait_seconds_sum') > 4 * BALLOTS)
    assert.ok(Math.abs(total('ballot_wait_seconds_sum') - total('ballot_stage_seconds_sum')) < 0.001)
    assert.equal(total('mempool_oldest_ballot_age_seconds'), 0)
    await Promise.all([network.stopAll(), network.run(1000)])
  })

  it('tells peers nothing of a single ballot, and blames no working validator for an outage', async () => {
    const network = await aRunningNetwork(4)
    const { uuid } = await anOpenElection(network, 2, 4, 3_600_000)
    const reportOf = (index: number): Diagnostics => network.running.get(index)!.node.diagnostics()
    const stranger = network.hub.transport('stranger')
    await stranger.start()
    const fetchWaits = async (index: number) => {
      const peer = network.running.get(index)!.transport.self
      const [report] = await Array.fromAsync(stranger.request(peer, 'diagnostics', new Uint8Array(0)))
      return (JSON.parse(new TextDecoder().decode(report)) as Diagnostics).waits!
    }

    await castThrough(network, 0, uuid, 0, [[1, 0]])
    await network.runUntil(() => reportOf(0).waits?.recent?.ballots === 1, 5000, 'the first ballot')
    assert.equal((await fetchWaits(0)).recent, undefined)

    await network.run(100)
    const height = network.height(0)
    const [proposer, second, third, entry] = [0, 1, 2, 3].map((round) => proposerOf(height + 1, round, 4))
    for (const index of [second!, third!]) await network.stop(index)
    await castThrough(network, entry!, uuid, 1, [[1, 0]])
    await network.run(2 * STUCK_BALLOT_MS)
    const { waits, waiting } = reportOf(entry!)
    assert.ok(waiting !== undefined && waits!.oldest!.ageMs > STUCK_BALLOT_MS)
    assert.equal(waits!.cause, undefined)
    assert.equal((await fetchWaits(entry!)).oldest, undefined)

    for (const index of [second!, third!]) await network.start(index)
    await network.runUntil(() => network.height(entry!) > height, 120_000, 'the next block')
    const delays = reportOf(entry!).waits!.validators.find(({ name }) => name === nameOf(proposer!))!
    assert.ok(delays.proposalMs < LATE_VALIDATOR_MS, JSON.stringify(delays))
    await Promise.all([stranger.stop(), network.stopAll(), network.run(1000)])
  })
})
