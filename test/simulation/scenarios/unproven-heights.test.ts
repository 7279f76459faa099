/**
 * Strangers claim blocks that do not exist, or send real ones slowly. A validator must still catch up and
 * vote.
 */
import { encodeBlock } from '../../../core/ledger/blocks/block.ts'
import { encodeCertifiedBlock, encodeStatus } from '../../../network/messages/blocks.ts'
import { BLOCKS_TIMEOUT_MS, SYNC_HEDGE_MS } from '../../../node/block-sync/limits.ts'
import { type Logger, SILENT } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import type { MemoryTransport } from '../../support/network/memory-transport.ts'
import { aNodeNetwork, minHeight, type NodeNetwork, nameOf } from '../../support/node/node-network.ts'

const FAR = 1_000_000
const LONGEST_START_MS = BLOCKS_TIMEOUT_MS + 2 * SYNC_HEDGE_MS

interface Habits {
  /** The height in its status. */
  readonly height: () => number
  /** It sends one real block in this time. Without it, it sends none. */
  readonly dripMs?: number
  readonly announces?: boolean
}

async function aStranger(network: NodeNetwork, name: string, habits: Habits): Promise<void> {
  const { clock, networkId, hub } = network
  const { chain } = network.running.get(0)!.node
  const transport = hub.transport(name)
  transport.handle('status', async function* () {
    yield encodeStatus({ networkId, height: habits.height(), blockId: new Uint8Array(32), time: clock.now() })
  })
  transport.handle('blocks', async function* (_from, request, signal) {
    if (habits.dripMs === undefined) return await sleep(clock, 60_000, signal)
    const real: Uint8Array[] = []
    for await (const chunk of transport.request(nameOf(0), 'blocks', request, signal)) real.push(chunk)
    for (const chunk of real) {
      await sleep(clock, habits.dripMs, signal)
      yield chunk
    }
  })
  await transport.start()
  const { header } = chain.head()!
  let height = FAR
  const announce = (): void => {
    const block = encodeBlock({ header: { ...header, height: ++height }, transactions: [] })
    const payload = encodeCertifiedBlock({ block, certificate: new Uint8Array(0) })
    hub.whisper(name, nameOf(3), 'blocks', payload)
    clock.setTimer(250, announce)
  }
  if (habits.announces === true) announce()
}

describe('a validator that starts among strangers', () => {
  let network: NodeNetwork
  const hasSignedAbove = (height: number) => (): boolean =>
    (network.disks[3]!.lastSigned.lastSlot()?.height ?? 0) > height

  beforeEach(async () => {
    network = aNodeNetwork(4, SILENT, () => 20, { heartbeatMs: 1000 })
    for (const index of [0, 1, 2, 3]) await network.start(index)
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')
    await network.stop(3)
  })
  afterEach(() => network.stopAll())

  it('votes although they announce ever higher blocks and send none', async () => {
    for (const name of ['a', 'b']) await aStranger(network, name, { height: () => FAR, announces: true })
    await network.start(3)
    await network.runUntil(hasSignedAbove(network.height(0) + 1), LONGEST_START_MS, 'a vote')
  })

  it('is ready soon although they claim another block at its height and never show it', async () => {
    await network.stop(2)
    await network.run(1000)
    await aStranger(network, 'a', { height: () => network.height(0) })
    let isReady = false
    const info = (message: string): void => {
      isReady ||= message === 'caught up'
    }
    const logger: Logger = { ...SILENT, info, child: () => logger }
    await network.start(2, { logger })
    await network.runUntil(() => isReady, BLOCKS_TIMEOUT_MS / 2, 'the end of the start')
  })

  for (const isPersistent of [true, false]) {
    it(`gets its blocks from a validator ${isPersistent ? 'that it keeps' : 'later'} while they drip`, async () => {
      await network.runUntil(() => network.height(0) > 20, 120_000, 'blocks to miss')
      for (const name of ['a', 'b']) await aStranger(network, name, { height: () => FAR, dripMs: 9000 })
      for (const index of [0, 1, 2]) network.hub.cut(nameOf(index), nameOf(3))
      const { transport } = await network.start(3)
      if (isPersistent) (transport as MemoryTransport).kept.add(nameOf(0))
      await network.run(SYNC_HEDGE_MS + 500)
      for (const index of [0, 1, 2]) network.hub.heal(nameOf(index), nameOf(3))
      const limitMs = isPersistent ? SYNC_HEDGE_MS : 2 * BLOCKS_TIMEOUT_MS
      await network.runUntil(() => network.height(3) > 20, limitMs, 'the missed blocks')
      await network.runUntil(hasSignedAbove(network.height(0)), 2 * LONGEST_START_MS, 'a vote')
    })
  }
})
