/** Whole nodes that join by a certified state, among peers that are honest, lie, stall or vanish. */

import { strict as assert } from 'node:assert'
import { decodeMessage } from '../../../consensus/message.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { decodeBlock, encodeBlock } from '../../../core/ledger/blocks/block.ts'
import { cutBlock } from '../../../core/ledger/blocks/cut-block.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import {
  decodeCertifiedBlock,
  decodeEnvelope,
  encodeCertifiedBlock,
} from '../../../network/messages/blocks.ts'
import { decodePiecesRequest } from '../../../network/messages/snapshot.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { Protocol, RequestHandler, Transport } from '../../../network/types.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { markHomeRestored } from '../../../node/home/marks.ts'
import { createMemoryDecryptionRecords } from '../../../node/safety/trustee-decryptions.ts'
import {
  FIRST_PATIENCE_MS,
  MAX_RETRY_MS,
  MIN_LAG,
  MIN_LAG_OF_EMPTY,
} from '../../../node/state-sync/limits.ts'
import { NodeError } from '../../../node/system/error.ts'
import { type Logger, SILENT } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { createMemoryFiles } from '../../../storage/memory-files.ts'
import { keyOf } from '../../support/basics/parties.ts'
import { aMotionFor } from '../../support/ledger/governance-builders.ts'
import { aDraft, aPreparation, aRoll, seededRandom } from '../../support/ledger/ledger-builders.ts'
import { withFaults } from '../../support/network/faulty-transport.ts'
import {
  aDisk,
  aNodeNetwork,
  anOpenElection,
  castThrough,
  chainViewIn,
  type NodeNetwork,
  nameOf,
  type TestNode,
  trusteeAt,
} from '../../support/node/node-network.ts'
import { openHomeGuards } from '../../support/storage/guards.ts'
import { aChainDatabase } from '../../support/storage/memory-chain.ts'

const LIMIT_MS = 1_200_000
/** The node that joins. In a network of four, it is a validator. */
const JOINER = 3
const [YES, NO] = [[[1, 0]], [[0, 1]]]

type Tampering = Partial<Record<Protocol, (honest: RequestHandler) => RequestHandler>>

/** Returns a node's transport, whose answers pass through `tampering`. It may change later. */
function tampered({ hub }: NodeNetwork, index: number, tampering: Tampering): Transport {
  const transport = hub.transport(nameOf(index))
  const handle: Transport['handle'] = (protocol, honest) =>
    transport.handle(protocol, (...request) => (tampering[protocol]?.(honest) ?? honest)(...request))
  return { ...withFaults(transport, {}), handle }
}

const lie = (honest: RequestHandler): RequestHandler =>
  async function* (...request) {
    for await (const chunk of honest(...request)) yield chunk.with(-1, chunk.at(-1)! ^ 1)
  }
const stall = (): RequestHandler =>
  async function* (_from, _request, signal) {
    await new Promise((resolve) => signal.addEventListener('abort', resolve))
    yield* []
  }
const refuse = (): RequestHandler => () => {
  throw new NetworkError('refused', 'not now')
}
const cut = (honest: RequestHandler): RequestHandler =>
  async function* (...request) {
    for await (const chunk of honest(...request)) {
      const { block, certificate } = unwrap(decodeCertifiedBlock(chunk))
      const bytes = encodeBlock(cutBlock(unwrap(decodeBlock(block)), () => true))
      yield encodeCertifiedBlock({ block: bytes, certificate })
    }
  }

/** Starts a lone validator and observers, each with its tampering. */
async function aLoneValidator(founding: Parameters<typeof aNodeNetwork>[3] = {}, observers = 0) {
  const network = aNodeNetwork(1, undefined, undefined, founding)
  const peers = Array.from({ length: 1 + observers }, (): Tampering => ({}))
  for (const [index, tampering] of peers.entries())
    await network.start(index, { ...(index > 0 && aDisk()), transport: tampered(network, index, tampering) })
  return { network, peers }
}

/** Lets the chain grow. A draft wakes the network whenever it rests. */
async function growTo(network: NodeNetwork, height: number = MIN_LAG_OF_EMPTY + 2): Promise<void> {
  const { node } = network.running.get(0)!
  const isThere = (): boolean => node.chain.height() >= height
  for (;;) {
    await network.runUntil(() => isThere() || node.isResting(), LIMIT_MS, `height ${height}`)
    if (!node.isResting()) return

    const [uuid, opensAt] = [
      createUuid(seededRandom(`${node.chain.height()}`)),
      network.clock.now() + 86_400_000,
    ]
    const draft = aDraft({ uuid, opensAt, closesAt: opensAt + 60_000, mandatoryTrustees: [trusteeAt(0)] })
    assert.equal(await network.submit(0, aPreparation(network.networkId, draft, aRoll(1)).draft), 'accepted')
    await network.run(1000)
  }
}

/** Waits until the joiner has caught up, and returns the height of the state that it has fetched, or 0. */
async function catchUp(network: NodeNetwork): Promise<number> {
  const { node, failures } = network.running.get(JOINER)!
  const goal = Math.max(3, network.height(0))
  const isThere = (): boolean => network.height(JOINER) >= goal && network.root(JOINER) === network.root(0)
  await network.runUntil(() => isThere() || failures.length > 0, LIMIT_MS, 'the join')
  assert.deepEqual(failures, [])
  return node.chain.installedHeight()
}

async function awaitFailure(network: NodeNetwork, { failures }: TestNode): Promise<string | undefined> {
  await network.runUntil(() => failures.length > 0, 60_000, 'the stop')
  return failures[0] instanceof NodeError ? failures[0].code : undefined
}

describe('state sync', () => {
  let network: NodeNetwork
  afterEach(() => network.stopAll())

  it('lets a validator with an empty home sign without executing the earlier blocks', async () => {
    network = aNodeNetwork(4)
    for (const index of [0, 1, 2]) await network.start(index)
    await growTo(network)

    const { node } = await network.start(JOINER)
    const heights: number[] = []
    node.chain.onCommit(({ height }) => heights.push(height))
    assert.equal(await catchUp(network), heights[0])
    assert.ok(heights[0]! > MIN_LAG_OF_EMPTY)

    await network.stop(1)
    await growTo(network, network.height(0) + 4)
  })

  for (const [how, founding, options, tampering] of [
    ['is told to replay', {}, { isReplaying: true }, {}],
    ['joins a network of protocol version 6', { protocolVersion: 6 }, {}, {}],
    ['finds no peer that keeps a state', {}, {}, { 'keep-state': refuse }],
    ['finds no peer that sends a piece', {}, {}, { snapshot: refuse }],
    ['gets only a false head', {}, {}, { light: lie }],
  ] as const)
    it(`leaves the blocks to a node that ${how}`, async () => {
      const started = await aLoneValidator(founding)
      network = started.network
      Object.assign(started.peers[0]!, tampering)
      await growTo(network)

      await network.start(JOINER, aDisk(), options)
      assert.equal(await catchUp(network), 0)
    })

  it('executes the blocks of a chain that is not far behind, and skips those of one that is', async () => {
    ;({ network } = await aLoneValidator())
    const disk = aDisk()
    for (const [lag, isSkipped] of [
      [MIN_LAG_OF_EMPTY - 5, false],
      [2 * MIN_LAG_OF_EMPTY, false],
      [MIN_LAG + 1, true],
    ] as const) {
      await growTo(network, network.height(0) + lag)
      await network.start(JOINER, disk)
      assert.equal((await catchUp(network)) > 0, isSkipped)
      await network.stop(JOINER)
    }
  })

  for (const [fault, tamper] of Object.entries({ lie, stall, refuse }))
    for (const protocol of ['keep-state', 'light', 'snapshot'] as const)
      it(`needs only one honest peer if the others ${fault} in answers to ${protocol}`, async () => {
        const started = await aLoneValidator({}, 2)
        network = started.network
        await anOpenElection(network, 3, 1, LIMIT_MS)
        await growTo(network)
        for (const tampering of started.peers.slice(0, 2)) tampering[protocol] = tamper

        await network.start(JOINER, aDisk())
        assert.ok((await catchUp(network)) > 0)
      })

  it('leaves its only source, which sends slowly, for a peer that connects later', async () => {
    const started = await aLoneValidator()
    network = started.network
    const disk = aDisk()
    await network.start(1, disk)
    await anOpenElection(network, 3, 1, LIMIT_MS)
    await growTo(network)
    await network.stop(1)
    started.peers[0]!.snapshot = (honest) =>
      async function* (from, request, signal) {
        await sleep(network.clock, 0.9 * FIRST_PATIENCE_MS, signal)
        yield* honest(from, request, signal)
      }

    const { node } = await network.start(JOINER, aDisk())
    await network.run(10_000)
    await network.start(1, disk)
    await network.runUntil(() => node.chain.height() > 0, 2.5 * FIRST_PATIENCE_MS, 'the state')
  })

  it('punishes the sender of a false piece, and no other peer', async () => {
    const started = await aLoneValidator({}, 1)
    network = started.network
    await growTo(network)
    started.peers[0]!.snapshot = lie

    const punished = new Set<string>()
    const transport = withFaults(network.hub.transport(nameOf(JOINER)), {})
    await network.start(JOINER, {
      ...aDisk(),
      transport: { ...transport, penalise: (peer) => punished.add(peer) },
    })
    assert.ok((await catchUp(network)) > 0)
    assert.deepEqual([...punished], [network.running.get(0)!.transport.self])
  })

  it('shows its progress, and after a stop fetches only the pieces that it lacks or that have changed', async () => {
    const started = await aLoneValidator()
    network = started.network
    await anOpenElection(network, 3, 1, LIMIT_MS)
    await growTo(network)

    const asked: string[] = []
    let answersLeft = 4
    started.peers[0]!.snapshot = (honest) => (from, request, signal) => {
      if (answersLeft-- <= 0) return stall()(from, request, signal)
      asked.push(...unwrap(decodePiecesRequest(request)).pieces.map(toHex))
      return honest(from, request, signal)
    }
    const disk = aDisk()
    const { node } = await network.start(JOINER, disk)
    await network.run(20_000)
    assert.deepEqual([node.chain.height(), node.vitals().isCatchingUp], [0, true])
    assert.match(
      node.diagnostics().waiting ?? '',
      /fetches the state of height \d+\. It has 4 of the 5 pieces/,
    )

    await network.stop(JOINER)
    answersLeft = Number.POSITIVE_INFINITY
    await network.start(JOINER, disk)
    assert.ok((await catchUp(network)) > 0)
    assert.deepEqual([asked.length, new Set(asked).size], [5, 5])
  })

  it('joins after a power cut at each of its writes', async () => {
    ;({ network } = await aLoneValidator())
    await anOpenElection(network, 3, 1, LIMIT_MS)
    await growTo(network)

    for (let [writes, wasInstalled] = [0, 0]; wasInstalled < 3; writes++) {
      const disk = aDisk()
      let writesLeft = writes
      const write: typeof disk.database.write = async (...batch) => {
        if (writesLeft-- <= 0) throw new Error('no power')
        await disk.database.write(...batch)
      }
      const first = await network
        .start(JOINER, { ...disk, database: { ...disk.database, write } })
        .catch(() => undefined)
      if (first !== undefined) {
        await network.runUntil(() => first.failures.length > 0, LIMIT_MS, 'the power cut')
        await network.stop(JOINER).catch(() => undefined)
      }

      const { node } = await network.start(JOINER, disk)
      if (node.chain.height() > 0) wasInstalled++
      assert.ok((await catchUp(network)) > 0)
      await network.stop(JOINER)
    }
  })

  describe('if peers serve the next block only cut', () => {
    async function fallBehind() {
      const started = await aLoneValidator()
      network = started.network
      const disk = aDisk()
      await network.start(JOINER, disk)
      await catchUp(network)
      await network.stop(JOINER)
      await anOpenElection(network, 3, 1, LIMIT_MS)
      started.peers[0]!.blocks = cut
      return { disk, peer: started.peers[0]! }
    }

    it('fetches the state, and punishes no peer', async () => {
      const { disk } = await fallBehind()
      const transport = withFaults(network.hub.transport(nameOf(JOINER)), {})
      await network.start(JOINER, {
        ...disk,
        transport: { ...transport, penalise: () => assert.fail('punished') },
      })
      assert.ok((await catchUp(network)) > 0)
    })

    it('takes whole blocks that come while the state stalls, and drops the attempt', async () => {
      const { disk, peer } = await fallBehind()
      peer.snapshot = stall
      const { node } = await network.start(JOINER, disk)
      const isFetching = (): boolean => /fetches the state/.test(node.diagnostics().waiting ?? '')
      await network.runUntil(isFetching, 60_000, 'the attempt')

      delete peer.blocks
      await network.run(20_000)
      assert.deepEqual(
        [isFetching(), node.isProvenBehind(), node.vitals().isCatchingUp],
        [false, false, false],
      )
      assert.equal(await catchUp(network), 0)
    })

    it('says what to do if no peer proves a state either', async () => {
      const { disk, peer } = await fallBehind()
      peer.light = refuse
      const warnings: string[] = []
      const logger: Logger = {
        ...SILENT,
        warn: (message) => void warnings.push(message),
        child: () => logger,
      }
      await network.start(JOINER, { ...disk, logger })
      const hasAdvice = (): boolean => warnings.some((text) => text.includes('restore --without-chain'))
      await network.runUntil(hasAdvice, 4 * MAX_RETRY_MS, 'the advice')
    })

    it('says why a replay stops, and what to do', async () => {
      const { disk } = await fallBehind()
      const { node } = await network.start(JOINER, disk, { isReplaying: true })
      await network.run(30_000)
      assert.equal(node.chain.installedHeight(), 0)
      assert.match(node.diagnostics().waiting ?? '', /The replay has stopped at height \d+.*without --replay/)
    })
  })

  it('stops with a fork instead of replacing a chain from which the head does not descend', async () => {
    ;({ network } = await aLoneValidator())
    const disk = aDisk()
    await network.start(JOINER, disk)
    await catchUp(network)
    await network.stopAll()

    network = aNodeNetwork(1)
    await network.run(500)
    await network.start(0)
    await growTo(network, MIN_LAG + 20)
    const joiner = await network.start(JOINER, disk)
    assert.equal(await awaitFailure(network, joiner), 'fork')
    assert.equal(joiner.node.chain.installedHeight(), 0)
  })

  it('stops with a fork if another peer proves another block of the same height', async () => {
    const second = aNodeNetwork(1)
    const handlers = new Map<Protocol, RequestHandler>()
    const transport = withFaults(second.hub.transport(nameOf(0)), {})
    await second.run(500)
    await second.start(0, { transport: { ...transport, handle: (...handler) => handlers.set(...handler) } })
    await growTo(second, 2 * MIN_LAG_OF_EMPTY)
    const started = await aLoneValidator({}, 1)
    network = started.network
    await growTo(network)
    started.peers[1]!.light = () => handlers.get('light')!

    const joiner = await network.start(JOINER, aDisk())
    assert.equal(await awaitFailure(network, joiner), 'fork')
    assert.equal(joiner.node.chain.installedHeight(), 0)
    await second.stopAll()
  })

  describe('after a change of validators', () => {
    const CHANGE = 12
    async function admitSecond(): Promise<string> {
      ;({ network } = await aLoneValidator({ noticeBlocks: 4 }))
      const { node } = await network.start(1, aDisk())
      const joining = {
        name: nameOf(1),
        publicKey: keyOf(nameOf(1)),
        addresses: ['/dns4/b.example/tcp/1/p2p/B'],
      }
      const measure = {
        kind: 'offices',
        changes: [{ office: 'validator', joining }],
        from: CHANGE + 1,
      } as const
      await network.submit(0, aMotionFor(chainViewIn(network), nameOf(0), measure))

      const ids = new Map<number, string>()
      node.chain.onCommit(({ height, block }) => ids.set(height, block.id))
      await network.runUntil(() => network.height(0) > CHANGE, LIMIT_MS, 'the change')
      await growTo(network)
      assert.equal(node.diagnostics().validators.length, 2)
      return ids.get(CHANGE)!
    }
    const pinOf = (id: string) => ({
      height: CHANGE,
      fits: (block: { header: { height: number }; id: string }) =>
        block.header.height !== CHANGE || block.id === id,
    })

    it('follows the change from the genesis, and from a checkpoint', async () => {
      const id = await admitSecond()
      for (const options of [{}, { pin: pinOf(id) }]) {
        await network.start(JOINER, aDisk(), options)
        assert.ok((await catchUp(network)) > CHANGE)
        await network.stop(JOINER)
      }
    })

    it('takes no state of a chain that contradicts the checkpoint', async () => {
      await admitSecond()
      const { node } = await network.start(JOINER, aDisk(), { pin: pinOf('0'.repeat(64)) })
      await network.run(30_000)
      assert.ok(node.chain.height() < CHANGE)
    })
  })

  describe('during an election', () => {
    /** Opens an election of four trustees, in which a voter replaces a ballot, and stops the joiner. */
    async function holdElection(openMs: number): Promise<string> {
      network = aNodeNetwork(4)
      for (const index of [0, 1, 2, JOINER]) await network.start(index)
      const { uuid } = await anOpenElection(network, 4, 4, openMs)
      for (const [round, [voter, answers]] of (
        [
          [0, NO],
          [1, NO],
          [2, YES],
          [0, YES],
        ] as const
      ).entries()) {
        await castThrough(network, 0, uuid, voter, answers, `ballot ${round}`)
        await network.runUntil(() => network.record(0, uuid)?.ballots === round + 1, LIMIT_MS, 'the ballot')
      }
      await growTo(network)
      await network.stop(JOINER)
      return uuid
    }

    it('takes out a replaced ballot that it has never seen, and counts the election', async () => {
      const uuid = await holdElection(110_000)
      await network.start(JOINER, { database: aChainDatabase() })
      assert.ok((await catchUp(network)) > 0)

      // Each block and the count now need the joiner.
      await network.stop(1)
      await castThrough(network, JOINER, uuid, 1, YES, 'again')
      await castThrough(network, JOINER, uuid, 3, NO)
      await network.runUntil(
        () => statusOf(network.record(JOINER, uuid)!) === 'tallied',
        LIMIT_MS,
        'the result',
      )
      assert.deepEqual(network.record(JOINER, uuid)?.result, [[3n, 1n]])
    })

    it('keeps the guards of a restored validator and of its trustee', async () => {
      const uuid = await holdElection(80_000)
      const signedUpTo = network.disks[JOINER]!.lastSigned.lastSlot()!.height
      const { closesAt } = network.record(0, uuid)!.draft
      const silent = createMemoryDecryptionRecords()
      await silent.markRestored(closesAt + 1, 'restored')
      await network.stop(1)
      await network.start(1, { decryptions: silent })
      await network.run(closesAt + 5000 - network.clock.now())

      const files = createMemoryFiles()
      await markHomeRestored(dataPaths('home'), 'Restored.', files)
      const guards = await openHomeGuards('home', 0, files)
      const signed: number[] = []
      const transport = withFaults(network.hub.transport(nameOf(JOINER)), {
        onPublish: async (topic, payload) => {
          if (topic === 'consensus')
            signed.push(
              unwrap(decodeMessage(unwrap(decodeEnvelope(payload)).message)).signed.statement.height,
            )
        },
      })
      const decryptions = createMemoryDecryptionRecords()
      await decryptions.markRestored(network.clock.now(), 'restored')
      const reached = network.height(0)
      await network.start(JOINER, { ...guards, database: aChainDatabase(), transport, decryptions })
      await network.runUntil(() => signed.length > 0, LIMIT_MS, 'its first vote')
      assert.ok((await catchUp(network)) > signedUpTo)
      assert.ok(Math.min(...signed) > reached + 3)

      await network.run(30_000)
      assert.equal(network.record(0, uuid)?.decryptions.length, 2)
    })
  })
})
