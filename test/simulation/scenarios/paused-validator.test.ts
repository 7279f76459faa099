/** A validator does not vote while it misses blocks. A mere claim of more blocks must not prolong that. */
import { strict as assert } from 'node:assert'
import { encodeStatus } from '../../../network/messages/blocks.ts'
import { BLOCKS_TIMEOUT_MS } from '../../../node/block-sync/limits.ts'
import { type Logger, SILENT } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { aDraft, aPreparation, aRoll } from '../../support/ledger/ledger-builders.ts'
import { aNodeNetwork, minHeight, type NodeNetwork, nameOf } from '../../support/node/node-network.ts'

const OTHERS = [0, 1, 2]
const PAUSED = 3

/** Starts a peer that claims a million blocks and sends none. Tells whether a request to it is open. */
async function aSilentStranger({ clock, hub, networkId }: NodeNetwork): Promise<() => boolean> {
  const transport = hub.transport('stranger')
  let open = 0
  transport.handle('status', async function* () {
    yield encodeStatus({ networkId, height: 1_000_000, blockId: new Uint8Array(32), time: clock.now() })
  })
  transport.handle('blocks', async function* (_from, _request, signal) {
    open++
    await sleep(clock, 60_000, signal)
    open--
    yield* []
  })
  for (const index of OTHERS) hub.cut('stranger', nameOf(index))
  await transport.start()
  return () => open > 0
}

describe('a validator that has missed a few blocks', () => {
  it('votes again once it has them, although a stranger claims more and sends none', async () => {
    const network = aNodeNetwork(4, SILENT, () => 20, { heartbeatMs: 1000 })
    const said: string[] = []
    const logger: Logger = { ...SILENT, info: (message) => said.push(message), child: () => logger }
    for (const index of OTHERS) await network.start(index)
    await network.start(PAUSED, { logger })
    await network.runUntil(() => minHeight(network) > 0, 10_000, 'the first block')

    for (const index of OTHERS) network.hub.cut(nameOf(index), nameOf(PAUSED))
    // A few empty blocks are imported in one step, which needs no pause. So one block gets a transaction.
    const { draft } = aPreparation(network.networkId, aDraft(), aRoll(1))
    assert.equal(await network.submit(0, draft), 'accepted')
    await network.runUntil(() => network.height(0) >= network.height(PAUSED) + 4, 30_000, 'blocks to miss')
    const isAsked = await aSilentStranger(network)
    await network.runUntil(isAsked, 30_000, 'a request to the stranger')
    for (const index of OTHERS) network.hub.heal(nameOf(index), nameOf(PAUSED))
    const head = network.height(0)
    await network.runUntil(() => network.height(PAUSED) >= head, BLOCKS_TIMEOUT_MS / 2, 'the missed blocks')
    assert.ok(said.includes('catching up'), 'it has paused')

    const hasVoted = (): boolean => (network.disks[PAUSED]!.lastSigned.lastSlot()?.height ?? 0) > head
    await network.runUntil(hasVoted, BLOCKS_TIMEOUT_MS / 4, 'a vote')
    assert.ok(isAsked(), 'it still waits for the stranger')
    await network.stopAll()
  })
})
