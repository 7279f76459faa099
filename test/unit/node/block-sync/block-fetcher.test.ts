/** A validator goes on voting although a faulty one leaves its requests for blocks open. */
import { strict as assert } from 'node:assert'
import { encodeCertificate } from '../../../../consensus/certificate.ts'
import { decodeMessage } from '../../../../consensus/message.ts'
import type { Signed, Statement } from '../../../../consensus/types.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { buildWholeBlock } from '../../../../core/ledger/blocks/build.ts'
import { encodeReferring } from '../../../../core/ledger/blocks/compact-block.ts'
import type { WholeBlock } from '../../../../core/ledger/blocks/whole-block.ts'
import {
  decodeBlocksRequest,
  decodeEnvelope,
  encodeCertifiedBlock,
  encodeEnvelope,
  encodeStatus,
} from '../../../../network/messages/blocks.ts'
import { BLOCKS_TIMEOUT_MS, START_WAIT_MS } from '../../../../node/block-sync/limits.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { sleep } from '../../../../node/system/time/clock.ts'
import { aDraft, aPreparation, aRoll } from '../../../support/ledger/ledger-builders.ts'
import type { MemoryTransport } from '../../../support/network/memory-transport.ts'
import { aNodeNetwork, minHeight, type NodeNetwork, nameOf } from '../../../support/node/node-network.ts'
import { messageOf, signedBy } from '../../../support/node/statements.ts'

const HONEST = [0, 1, 2]
const FAULTY = 3
const FAR = 1_000_000

let network: NodeNetwork

async function startKeepingAll(index: number): Promise<void> {
  const transport = network.hub.transport(nameOf(index)) as MemoryTransport
  for (const other of [...HONEST, FAULTY]) transport.kept.add(nameOf(other))
  await network.start(index, { transport })
}

function sign(kind: Statement['kind'], height: number, blockId: string): Signed {
  return signedBy(network.networkId, FAULTY, { kind, height, round: 0, blockId } as Statement)
}

function say(to: number, kind: Statement['kind'], height: number, block: WholeBlock): void {
  const message = messageOf(sign(kind, height, block.id))
  const envelope = kind === 'proposal' ? { message, block: encodeReferring(block) } : { message }
  network.hub.whisper(nameOf(FAULTY), nameOf(to), 'consensus', encodeEnvelope(envelope))
}

describe('T30 a faulty proposer that lets only some validators finalise its block', () => {
  afterEach(() => network.stopAll())

  /** Validators 1 and 2 commit to the block. Validator 0, the next proposer, has got another one. */
  async function aSplitHeight() {
    network = aNodeNetwork(4, SILENT, () => 10, { heartbeatMs: 1000 })
    const { clock, hub } = network
    const commits: Signed[] = []
    const faulty = hub.transport(nameOf(FAULTY))
    faulty.subscribe('consensus', async (_from, payload) => {
      const { kind, signed } = unwrap(decodeMessage(unwrap(decodeEnvelope(payload)).message))
      if (kind === 'commit') commits.push(signed)
      return 'ignore'
    })
    faulty.handle('blocks', async function* (from, _request, signal) {
      if (from !== nameOf(2)) return await sleep(clock, 60_000, signal)
      const of = (index: number): Signed =>
        commits.findLast(({ validator }) => validator === index) ?? assert.fail('a commit')
      const signatures = [of(1), of(2), sign('commit', height, block.id)]
      const certificate = encodeCertificate({ height, round: 0, blockId: block.id, signatures })
      yield encodeCertifiedBlock({ block: block.bytes, certificate })
    })
    await faulty.start()
    for (const index of HONEST) await startKeepingAll(index)
    await network.runUntil(() => minHeight(network) === 2, 20_000, 'its turn')
    const { chain } = network.running.get(0)!.node
    const height = 3
    const build = (time: number): WholeBlock =>
      buildWholeBlock(chain.state(), [], time, { isVerified: () => true, ballots: new Map() }).block
    const block = build(clock.now())
    say(0, 'proposal', height, build(clock.now() + 1))
    for (const kind of ['proposal', 'prepare'] as const) for (const to of [1, 2]) say(to, kind, height, block)
    const nextBlock = async (): Promise<void> => {
      await network.runUntil(() => chain.height() > height, 20_000, 'the next block')
      const gapMs = chain.state().head.time - block.header.time
      assert.ok(gapMs < 5000, `the next block is ${gapMs} ms later`)
    }
    return { height, block, nextBlock }
  }

  for (const afterMs of [1400, 2400, 2900])
    it(`delays the next block by less than 5 seconds if one fetches it after ${afterMs} ms`, async () => {
      const { height, block, nextBlock } = await aSplitHeight()
      await network.run(afterMs)
      say(2, 'prepare', height + 6, block)
      await network.run(50)
      for (const to of [0, 1]) say(to, 'prepare', height + 6, block)
      await nextBlock()
    })

  it('delays the next block by less than 5 seconds if its commit comes late', async () => {
    const { height, block, nextBlock } = await aSplitHeight()
    await network.run(2850)
    say(0, 'prepare', height + 6, block)
    await network.run(50)
    for (const to of [1, 2]) say(to, 'commit', height, block)
    await nextBlock()
  })
})

describe('T30 a faulty validator that serves old blocks and claims more', () => {
  afterEach(() => network.stopAll())

  /**
   * Validator 2 misses blocks, which grow old. Then only the faulty validator serves them, one in `dripMs`,
   * and leaves the request open after the last one.
   */
  async function aLaggingValidator(leave: () => Promise<void> | void, dripMs: number) {
    network = aNodeNetwork(4, SILENT, () => 10, { heartbeatMs: 1000 })
    const { clock, hub, networkId } = network
    for (const index of [...HONEST, FAULTY]) await startKeepingAll(index)
    await network.runUntil(() => minHeight(network) > 0, 20_000, 'the first block')
    const from = network.height(2) + 1
    await leave()
    const blocks = new Map<number, Uint8Array>()
    network.running.get(0)!.node.chain.onCommit(({ height, block, certificate }) => {
      blocks.set(height, encodeCertifiedBlock({ block: block.bytes, certificate }))
    })
    await network.runUntil(() => network.height(0) >= from + 7, 60_000, 'blocks to miss')
    const head = network.height(0)
    for (const index of [0, 1, FAULTY]) await network.stop(index)
    await network.run(BLOCKS_TIMEOUT_MS)
    const faulty = hub.transport(nameOf(FAULTY))
    faulty.handle('status', async function* () {
      yield encodeStatus({ networkId, height: FAR, blockId: new Uint8Array(32), time: clock.now() })
    })
    faulty.handle('blocks', async function* (_from, request, signal) {
      for (let height = unwrap(decodeBlocksRequest(request)).from; blocks.has(height); height++) {
        if (dripMs > 0) await sleep(clock, dripMs, signal)
        yield blocks.get(height)!
      }
      await sleep(clock, 60_000, signal)
    })
    await faulty.start()
    const hasSignedAbove = (height: number) => (): boolean =>
      (network.disks[2]!.lastSigned.lastSlot()?.height ?? 0) > height
    return { from, head, hasSignedAbove }
  }

  it('does not keep a validator from voting that has all proven blocks', async () => {
    const others = [0, 1, FAULTY].map(nameOf)
    const cut = (): void => {
      for (const other of others) network.hub.cut(other, nameOf(2))
    }
    const { head, hasSignedAbove } = await aLaggingValidator(cut, 0)
    network.hub.heal(nameOf(FAULTY), nameOf(2))
    await network.runUntil(() => network.height(2) === head, 10_000, 'the missed blocks')
    const { heartbeatMs, roundTimeoutMs } = network.genesis.parameters
    await network.runUntil(hasSignedAbove(head), heartbeatMs + roundTimeoutMs + 500, 'a vote')
  })

  it('does not prolong the wait of a validator that restarts', async () => {
    const { from, hasSignedAbove } = await aLaggingValidator(() => network.stop(2), 6000)
    await startKeepingAll(2)
    const { heartbeatMs, roundTimeoutMs } = network.genesis.parameters
    const limitMs = BLOCKS_TIMEOUT_MS + START_WAIT_MS + heartbeatMs + roundTimeoutMs
    await network.runUntil(hasSignedAbove(from), limitMs, 'a vote')
  })

  it('does not keep the trustee of a validator that restarts silent', async () => {
    await aLaggingValidator(async () => {
      await network.stop(2)
      const { genesis, networkId, clock } = network
      const times = { opensAt: clock.now() + 600_000, closesAt: clock.now() + 700_000 }
      const draft = aDraft({
        ...times,
        mandatoryTrustees: [],
        trustees: genesis.trustees,
        trusteeThreshold: 3,
      })
      await network.submit(0, aPreparation(networkId, draft, aRoll(3)).draft)
    }, 6000)
    await startKeepingAll(2)
    const { mempool } = network.running.get(2)!.node
    const hasAnswered = (): boolean =>
      mempool
        .selectBlockTransactions(10, FAR)
        .some(({ transaction }) => transaction.kind === 'ceremonyCertificate')
    await network.runUntil(hasAnswered, 2 * BLOCKS_TIMEOUT_MS, 'its certificate')
  })
})
