/** What whole nodes know of the failures that their network survives. */
import { strict as assert } from 'node:assert'
import { describeSeating } from '../../../apps/cli/governance/tolerance.ts'
import { fetchCheckedReport } from '../../../apps/cli/operating/report.ts'
import { encodeLinksRequest } from '../../../network/messages/links.ts'
import type { Protocol, Transport } from '../../../network/types.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { markHomeRestored } from '../../../node/home/marks.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { listOperatorTasks } from '../../../node/monitoring/health/operator-tasks.ts'
import { createMemoryFiles } from '../../../storage/memory-files.ts'
import { seedsByDepth } from '../../support/basics/depth.ts'
import { aDisk, nameOf, validatorKey } from '../../support/node/node-network.ts'
import { openHomeGuards } from '../../support/storage/guards.ts'
import { runTolerance } from '../../tools/simulate/tolerance/run.ts'
import { peerOf, ToleranceWorld } from '../../tools/simulate/tolerance/world.ts'

const reportOf = ({ network }: ToleranceWorld, index: number): Diagnostics =>
  network.running.get(index)!.node.diagnostics()

/** Starts four validators. `adapt` may change a node's transport. */
async function startFour(adapt?: (transport: Transport, index: number) => void): Promise<ToleranceWorld> {
  const world = new ToleranceWorld(4)
  for (const index of world.seated) await world.start(index, (transport) => adapt?.(transport, index))
  await world.network.run(10_000)
  return world
}

async function askBeforeAct({ network }: ToleranceWorld, index: number): Promise<Diagnostics> {
  const client = network.hub.transport('command')
  await client.start()
  let report: Diagnostics | undefined
  void fetchCheckedReport(client, peerOf(index)).then((fetched) => {
    report = fetched
  })
  await network.runUntil(() => report !== undefined, 20_000, 'the report')
  await client.stop()
  return report!
}

describe('the failure tolerance of whole nodes', () => {
  // In seed 217, a validator signs so far away that its votes come too late for some nodes.
  for (const seed of seedsByDepth([217, 1, 2], 100))
    it(`is true in seed ${seed}`, async () => {
      assert.equal((await runTolerance({ seed, profile: undefined })).violation, undefined)
    })

  it('costs a resting network no request, and follows a cut without waking it', async () => {
    const requests: Protocol[] = []
    const world = await startFour((transport) => {
      const request = transport.request.bind(transport)
      transport.request = (peer, protocol, ...rest) => {
        requests.push(protocol)
        return request(peer, protocol, ...rest)
      }
    })
    await world.rest()
    requests.length = 0
    await world.network.run(130_000)
    assert.deepEqual([...new Set(requests)], ['status'])

    for (const [a, b] of [
      [1, 2],
      [1, 3],
      [2, 3],
    ] as const)
      world.cut(a, b)
    await world.network.run(12_000)
    for (const index of world.seated) {
      const { situations, isResting, tolerance } = reportOf(world, index)
      assert.ok(isResting)
      assert.deepEqual(
        situations.map(({ code }) => code),
        ['low-tolerance'],
      )
      assert.match(situations[0]!.text, /validator 1 is the only link/)
      assert.equal(tolerance?.stopHarms.length, index === 0 ? 1 : 0)
    }
    await world.network.stopAll()
  })

  it('is unknown among older releases, which are asked once, and believes no stranger', async () => {
    let asked = 0
    const world = await startFour((transport, index) => {
      const [handle, request] = [transport.handle.bind(transport), transport.request.bind(transport)]
      if (index > 0)
        transport.handle = (protocol, handler) => protocol === 'links' || handle(protocol, handler)
      transport.request = async function* (peer, protocol, ...rest) {
        if (protocol === 'links' && index > 0) return
        if (protocol === 'links') asked++
        yield* request(peer, protocol, ...rest)
      }
    })

    const stranger = world.network.hub.transport('stranger')
    await stranger.start()
    const row = { links: world.seated.map(peerOf), isSigning: true, trustee: new Uint8Array(0) }
    const rows = ['stranger', peerOf(1), peerOf(2)].map((peer) => ({ ...row, peer }))
    for await (const _ of stranger.request(
      peerOf(0),
      'links',
      encodeLinksRequest({ rows, isAsking: false }),
    ));
    await world.network.run(30_000)

    const { tolerance, situations } = reportOf(world, 0)
    assert.deepEqual([tolerance?.atLeast, tolerance?.atMost, situations, asked], [0, 1, [], 3])
    await world.network.stopAll()
  })

  for (const isStar of [false, true])
    it(`lets no node stop just after another has hung during a rest${isStar ? ', two hops away' : ''}`, async () => {
      let hasHung = false
      const world = await startFour((transport, index) => {
        const handle = transport.handle.bind(transport)
        transport.handle = (protocol, handler) =>
          handle(protocol, async function* (from, request, signal) {
            if (hasHung && index === 3)
              await new Promise((resolve) => signal.addEventListener('abort', resolve))
            yield* handler(from, request, signal)
          })
      })
      if (isStar)
        for (const [a, b] of [
          [1, 2],
          [1, 3],
          [2, 3],
        ] as const)
          world.cut(a, b)
      await world.rest()
      assert.deepEqual((await askBeforeAct(world, 1)).tolerance?.stopHarms, [])

      hasHung = true
      assert.match((await askBeforeAct(world, 1)).tolerance?.stopHarms.join() ?? '', /too few validators/)
      hasHung = false
      await world.network.run(20_000)
      assert.deepEqual(reportOf(world, 1).tolerance?.stopHarms, [])
      await world.network.stopAll()
    })

  it('forgets the last row of a twin, which has come under the peer id of a working validator', async () => {
    const world = await startFour()
    await world.rest()
    const rows = [
      { peer: peerOf(3), links: [0, 1, 2].map(peerOf), isSigning: false, trustee: new Uint8Array(0) },
    ]
    const { transport } = world.network.running.get(3)!
    for await (const _ of transport.request(
      peerOf(0),
      'links',
      encodeLinksRequest({ rows, isAsking: false }),
    ));
    assert.equal(reportOf(world, 0).tolerance?.atMost, 0)
    await world.network.run(20_000)
    assert.equal(reportOf(world, 0).tolerance?.atLeast, 1)
    await world.network.stopAll()
  })

  it('lets no node stop while a restored validator may not vote yet', async () => {
    const world = await startFour()
    const { network } = world
    await world.rest()
    await network.stop(3)

    const files = createMemoryFiles()
    await markHomeRestored(dataPaths('home'), 'Restored.', files)
    const { guards, wal, lastSigned } = await openHomeGuards('home', 0, files)
    const transport = network.hub.transport(peerOf(3))
    await network.start(3, { ...aDisk(), wal, lastSigned, guards, transport })

    const canStop = async (): Promise<boolean> =>
      (await askBeforeAct(world, 0)).tolerance?.stopHarms.length === 0
    for (let asked = 0; !(await canStop()); asked++) assert.ok(asked < 60)
    await network.stop(0)
    const height = network.height(1)
    await network.runUntil(() => network.height(1) > height + 4, 60_000, 'blocks without the stopped node')
    await network.stopAll()
  })

  it('foretells that a departure halts the network while another validator is down', async () => {
    const world = await startFour()
    await world.network.stop(3)
    await world.network.run(16_000)
    const { servers } = reportOf(world, 0).tolerance!
    const preview = (...seated: readonly number[]): ReturnType<typeof describeSeating> =>
      describeSeating(servers, {
        validators: seated.map((index) => ({
          name: nameOf(index),
          publicKey: validatorKey(index),
          addresses: [],
        })),
      })

    assert.deepEqual(
      [preview(0, 3), preview(0, 1, 3), preview(0, 1, 2, 4)].map(({ mayHalt }) => mayHalt),
      [true, false, false],
    )
    assert.match(preview(0, 3).lines.join(), /need 2 of 2 validators, and 1 is up.*Without validator 4/)
    assert.match(preview(0, 1, 2, 4).lines.join(), /survives 1 more failure/)
    await world.network.stopAll()
  })

  it('keeps a retired node until its election is counted, even if the other trustees suffice', async () => {
    const world = new ToleranceWorld(4)
    const adviceAt = (index: number): readonly string[] =>
      listOperatorTasks(reportOf(world, index), undefined, 0).flatMap(({ code, text }) =>
        code === 'retired' ? text : [],
      )
    await world.openElection(4)
    await world.changeMembers(1, true)
    await world.network.run(6000)
    assert.deepEqual([adviceAt(0), adviceAt(2)], [[], []])
    assert.match(adviceAt(1).join(), /Keep it running.*"The bridge"/)
    assert.match(
      reportOf(world, 1).tolerance?.stopHarms.join() ?? '',
      /its key is needed to count "The bridge"/,
    )

    world.network.clock.jump(world.closesAt - world.network.clock.now())
    assert.ok(await world.isCountedWithin(60_000))
    await world.network.run(1000)
    assert.match(adviceAt(1).join(), /no election needs its key/)
    assert.deepEqual(reportOf(world, 1).tolerance?.stopHarms, [])
    await world.network.stopAll()
  })
})
